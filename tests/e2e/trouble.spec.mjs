// Failures: full or blocked storage, sandboxed frames and crashes. The page is never blank, and the run can
// always be saved.

import { createServer } from 'node:http';
import { readFileSync } from 'node:fs';
import { pageAddress } from './browser.mjs';
import { hasLiveVersions, outcomeIs } from './checks.mjs';
import { CRASH, expect, test } from './fixtures.mjs';
import { axe, open, reload, started, targets } from './helpers.mjs';
import { account, finish, openFile, overwriteMemory, press, refuseToDraw, siblings } from './runs.mjs';
import { hold, notifies, says } from './sentences.mjs';

const notices = (page) => page.getByTestId('notices').locator('.notice');

async function isUsable(page) {
  await press(page, 'put-0');
  await finish(page);
  await outcomeIs(page, 'ok');
}

/** Waits until the stored run contains `step`. The page stores it after a short idle time. */
async function isKept(page, step) {
  await expect.poll(() => page.evaluate(() => localStorage.getItem('quorumscope.run'))).toContain(step);
}

test('full storage is reported once, and the run can be saved', async ({ page }) => {
  await page.addInitScript(() => {
    window.refused = 0;
    Storage.prototype.setItem = () => {
      window.refused += 1;
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await open(page);
  await isUsable(page);
  await expect(notices(page)).toHaveCount(1);
  await notifies(page, 'warning', 'storage fails');
  const refused = () => page.evaluate(() => window.refused);
  const before = await refused();
  await isUsable(page);
  await expect.poll(refused).toBeGreaterThan(before);
  await expect(notices(page)).toHaveCount(1);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'save-file')]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8')).version).toBe(1);
});

test('the page works with storage blocked', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('forbidden', 'SecurityError');
      },
    });
  });
  await open(page);
  await isUsable(page);
  await expect(notices(page)).toHaveCount(1);
  await page.getByTestId('more').click();
  await page.getByTestId('more-menu').locator('label:has([value=dark])').click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('a run that is remembered is there again after a reload', async ({ page }) => {
  await open(page);
  await isUsable(page);
  const lines = await account(page);
  await isKept(page, '"put"');
  await reload(page);
  await page.keyboard.press('End');
  expect(await account(page)).toEqual(lines);
});

test('the page survives corrupt storage', async ({ page }) => {
  await page.addInitScript(() => {
    localStorage.setItem('quorumscope.run', 'at=1&run={"version":1,"nodes"');
    localStorage.setItem('quorumscope.theme', 'plaid');
    localStorage.setItem('quorumscope.size', '');
  });
  await open(page);
  await expect(notices(page)).toHaveCount(1);
  await isUsable(page);
});

/** Opens the page in a cross-origin frame that may only run scripts. */
async function sandboxed(page, use) {
  const frame = `<!doctype html><title>frame</title><iframe sandbox="allow-scripts" src="${pageAddress()}#workbench"
    width="1300" height="800"></iframe>`;
  const server = createServer((_, response) => {
    response.setHeader('Content-Type', 'text/html');
    response.end(frame);
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  try {
    await page.goto(`http://127.0.0.1:${server.address().port}/`);
    await use(page.frameLocator('iframe'));
  } finally {
    server.close();
  }
}

test('a frame that may only run scripts shows the page, where its host allows that', async ({ page, pageErrors }) => {
  pageErrors.allow(/Clipboard API has been blocked/);
  // A sandboxed frame has an opaque origin, so the page's host must send CORS headers.
  await page.route(`${pageAddress()}**`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'access-control-allow-origin': '*' } });
  });
  await sandboxed(page, async (frame) => {
    await frame.getByTestId('put-0').click();
    await frame.getByTestId('to-end').click();
    await expect(frame.getByTestId('step-result')).toContainClass('is-good');
    await frame.getByTestId('share').click();
    await says(frame.locator('.notice.is-warning .notice-text'), 'notices: copying fails in a frame');
  });
});

test('a frame that may only run scripts says so, where its host allows nothing', async ({ page, pageErrors }) => {
  pageErrors.allow(/blocked by CORS policy/, /net::ERR_FAILED/, /^console: TypeError: Failed to fetch/);
  await sandboxed(page, async (frame) => {
    const text = await frame.locator('[data-boot] [role=alert]').textContent();
    hold('boot: the program did not load', text.replace(/ \(.*/s, ''));
  });
});

for (const [what, fail] of [
  ['a panic', refuseToDraw],
  ['a trap', overwriteMemory],
]) {
  test(`${what} shows a clear message, and the run can still be saved`, async ({ page, pageErrors }) => {
    pageErrors.allow(CRASH);
    await open(page);
    await siblings(page);
    await isKept(page, '"get"');
    await fail(page);
    await page.keyboard.press('g');
    const banner = page.getByTestId('crash');
    await expect(banner).toBeVisible();
    await says(banner.getByRole('alert').locator('h1, p, a, button'), 'boot: a crash in a run');
    await axe(page);
    await targets(page);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      banner.getByRole('link').click(),
    ]);
    const saved = readFileSync(await download.path());
    // The crashed page stays visible until the reload completes.
    await Promise.all([page.waitForEvent('load'), banner.getByRole('button').click()]);
    await started(page);
    await page.keyboard.press('End');
    await expect.poll(async () => (await account(page)).length).toBeGreaterThan(10);
    // The file opens, too.
    await openFile(page, { name: 'run.json', mimeType: 'application/json', buffer: saved });
    await expect(notices(page)).toHaveCount(0);
    await page.keyboard.press('End');
    await hasLiveVersions(page, 2);
  });
}

test('a crash during startup is reported', async ({ page, pageErrors }) => {
  pageErrors.allow(CRASH);
  await page.addInitScript(() => {
    Node.prototype.insertBefore = () => {
      throw new DOMException('refused', 'NotFoundError');
    };
  });
  await page.goto('');
  await says(page.getByTestId('crash').locator('h1'), 'boot: a crash at the start');
  await axe(page);
});

test('a fault in a run that came from a link saves that run with its last action', async ({ page, pageErrors }) => {
  pageErrors.allow(CRASH);
  const run = JSON.stringify({ version: 1, clients: ['Carol'] });
  await open(page, { fragment: `at=0&run=${encodeURIComponent(run)}` });
  await refuseToDraw(page);
  await page.getByTestId('put-0').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByTestId('crash').getByRole('link').click(),
  ]);
  const saved = JSON.parse(readFileSync(await download.path(), 'utf8'));
  expect(saved).toMatchObject({ clients: ['Carol'], script: [{ put: { client: 'Carol' } }] });
});

test('errors of other scripts are not taken for faults of the program', async ({ page, pageErrors }) => {
  pageErrors.allow(/^exception: .*JSON/);
  await open(page);
  await page.evaluate(() => setTimeout(() => JSON.parse('{')));
  await page.evaluate(() => Promise.reject(new Error('of an extension')).catch(() => {}));
  await isUsable(page);
  await expect(page.getByTestId('crash')).toHaveCount(0);
});
