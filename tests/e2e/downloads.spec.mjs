// What leaves the page: the size of a canvas, shared links, and the license notices.

import { pathToFileURL } from 'node:url';
import { pageAddress, singleFile } from './browser.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { openHelp } from './runs.mjs';
import { notifies } from './sentences.mjs';

async function openExport(page) {
  await page.getByTestId('share').click();
  await page.getByTestId('export').click();
  await expect(page.getByTestId('share-dialog')).toBeVisible();
}

test("the timeline of a large cluster fits iOS's largest canvas", async ({ page }) => {
  await open(page, { fragment: 'nodes=256', calm: true });
  await openExport(page);
  await page.getByTestId('export-format').selectOption({ index: 2 });
  const pixels = () => page.locator('canvas.share-preview').evaluate(({ width, height }) => width * height);
  await expect.poll(pixels).toBeGreaterThan(16_000_000);
  expect(await pixels()).toBeLessThanOrEqual(4096 * 4096);
});

for (const [host, copies, tone, notice] of [
  ['course.example', true, 'information', 'the link is copied'],
  ['course.example', false, 'warning', 'copying fails'],
  ['localhost', true, 'warning', 'a local link is copied'],
]) {
  test(`Share on ${host}: ${notice}`, async ({ page }) => {
    const address = `https://${host}/`;
    await page.route(`${address}**`, async (route) => {
      await route.fulfill({ response: await route.fetch({ url: route.request().url().replace(address, pageAddress()) }) });
    });
    await page.addInitScript((works) => {
      navigator.clipboard.writeText = () => (works ? Promise.resolve() : Promise.reject(new Error('denied')));
    }, copies);
    await open(page, { address });
    await page.getByTestId('share').click();
    await notifies(page, tone, notice);
  });
}

for (const [build, address] of [['folder', pageAddress], ['single file', () => pathToFileURL(singleFile()).href]]) {
  test(`the help of the ${build} links to the license notices`, async ({ page, context }) => {
    await open(page, { address: address() });
    await openHelp(page);
    const [notices] = await Promise.all([context.waitForEvent('page'), page.getByTestId('licenses-link').click()]);
    for (const part of ['The Quorumscope maintainers', '- yew ', '- qrcodegen ', 'SIL Open Font License']) {
      await expect(notices.locator('body')).toContainText(part);
    }
  });
}

test("the font's license is a file", async ({ request }) => {
  expect(await (await request.get('inter-license.txt')).text()).toContain('The Inter Project Authors');
});
