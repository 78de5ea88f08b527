// The timeline of long runs: zooming and panning by pointer, keyboard and touch, selecting messages, and
// finding one event among sixty operations.

import { captionText, countLiveVersions, hasLiveVersions } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets, THEMES } from './helpers.mjs';
import { finish, press } from './runs.mjs';
import { says } from './sentences.mjs';
import { OPERATIONS, opened } from './states.mjs';
import { reveal } from './places.mjs';

const overview = (page) => page.getByTestId('overview');
const lanes = (page) => page.getByTestId('scrubber');
const sixty = (options) => ({ fragment: opened(OPERATIONS, 1_200_000), ...options });

/** Returns the visible time range in seconds. */
async function shown(page) {
  const text = await overview(page).getAttribute('aria-valuetext');
  return text.match(/[\d.]+(?= s)/g).slice(0, 2).map(Number);
}

/** Returns the length of the visible range in seconds. */
const length = async (page) => {
  const [from, to] = await shown(page);
  return to - from;
};

/** Presses Tab until the named control has focus. */
async function tabTo(page, name) {
  const has = () => page.evaluate((wanted) => document.activeElement?.dataset.testid === wanted, name);
  for (let count = 0; count < 150 && !(await has()); count += 1) await page.keyboard.press('Tab');
  await expect(page.getByTestId(name)).toBeFocused();
}

test('Ctrl and the wheel zoom at the pointer, and a plain wheel does not', async ({ page }) => {
  await open(page, sixty());
  const box = await lanes(page).boundingBox();
  await page.mouse.move(box.x + box.width / 4, box.y + 4);
  const before = await shown(page);
  const under = before[0] + (before[1] - before[0]) / 4;
  await page.mouse.wheel(0, -400);
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await shown(page)).toEqual(before);
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -100);
  await page.mouse.wheel(0, -100);
  await page.keyboard.up('Control');
  await expect.poll(() => length(page)).toBeLessThan((before[1] - before[0]) / 1.8);
  const [from, to] = await shown(page);
  expect(Math.abs(from + (to - from) / 4 - under)).toBeLessThan(0.03);
  await expect(page.getByTestId('now')).toHaveText('1.200 s');
  expect(await page.evaluate(() => window.visualViewport.scale)).toBe(1);
});

test('a plain wheel over the timeline scrolls the page', async ({ page }) => {
  await open(page, sixty());
  await page.setViewportSize({ width: 512, height: 420 });
  await page.evaluate(() => document.body.scrollTo(0, 200));
  const top = () => page.evaluate(() => document.body.scrollTop + document.documentElement.scrollTop);
  await lanes(page).scrollIntoViewIfNeeded();
  const before = await top();
  expect(before).toBeGreaterThan(0);
  const box = await lanes(page).boundingBox();
  await page.mouse.move(box.x + 50, box.y + 20);
  await page.mouse.wheel(0, -100);
  await expect.poll(top).toBeLessThan(before);
});

test('buttons do all that the wheel does', async ({ page }) => {
  await open(page, sixty());
  const before = await shown(page);
  await page.getByTestId('zoom-in').click();
  await expect.poll(() => length(page)).toBeLessThan(before[1] - before[0]);
  await page.getByTestId('zoom-out').click();
  await page.getByTestId('zoom-out').click();
  await expect.poll(() => length(page)).toBeGreaterThan(before[1] - before[0]);
  const [from] = await shown(page);
  await page.getByTestId('pan-later').click();
  await expect.poll(async () => (await shown(page))[0]).toBeGreaterThan(from);
  await page.getByTestId('pan-earlier').click();
  await page.getByTestId('pan-earlier').click();
  await expect.poll(async () => (await shown(page))[0]).toBeLessThan(from);
  await page.getByTestId('fit').click();
  await expect.poll(() => length(page)).toBeLessThan(0.08);
  await page.getByTestId('fit').click();
  await expect.poll(() => length(page)).toBeGreaterThan(2);
});

test('the window is dragged, and made longer at its end; so is the axis', async ({ page }) => {
  await open(page, sixty());
  const drag = async (from, by, y) => {
    await page.mouse.move(from, y);
    await page.mouse.down();
    await page.mouse.move(from + by, y, { steps: 4 });
    await page.mouse.up();
  };
  const before = await shown(page);
  let box = await page.getByTestId('window').boundingBox();
  const middle = box.y + box.height / 2;
  await drag(box.x + box.width / 2, 100, middle);
  await expect.poll(async () => (await shown(page))[0]).toBeGreaterThan(before[0] + 0.1);
  await expect(page.getByTestId('now'), 'the playhead stays').toHaveText('1.200 s');
  const long = await length(page);
  box = await page.getByTestId('window').boundingBox();
  await drag(box.x + box.width - 2, 60, middle);
  await expect.poll(() => length(page)).toBeGreaterThan(long * 1.3);
  const [from] = await shown(page);
  box = await page.getByTestId('axis').boundingBox();
  await drag(box.x + 50, 200, box.y + box.height / 2);
  await expect.poll(async () => (await shown(page))[0]).toBeLessThan(from);
});

