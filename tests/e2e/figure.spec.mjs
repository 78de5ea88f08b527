// The figure that embed=1 shows in an article or a slide, and the link part view=.

import { pageAddress } from './browser.mjs';
import { sample, share } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, ownClock, reload, started, targets } from './helpers.mjs';
import { finish, press } from './runs.mjs';

const SCENES = ['quorum', 'stale-read', 'write-all', 'vector-clocks', 'fast-clock', 'failover', 'join', 'partition', 'shop', 'handoff', 'merkle', 'regions'];
const SIZES = [{ width: 360, height: 400 }, { width: 700, height: 450 }];

const button = (figure) => figure.getByTestId('figure-button');
const nowOf = async (figure) => Number(await figure.getByTestId('figure').getAttribute('data-now'));

/** Opens an article with a figure at its top. */
async function openArticle(page, link) {
  const body = `<!doctype html><title>Article</title><input id="notes" autofocus>
    <iframe src="${pageAddress()}#embed=1&${link}" width="700" height="450"></iframe>
    <button id="after">After</button><div style="height: 3000px"></div>`;
  await page.route('**/article.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('article.html');
  const figure = page.frameLocator('iframe');
  await expect(button(figure)).toBeVisible();
  return figure;
}

/** Advances the fake clock until `isThere` holds, for at most 20 seconds. */
async function playUntil(page, isThere) {
  for (let turn = 0; turn < 40 && !(await isThere()); turn += 1) await page.clock.runFor(500);
  expect(await isThere()).toBe(true);
}

/** Returns the parts that are cut or make the page scroll. */
const overflowing = (page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('html, .figure, .figure-headline, .figure-bar, .figure-system, .figure-button')]
      .filter((part) => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1)
      .map((part) => `${part.className}: ${part.textContent}`),
  );

for (const size of share(SIZES, 0, SIZES.length)) {
  test(`every scene fits ${size.width} x ${size.height}, and the stage keeps its size`, async ({ page }) => {
    await open(page, { fragment: 'embed=1&example=quorum' });
    await page.setViewportSize(size);
    const stage = await page.locator('.stage-room').boundingBox();
    expect(stage.width).toBe(size.width);
    expect(stage.height).toBeGreaterThanOrEqual(270);
    for (const name of sample(SCENES, 'quorum', 'vector-clocks', 'shop', 'regions')) {
      await page.goto(`#embed=1&scene=${name}&at=0`);
      await page.goto(`#embed=1&scene=${name}`);
      await expect(button(page)).toHaveAttribute('data-action', 'cue');
      const atStart = await page.locator('.stage-room').boundingBox();
      while ((await button(page).getAttribute('data-action')) !== 'reset-scene') {
        expect(await overflowing(page)).toEqual([]);
        await button(page).click();
      }
      expect(await overflowing(page)).toEqual([]);
      expect(await page.locator('.stage-room').boundingBox()).toEqual(atStart);
      // With traffic, the stage shares its room with the strip.
      expect(await page.locator('.with-strip, .stage-room').first().boundingBox()).toEqual(stage);
    }
    await axe(page);
    await targets(page, 44);
    await button(page).click();
    await expect(button(page)).toHaveAttribute('data-action', 'cue');
  });
}

test('a figure pauses out of view, and leaves the focus and the keys to its host', async ({ page }) => {
  await ownClock(page);
  const figure = await openArticle(page, 'example=two-carts');
  await page.clock.runFor(500);
  await expect(page.locator('#notes')).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(button(figure)).toBeFocused();
  await page.keyboard.press('v');
  await page.keyboard.press('Space');
  await playUntil(page, async () => (await nowOf(figure)) > 0);
  await expect(button(figure)).toHaveAttribute('data-action', 'pause');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(page.locator('#after')).toBeFocused();
  await page.evaluate(() => scrollTo(0, 2000));
  await expect(button(figure)).toHaveAttribute('data-action', 'play');
});

test('an empty cluster offers a put, then replays it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await ownClock(page);
  const figure = await openArticle(page, 'preset=cassandra&nodes=5&r=1&w=3');
  await expect(figure.getByTestId('figure-system')).toHaveText(/Cassandra.*3.*1.*3/);
  await expect(button(figure)).toHaveAttribute('data-action', 'put');
  await button(figure).click();
  await playUntil(page, async () => (await button(figure).getAttribute('data-action')) === 'replay');
  const end = await nowOf(figure);
  await button(figure).click();
  await button(figure).click();
  expect(await nowOf(figure)).toBeLessThan(end);
});

test('the link opens the same scene and view in a new tab', async ({ page, context }) => {
  const figure = await openArticle(page, 'example=stale-read&view=VERSIONS');
  const [tab] = await Promise.all([context.waitForEvent('page'), figure.getByTestId('full-page').click()]);
  await started(tab);
  await expect(tab.getByTestId('scene')).toHaveAttribute('data-scene', 'stale-read');
  expect(new URL(tab.url()).hash).toBe('#view=versions&example=stale-read');
});

test("a figure in its own tab leaves the visitor's stored run alone", async ({ page }) => {
  await open(page, { calm: true });
  await press(page, 'put-1');
  await finish(page);
  await reload(page);
  const stored = await page.evaluate(() => localStorage['quorumscope.run']);
  expect(stored).toContain('Bob');
  await page.setViewportSize({ width: 800, height: 450 });
  await page.goto('#embed=1');
  await reload(page);
  await expect(button(page)).toHaveAttribute('data-action', 'put');
  await button(page).click();
  await reload(page);
  await expect(button(page)).toHaveAttribute('data-action', 'put');
  expect(await page.evaluate(() => localStorage['quorumscope.run'])).toBe(stored);
});

test('an embedded lesson keeps its text', async ({ page }) => {
  await open(page, { fragment: 'embed=1&lesson=quorum' });
  await expect(page.getByTestId('lesson')).toBeVisible();
});
