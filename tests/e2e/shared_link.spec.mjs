// A link without a picture shows the download's progress, and a browser loads the program in only one form.

import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { pageAddress } from './browser.mjs';
import { expect, INTERRUPTED, test } from './fixtures.mjs';
import { axe, started } from './helpers.mjs';

/**
 * Starts a proxy that sends half of each wasm file, and the rest after `release`.
 * @returns {Promise<{ address: string, release: () => void }>}
 */
async function halfwayHost() {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  const server = createServer(async (request, response) => {
    const [answer] = await once(get(pageAddress(), { path: request.url }), 'response');
    const body = await buffer(answer);
    const half = Math.ceil(body.length / 2);
    response.writeHead(answer.statusCode, answer.headers).write(body.subarray(0, half));
    if (request.url.endsWith('.wasm')) await released;
    response.end(body.subarray(half));
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return { address: `http://127.0.0.1:${server.address().port}/`, release };
}

/** Makes the visitor a returning one. Runs in each page, and a blank one has no storage. */
function storeTheme() {
  if (location.protocol !== 'about:') localStorage.setItem('quorumscope.theme', 'dark');
}

for (const [visit, fragment] of [['a shared scene', '#example=two-carts'], ['a return to the workbench', '']]) {
  test(`${visit} shows how much has arrived @split`, async ({ page }) => {
    const host = await halfwayHost();
    await page.addInitScript(storeTheme);
    await page.goto(host.address + fragment);
    await expect(page.getByRole('progressbar')).toHaveJSProperty('position', 0.5);
    await axe(page);
    host.release();
    await started(page);
    await expect(page.getByRole('progressbar')).toHaveCount(0);
  });
}

for (const [first, fragment, count] of [['a shared scene', '#example=two-carts', 2], ['the first minute', '', 3]]) {
  test(`after ${first}, other links use the same files @split`, async ({ context }) => {
    const files = new Set();
    context.on('request', (request) => request.url().endsWith('.wasm') && files.add(request.url()));
    for (const link of [fragment, '#example=quorum', '#lesson=quorum', '']) {
      const page = await context.newPage();
      await page.goto(pageAddress() + link);
      await started(page);
      await expect(page.locator('.loading-status')).toHaveCount(0);
      await page.close();
    }
    expect(files.size).toBe(count);
  });
}

test('a load from the cache counts nothing @split', async ({ page }) => {
  await page.addInitScript(storeTheme);
  await page.addInitScript(() => {
    addEventListener('DOMContentLoaded', () => {
      window.progressRow = document.querySelector('[data-boot-progress]');
    });
  });
  for (const isCached of [false, true]) {
    await page.goto('about:blank');
    await page.goto(pageAddress());
    await started(page);
    expect(await page.evaluate(() => window.progressRow.hidden)).toBe(isCached);
  }
});

test('a visit after an interrupted download shows how much has arrived @split', async ({ page, pageErrors }) => {
  pageErrors.allow(INTERRUPTED);
  const host = await halfwayHost();
  await page.addInitScript(storeTheme);
  for (let visit = 0; visit < 2; visit += 1) {
    await page.goto('about:blank');
    await page.goto(`${host.address}#example=two-carts`);
    await expect(page.getByRole('progressbar')).toHaveJSProperty('position', 0.5);
  }
  host.release();
  await started(page);
});
