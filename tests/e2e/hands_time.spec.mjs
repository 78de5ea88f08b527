// The timeline of a long run.

import { expect } from './fixtures.mjs';
import { story, storyEveryWay } from './hand.mjs';
import { axe, targets } from './helpers.mjs';
import { says } from './sentences.mjs';
import { OPERATIONS, opened } from './states.mjs';

const SIXTY = { fragment: opened(OPERATIONS, 1_200_000), reducedMotion: 'reduce' };
/** Two puts with a long idle gap between them. */
const APART = {
  fragment: opened(
    {
      clients: ['Alice'],
      script: ['0ms', '5s'].map((at) => ({ at, put: { client: 'Alice', key: 'cart:42', value: ['milk'], via: 'A' } })),
    },
    5_100_000,
  ),
};

const small = (page) => page.getByTestId('overview');
const lanes = (page) => page.getByTestId('scrubber');
const now = (page) => page.getByTestId('now');

/** Returns the visible time range in seconds, read from the overview. */
async function shown(page) {
  const text = await small(page).getAttribute('aria-valuetext');
  return text.match(/[\d.]+(?= s)/g).slice(0, 2).map(Number);
}

const from = async (page) => (await shown(page))[0];
const length = async (page) => {
  const [begin, end] = await shown(page);
  return end - begin;
};

/** Touches the screen at `places`, moves the fingers by `moves`, and releases. */
async function fingers(page, places, moves) {
  const protocol = await page.context().newCDPSession(page);
  const touch = (type, points) =>
    protocol.send('Input.dispatchTouchEvent', { type, touchPoints: points.map(([x, y], id) => ({ x, y, id })) });
  await touch('touchStart', places);
  for (const part of [0.25, 0.5, 0.75, 1]) {
    await touch('touchMove', places.map(([x, y], finger) => [x + moves[finger] * part, y]));
  }
  await touch('touchEnd', []);
}

/** Drags horizontally from a point. */
async function drag(hand, page, [x, y], by) {
  if (hand.way === 'touch') return fingers(page, [[x, y]], [by]);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + by, y, { steps: 4 });
  await page.mouse.up();
}

const middle = ({ x, y, width, height }) => [x + width / 2, y + height / 2];

storyEveryWay('keys', 'buttons show less and more, the selected request, and the whole run', async (hand, page) => {
  await hand.open({ ...SIXTY, lanes: true });
  const before = await length(page);
  await hand.press('zoom-in');
  await expect.poll(() => length(page)).toBeLessThan(before);
  await hand.press('zoom-out');
  await hand.press('zoom-out');
  await expect.poll(() => length(page)).toBeGreaterThan(before);
  await hand.press('fit');
  await expect.poll(() => length(page)).toBeLessThan(0.08);
  await axe(page);
  await targets(page, hand.way === 'touch' ? 44 : 24);
  await hand.press('fit');
  await expect.poll(() => length(page)).toBeGreaterThan(2);
  await expect(now(page), 'the moment stays').toHaveText('1.200 s');
  await axe(page);
});

storyEveryWay('pointer', 'the timeline zooms without a button, and the moment stays', async (hand, page) => {
  await hand.open({ ...SIXTY, lanes: true });
  const before = await length(page);
  const [x, y] = middle(await lanes(page).boundingBox());
  if (hand.way === 'keys') {
    await hand.reach(small(page));
    for (let count = 0; count < 3; count += 1) await page.keyboard.press('+');
  } else if (hand.way === 'touch') {
    await fingers(page, [[x - 30, y], [x + 30, y]], [-70, 70]);
  } else {
    await page.mouse.move(x, y);
    await page.keyboard.down('Control');
    for (let count = 0; count < 3; count += 1) await page.mouse.wheel(0, -100);
    await page.keyboard.up('Control');
  }
  await expect.poll(() => length(page)).toBeLessThan(before / 1.5);
  await expect(now(page)).toHaveText('1.200 s');
  expect(await page.evaluate(() => window.visualViewport.scale), 'the page itself does not zoom').toBe(1);
});

storyEveryWay('pointer', 'the window in the overview can be moved anywhere', async (hand, page) => {
  await hand.open({ ...SIXTY, lanes: true });
  const before = await from(page);
  const long = await length(page);
  if (hand.way === 'keys') {
    await hand.reach(small(page));
    await page.keyboard.press('ArrowRight');
  } else {
    await drag(hand, page, middle(await page.getByTestId('window').boundingBox()), 60);
  }
  await expect.poll(() => from(page)).toBeGreaterThan(before);
  await expect.poll(() => length(page), 'as much is in sight').toBeCloseTo(long, 1);
  if (hand.way === 'keys') {
    await page.keyboard.press('Home');
  } else {
    await drag(hand, page, middle(await page.getByTestId('window').boundingBox()), -650);
  }
  await expect.poll(() => from(page)).toBe(0);
  await expect(now(page), 'the moment stays').toHaveText('1.200 s');
});

storyEveryWay('pointer', 'panning reveals earlier events', async (hand, page) => {
  await hand.open({ ...SIXTY, lanes: true });
  const before = await from(page);
  if (hand.way === 'touch') {
    const [x, y] = middle(await lanes(page).boundingBox());
    await fingers(page, [[x - 60, y], [x - 20, y]], [100, 100]);
  } else {
    await hand.press('pan-earlier');
  }
  await expect.poll(() => from(page)).toBeLessThan(before);
});

story('a long time in which nothing happens takes little room, and says how long it is', async (hand, page) => {
  await hand.open({ ...APART, lanes: true });
  await hand.press('fit');
  await hand.press('fit');
  await expect.poll(() => length(page)).toBeGreaterThan(4.9);
  const gap = page.locator('.idle').first();
  await expect(gap).toContainText(/\b4\.\d s/);
  await says(gap, 'timeline: an idle gap');
  const [room, all] = [await gap.boundingBox(), await lanes(page).boundingBox()];
  expect(room.width).toBeLessThan(all.width / 2);
  await axe(page);
});
