// The page as a guest in a course page, on the same host, so that the two share their storage.

import { pageAddress } from './browser.mjs';
import { outcomeIs, requestIs } from './checks.mjs';
import { sample } from './effort.mjs';
import { swipe } from './finger.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { finish, press } from './runs.mjs';

const EMBEDS = { lesson: 'lesson=quorum', first: 'example=stale-read', second: 'example=vector-clocks' };

/** Opens a long page with the embeds far below its focused text field, and waits until they all run. */
async function openCourse(page, embeds = EMBEDS) {
  const frames = Object.entries(embeds).map(
    ([id, link]) => `<button id="before-${id}">Before</button>
      <iframe id="${id}" src="${pageAddress()}#${link}" width="100%" height="640"></iframe>
      <button id="after-${id}">After</button>`,
  );
  const body = `<!doctype html><title>Course</title><meta name="viewport" content="width=device-width">
    <input id="notes" autofocus><a id="jump" href="#part-2">Part 2</a>
    <div style="height: 3000px"></div><h2 id="part-2">Part 2</h2>${frames.join('')}<div style="height: 900px"></div>`;
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('course.html');
  const found = Object.fromEntries(Object.keys(embeds).map((id) => [id, page.frameLocator(`#${id}`)]));
  for (const [id, link] of Object.entries(embeds)) {
    await expect(found[id].getByTestId(link.startsWith('lesson=') ? 'lesson' : 'stage')).toBeAttached();
  }
  await timersHaveRun(page);
  return found;
}

/** Waits for the timers that each frame has set so far, which move the focus and store the run. */
async function timersHaveRun(page) {
  await Promise.all(page.frames().map((frame) => frame.evaluate(() => new Promise((done) => setTimeout(done, 500)))));
}

const placeOf = (page) => page.evaluate(() => ({ scrolled: scrollY, focus: document.activeElement.id }));
const historyOf = (page) => page.evaluate(() => ({ length: history.length, address: location.href }));
const storageOf = (page) =>
  page.evaluate(() => {
    // Lesson progress is the one thing that an embed stores.
    const local = Object.entries(localStorage).filter(([name]) => name !== 'quorumscope.lessons');
    return { local: Object.fromEntries(local), session: { ...sessionStorage } };
  });

async function put(frame) {
  await frame.getByTestId('put-0').click();
  await frame.getByTestId('to-end').click();
}

test('a lesson and two scenes leave the scroll position, focus, history and stored run alone', async ({ page }) => {
  await open(page, { calm: true });
  await press(page, 'put-1');
  await finish(page);
  await page.route('**/empty.html', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto('empty.html');
  const stored = await storageOf(page);
  expect(stored.local['quorumscope.run']).toContain('Bob');

  const { lesson, first, second } = await openCourse(page);
  expect(await placeOf(page)).toEqual({ scrolled: 0, focus: 'notes' });
  await page.locator('#jump').click();
  const history = await historyOf(page);

  await put(first);
  await put(second);
  await first.getByTestId('share').click();
  await page.keyboard.press('Escape');
  await first.getByTestId('tab-lessons').click();
  await first.getByTestId('path-next').click();
  await expect(first.getByTestId('lesson')).toBeVisible();
  await first.getByTestId('tab-sandbox').click();
  await expect(first.getByTestId('lesson')).toHaveCount(0);
  await lesson.getByTestId('lesson-onward').click();
  await page.locator('#notes').click();
  await timersHaveRun(page);

  expect(await placeOf(page)).toEqual({ scrolled: 0, focus: 'notes' });
  expect(await historyOf(page)).toEqual(history);
  expect(page.frames().slice(1).map((frame) => new URL(frame.url()).hash.slice(1))).toEqual(Object.values(EMBEDS));
  await page.goto('empty.html');
  expect(await storageOf(page)).toEqual(stored);
});

test('each embed opens as its author wrote it, whatever was done in the others', async ({ page }) => {
  const embeds = { first: 'workbench', second: 'workbench' };
  let { first, second } = await openCourse(page, embeds);
  await put(first);
  await outcomeIs(first, 'ok');
  await timersHaveRun(page);
  await expect(second.getByTestId('now')).toHaveText('0.000 s');
  ({ first, second } = await openCourse(page, embeds));
  for (const frame of [first, second]) await expect(frame.getByTestId('to-end')).toBeDisabled();
  expect(await storageOf(page)).toEqual({ local: {}, session: {} });
});

test('two embedded lessons both keep their progress', async ({ page }) => {
  await openCourse(page, { one: 'lesson=quorum&step=2', other: 'lesson=ring&step=3' });
  const progress = await page.evaluate(() => JSON.parse(localStorage['quorumscope.lessons']));
  expect(progress).toEqual({ quorum: 2, ring: 3 });
});

test("an open course page doesn't keep a new tab from restoring the stored run", async ({ page, context }) => {
  await open(page, { calm: true });
  await press(page, 'put-0');
  await openCourse(page, { first: EMBEDS.first });
  const tab = await context.newPage();
  await open(tab, { bare: true });
  await requestIs(tab, 'put');
});

for (const [key, from, to] of sample([['Tab', 'before', 'after'], ['Shift+Tab', 'after', 'before']], 'Tab')) {
  test(`${key} moves into each frame and out again`, async ({ page }) => {
    const embeds = Object.fromEntries(sample(Object.entries(EMBEDS), 'lesson', 'first'));
    await openCourse(page, embeds);
    for (const id of Object.keys(embeds)) {
      await page.locator(`#${from}-${id}`).focus();
      let stops = 0;
      do {
        await page.keyboard.press(key);
        stops += 1;
      } while (stops < 200 && (await placeOf(page)).focus === id);
      expect(stops, `the stops in ${id}`).toBeGreaterThan(3);
      await expect(page.locator(`#${to}-${id}`)).toBeFocused();
    }
  });
}

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  for (const part of sample(['stage', 'seek', 'lesson-onward'], 'stage', 'seek')) {
    test(`a swipe up from the ${part} scrolls the host and changes nothing`, async ({ page }) => {
      const { lesson } = await openCourse(page, { lesson: 'lesson=hinted-handoff&step=8' });
      await lesson.getByTestId('lesson-more').tap();
      await page.locator('#lesson').evaluate((frame) => frame.scrollIntoView());
      const { scrolled } = await placeOf(page);
      const { x, y, width, height } = await lesson.getByTestId(part).boundingBox();
      const from = { x: x + width / 2, y: y + height / 2 };
      await swipe(page, from, { x: from.x, y: from.y - 150 });
      await expect.poll(async () => (await placeOf(page)).scrolled).toBeGreaterThan(scrolled + 50);
      await expect(lesson.getByTestId('partition-tag')).toHaveCount(0);
      await expect(lesson.getByTestId('seek')).toHaveValue('100');
    });
  }

  test("a link's mistake stays until the reader gets there, and is shown whole", async ({ page }) => {
    await page.clock.install();
    const { first } = await openCourse(page, { first: 'preset=casandra&nodes=5' });
    await page.clock.fastForward('10:00');
    await page.locator('#first').evaluate((frame) => frame.scrollIntoView());
    await expect(first.locator('.notice-text')).toBeInViewport({ ratio: 1 });
  });
});
