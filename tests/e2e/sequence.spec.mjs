// The Sequence view: scrolling, its list for screen readers, kills and Why?'s numbers.

import { nodeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { finish, press } from './runs.mjs';
import { opened, STALE } from './states.mjs';

const put = (number) => ({ at: `${number}00ms`, put: { client: 'Alice', key: 'k', value: [`item${String(number).padStart(2, '0')}`], via: 'A' } });
const LONG = { view: 'sequence', cluster: { nodes: 3 }, clients: ['Alice'], script: Array.from({ length: 20 }, (_, index) => put(index + 1)) };

for (const [viewport, theme] of [['desk', 'light'], ['phone', 'dark']]) {
  test(`a long run scrolls under fixed heads, and follows the next request, on a ${viewport}`, async ({ page }) => {
    await open(page, { fragment: opened(LONG, 2_100_000), viewport, theme, calm: true });
    const [diagram, story, window] = [page.locator('.sequence'), page.getByTestId('sequence-story'), page.getByTestId('sequence-window')];
    const shows = async (present, absent) => {
      for (const telling of [diagram, story]) {
        await expect(telling).toContainText(present);
        await expect(telling).not.toContainText(absent);
      }
    };
    await shows('item20', 'item01');
    await axe(page);
    const head = await page.locator('.nodes .node').first().boundingBox();
    await window.hover();
    await page.mouse.wheel(-50_000, 0);
    await shows('item01', 'item20');
    expect(await page.locator('.nodes .node').first().boundingBox()).toEqual(head);
    await press(page, 'get-0');
    await finish(page);
    await shows('item20', 'item01');
  });
}

test('the arrow keys scroll the focused diagram, and leave the playhead alone', async ({ page }) => {
  await open(page, { fragment: opened(LONG, 2_100_000), calm: true });
  const window = page.getByTestId('sequence-window');
  await expect(window).toContainClass('has-earlier');
  await window.press('ArrowLeft');
  await expect(window).toContainClass('has-later');
});

test("the README's three steps fit a projector without scrolling", async ({ page }) => {
  await open(page, { fragment: 'workbench&view=sequence&present=1', viewport: 'hall', calm: true });
  for (const control of ['power-2', 'put-0', 'put-1', 'get-0', 'merge-0']) {
    await press(page, control);
    await finish(page);
  }
  await expect(page.getByTestId('sequence-story')).toContainText(/Bob/);
  const overflow = await page.getByTestId('sequence-window').evaluate((window) => window.scrollWidth - window.clientWidth);
  expect(overflow).toBe(0);
});

test('Why? numbers events, and a power button kills a node', async ({ page }) => {
  await open(page, { fragment: opened({ ...STALE, view: 'sequence' }, 170_000), calm: true });
  await finish(page);
  await page.getByTestId('ask-why').click();
  const marks = page.getByTestId('stage').locator('.cause-mark');
  await expect(marks.nth(1)).toBeVisible();
  const [first, last] = [await marks.first().boundingBox(), await marks.last().boundingBox()];
  expect(first.x).toBeGreaterThan((await page.getByTestId('sequence-window').boundingBox()).x);
  expect(last.x).toBeGreaterThan(first.x);
  await page.keyboard.press('Escape');
  await page.getByTestId('power-1').click();
  await nodeIs(page, 1, 'down');
});

test('a lesson draws the copies in flight, even with reduced motion', async ({ page }) => {
  await open(page, { fragment: 'lesson=stale-read&step=2', viewport: 'phone', reducedMotion: 'reduce' });
  await expect(page.locator('.sequence .trips .thin-dashes')).toBeVisible();
  await axe(page);
});
