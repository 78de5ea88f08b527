// A scene's link shows its question and opening picture while the program loads.

import { pageAddress, VIEWPORTS } from './browser.mjs';
import { expect, failedLoad, INTERRUPTED, test } from './fixtures.mjs';
import { axe, started } from './helpers.mjs';

/** Holds the matching requests until the returned function is called. */
async function hold(page, pattern) {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  await page.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

async function open(page, link) {
  await page.goto('about:blank');
  await page.goto(pageAddress() + link);
  await expect(page.getByRole('progressbar')).toBeVisible();
}

test('the poster moves nothing, and asks what the scene asks @split', async ({ page }) => {
  await page.setViewportSize(VIEWPORTS.phone);
  const [sendPoster, sendProgram] = [await hold(page, '**/poster-*'), await hold(page, '**/*.wasm')];
  await open(page, '#example=figure-3');
  const bar = await page.getByRole('progressbar').boundingBox();
  sendPoster();
  await expect(page.getByRole('img')).toHaveJSProperty('naturalWidth', 390);
  await expect(page.getByRole('progressbar')).toBeInViewport({ ratio: 1 });
  expect(await page.getByRole('progressbar').boundingBox()).toEqual(bar);
  const question = await page.getByRole('heading').textContent();
  await axe(page);
  sendProgram();
  await started(page);
  await expect(page.locator('#app')).toContainText(question);
});

test('links have the same picture only if they open the same one @split', async ({ page, pageErrors }) => {
  pageErrors.allow(INTERRUPTED);
  await hold(page, '**/*.wasm');
  const groups = [
    ['#example=quorum', '?Scene=QUORUM', '#embed=1&amp;scene=1', '#lecture&part=2&present=1'],
    ['#scene=1&theme=dark'],
    ['#scene=16'],
    ['#scene=16&present=1', '#view=sequence&scene=16'],
  ];
  const pictures = new Set();
  for (const [place, links] of groups.entries()) {
    for (const link of links) {
      await open(page, link);
      pictures.add(await page.locator('.poster img[src]').getAttribute('src'));
      expect(pictures.size, link).toBe(place + 1);
    }
  }
  await open(page, '#scene=1&view=ring');
  await expect(page.locator('.poster h1')).toBeVisible();
  await expect(page.getByRole('img')).toHaveCount(0);
});

test('another moment or a missing poster leaves only the bar @split', async ({ page, pageErrors }) => {
  pageErrors.allow(failedLoad(/poster-join-/), INTERRUPTED);
  await hold(page, '**/*.wasm');
  await page.route('**/poster-join-*', (route) => route.fulfill({ status: 404 }));
  const cases = [
    ['#at=145000&scene=1'],
    ['#lecture=own'],
    ['#scene=join'],
    ['#scene=1', () => page.reload()],
    ['#scene=1', () => page.evaluate(() => location.assign('#scene=2'))],
  ];
  for (const [link, act] of cases) {
    await open(page, link);
    await act?.();
    await expect(page.getByRole('progressbar')).toBeVisible();
    await expect(page.locator('.poster'), link).toHaveCount(0);
  }
});