test('by keyboard alone the window moves, and each message in sight is reached', async ({ page }) => {
  await open(page, sixty());
  await tabTo(page, 'overview');
  const before = await shown(page);
  await page.keyboard.press('PageDown');
  await expect.poll(async () => (await shown(page))[0]).toBeGreaterThan(before[0]);
  await page.keyboard.press('Home');
  await expect.poll(async () => (await shown(page))[0]).toBe(0);
  await page.keyboard.press('End');
  await expect.poll(async () => (await shown(page))[0]).toBeGreaterThan(2);
  const long = await length(page);
  await page.keyboard.press('+');
  await expect.poll(() => length(page)).toBeLessThan(long);
  await expect(page.getByTestId('speed'), 'plus zooms here, and is not the speed').toHaveValue('3');
  await page.keyboard.press('f');
  await expect.poll(() => length(page)).toBeLessThan(0.08);
  await page.keyboard.press('Shift+Tab');
  await expect(page.getByTestId('messages')).toBeFocused();
  const tip = page.getByTestId('message-tip');
  await page.keyboard.press('Home');
  const first = await tip.textContent();
  await page.keyboard.press('ArrowRight');
  await expect(tip).not.toHaveText(first);
  await expect(tip).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('message-inspector')).toBeVisible();
});

test('a message in the timeline is pointed at, pressed, and its ends lead to their moments', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  const box = await lanes(page).boundingBox();
  const [stroke] = await page.locator('.strokes .role-request .stroke:not(.is-lost)').evaluateAll((paths) =>
    paths.map((path) => path.getAttribute('d').match(/M([\d.]+) ([\d.]+)L([\d.]+) ([\d.]+)/).slice(1).map(Number)),
  );
  const [x, y, end, low] = stroke;
  await page.mouse.move(box.x + (x + end) / 2, box.y + (y + low) / 2);
  await says(page.getByTestId('message-tip'), 'timeline: a message under the pointer', 'Alice', '0.000 s');
  await page.mouse.down();
  await page.mouse.up();
  await expect(page.getByTestId('message-inspector')).toBeVisible();
  await expect(page.getByTestId('past-note')).toBeHidden();
  await page.mouse.click(box.x + end, box.y + low);
  await expect(page.getByTestId('past-note')).toBeVisible();
  await expect(page.getByTestId('now')).not.toHaveText('0.000 s');
});

for (const viewport of sample(['desk', 'projector'], 'desk')) {
  test(`the birth of siblings is found among sixty operations on a ${viewport}`, async ({ page }) => {
    await open(page, { fragment: opened(OPERATIONS, 100_000), viewport, lanes: true, reducedMotion: 'reduce' });
    const warnings = page.locator('.overview-landmark.is-warn');
    await expect(warnings, 'one of very few').not.toHaveCount(0);
    expect(await warnings.count()).toBeLessThan(4);
    const hasSiblings = async () => (await countLiveVersions(page)) > 1;
    for (const warning of await warnings.all()) {
      const box = await warning.boundingBox();
      await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
      if (await hasSiblings()) break;
    }
    await hasLiveVersions(page, 2);
    await says(captionText(page), 'log: siblings are born');
    await expect(page.locator('.landmark [data-icon=fork]').first()).toBeVisible();
    for (const colorScheme of sample(THEMES, 'dark')) {
      await page.emulateMedia({ colorScheme });
      await axe(page);
    }
    await targets(page);
  });
}

/** Returns the pairs of timeline labels and marks that overlap. */
const overlaps = (page) =>
  page.evaluate(() => {
    const seen = [...document.querySelectorAll('.tick, .idle, .landmark-face, .lane-name, .timeline-tool')];
    const boxes = seen.map((element) => [element.textContent || element.className, element.getBoundingClientRect()]);
    const over = ([, one], [, other]) =>
      one.left < other.right - 1 && other.left < one.right - 1 && one.top < other.bottom - 2 && other.top < one.bottom - 2;
    return boxes.flatMap((one, place) =>
      boxes.slice(place + 1).filter((other) => over(one, other)).map((other) => `${one[0]} and ${other[0]}`),
    );
  });

for (const viewport of sample(['desk', 'projector', 'phone'], 'phone')) {
  test(`names, times and landmarks never overlap on a ${viewport}`, async ({ page }) => {
    await open(page, sixty({ lanes: true, viewport }));
    expect(await overlaps(page)).toEqual([]);
    await page.keyboard.press('f');
    expect(await overlaps(page)).toEqual([]);
    await page.keyboard.press('f');
    expect(await overlaps(page)).toEqual([]);
  });
}

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true });

  test('two fingers zoom, one pans the axis, and a press on the whole run leads there', async ({ page }) => {
    await open(page, sixty({ lanes: true, viewport: 'phone' }));
    const protocol = await page.context().newCDPSession(page);
    const touch = (type, ...points) =>
      protocol.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: points.map(([x, y], id) => ({ x, y, id })),
      });
    const before = await length(page);
    let box = await lanes(page).boundingBox();
    const [middle, y] = [box.x + box.width / 2, box.y + box.height / 2];
    await touch('touchStart', [middle - 30, y], [middle + 30, y]);
    for (const apart of [40, 60, 80, 100]) await touch('touchMove', [middle - apart, y], [middle + apart, y]);
    await touch('touchEnd');
    await expect.poll(() => length(page)).toBeLessThan(before / 2);
    await expect(page.getByTestId('now'), 'the playhead stays').toHaveText('1.200 s');
    const [from] = await shown(page);
    box = await page.getByTestId('axis').boundingBox();
    await touch('touchStart', [box.x + 40, box.y + 3]);
    for (const by of [30, 90, 150]) await touch('touchMove', [box.x + 40 + by, box.y + 3]);
    await touch('touchEnd');
    await expect.poll(async () => (await shown(page))[0]).toBeLessThan(from);
    box = await overview(page).boundingBox();
    await page.touchscreen.tap(box.x + 4, box.y + box.height / 2);
    await expect.poll(async () => Number.parseFloat(await page.getByTestId('now').innerText())).toBeLessThan(0.2);
    await expect.poll(async () => (await shown(page))[0]).toBeLessThan(0.2);
    await targets(page, 44);
    await reveal(page, 'put-0');
    await axe(page);
  });
});
