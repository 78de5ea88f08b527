// The prepared lecture scenes and the presenter view.

import { clientIs, nodeIs } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { chooseSystem, finish, kill, press } from './runs.mjs';
import { says } from './sentences.mjs';
import { crowd, MOMENTS, opened } from './states.mjs';

/** Returns the clocks that the Versions view draws. */
const clocks = (page) => page.locator('.stage-button').evaluateAll((all) => all.map((one) => /clock (.*),/.exec(one.ariaLabel)[1]));
const drawnSiblings = (page) => page.locator('.stage-button[aria-label$=sibling]');
const node = (page, number) => page.locator('.nodes .node').nth(number);

/** Assertions to run after each cue of each scene. */
const POINTS = {
  quorum: [
    async (page) => {
      await clientIs(page, 0, 'ok');
      await expect(page.locator('.nodes .node:has(.chip)')).toHaveCount(2);
    },
  ],
  'stale-read': [(page) => clientIs(page, 1, 'stale')],
  'write-all': [(page) => clientIs(page, 0, 'unavailable')],
  'vector-clocks': [
    async (page) => {
      await expect(drawnSiblings(page)).toHaveCount(2);
      expect(await clocks(page)).toEqual(['Sx:1', 'Sx:1 Sy:1', 'Sx:2 Sy:1', 'Sx:1 Sy:1 Sz:1']);
    },
    async (page) => {
      await expect(page.locator('.stage-button').last()).toHaveAccessibleName(/eggs, jam/);
      await expect(drawnSiblings(page)).toHaveCount(0);
    },
  ],
  'fast-clock': [
    async (page) => {
      await expect(page.locator('.step:has([data-kind=lost-write])')).toContainText('bread');
      await expect(page.locator('.stage-button[aria-label$=wins]')).toHaveAccessibleName(/milk/);
    },
  ],
  failover: [
    async (page) => {
      await nodeIs(page, 0, 'down');
      await clientIs(page, 0, 'not-leader');
    },
    async (page) => {
      await expect(node(page, 1).locator('.crown')).toBeVisible();
      await clientIs(page, 0, 'ok');
    },
  ],
  join: [(page) => expect(page.locator('.nodes .node')).toHaveCount(7)],
  partition: [
    async (page) => {
      await clientIs(page, 0, 'ok');
      await clientIs(page, 1, 'ok');
    },
    (page) => expect(page.locator('.nodes .node.is-keeper').first().locator('.value')).toHaveCount(2),
  ],
  shop: [(page) => nodeIs(page, 1, 'down'), (page) => nodeIs(page, 2, 'down')],
  handoff: [
    async (page) => {
      await clientIs(page, 0, 'ok');
      await expect(node(page, 3)).toContainText('eggs');
    },
    async (page) => {
      await expect(node(page, 2)).toContainText('eggs');
      await expect(node(page, 3).locator('.chip')).toHaveCount(0);
    },
  ],
};

/** Returns any visible text smaller than 2.6% of the screen height. */
const tooSmall = (page) =>
  page.locator('.page *').evaluateAll((all) =>
    all
      .filter((one) => one.matches('input, select') || [...one.childNodes].some((child) => child.nodeValue?.trim()))
      .filter((one) => one.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      .filter((one) => Number.parseFloat(getComputedStyle(one).fontSize) < 0.026 * innerHeight)
      .map((one) => `${one.textContent}: ${getComputedStyle(one).fontSize}`),
  );

for (const [view, viewport, fragment] of sample([['workbench', 'projector', 'workbench'], ['presenter view', 'hall', 'present=1']], 'presenter view')) {
  test(`in the ${view}, one click leads to the next scene and at most two to its point`, async ({ page }) => {
    await open(page, { viewport, fragment, calm: true, plays: true });
    await page.evaluate(() => addEventListener('click', () => (window.clicks += 1), true));
    const clicks = () => page.evaluate(() => [window.clicks, (window.clicks = 0)][0]);
    for (let gear = 0; gear < 4; gear += 1) await page.keyboard.press('+');
    await press(page, 'scenes');
    await clicks();
    // Each scene is reached from the one before, so the sample must start at the first and have no gap.
    for (const [name, points] of sample(Object.entries(POINTS), 'quorum', 'stale-read', 'write-all', 'vector-clocks')) {
      await press(page, name === 'quorum' ? 'scene-quorum' : 'next-scene');
      await expect(page).toHaveURL(new RegExp(`#example=${name}$`));
      expect(await clicks()).toBe(1);
      // A lost write is read from the steps, which stay open.
      if (name === 'quorum') await reveal(page, 'steps').then(clicks);
      await says(page.locator('.caption-text'), `scenes: ${name}, what to watch`);
      for (const [cue, point] of points.entries()) {
        await press(page, 'cue');
        const state = cue + 1 < points.length ? 'waiting' : 'over';
        await expect(page.getByTestId('scene')).toHaveAttribute('data-state', state);
        await point(page);
        await says(page.locator('.caption-text'), `scenes: ${name}, cue ${cue + 1}`);
        // A view's own controls come first in the column, and stay in sight instead.
        const ownControls = page.locator('.right .cards > .cards > :is(.card, .button):not([hidden])');
        if (await ownControls.count()) await expect(ownControls.first()).toBeInViewport();
        else await expect(page.locator('.step-row[aria-current]')).toBeInViewport({ ratio: 1 });
        if (fragment === 'present=1') expect(await tooSmall(page)).toEqual([]);
      }
      expect(await clicks()).toBeLessThanOrEqual(2);
    }
    await axe(page);
  });
}

test('a clicker alone gives the lecture, and a reload stays in the scene', async ({ page }) => {
  await open(page, { fragment: 'example=quorum&present=1', viewport: 'classroom' });
  await press(page, 'open-steps');
  // One press starts a cue, and a second skips to its end.
  for (const [name, points] of Object.entries(POINTS)) {
    await expect(page.getByTestId('scene')).toHaveAttribute('data-scene', name);
    for (const point of points) {
      await page.keyboard.press('PageDown');
      await page.keyboard.press('PageDown');
      if (name === 'vector-clocks') await reload(page);
      await point(page);
    }
    await page.keyboard.press('PageDown');
  }
});

test('the clicker goes back to the scene from a list that has the focus', async ({ page }) => {
  await open(page, { fragment: 'example=partition&present=1', viewport: 'hall', calm: true });
  await (await reveal(page, 'choose-versioning')).press('ArrowDown');
  await expect(page.getByTestId('scene-back')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('scene-back')).toHaveCount(0);
  await expect(page.getByTestId('scene')).toHaveAttribute('data-state', 'waiting');
});

test('after a what-if, the clicker leads back to the scene', async ({ page }) => {
  await open(page, { fragment: 'example=partition&present=1', viewport: 'hall', calm: true });
  const scene = page.getByTestId('scene');
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press('PageDown');
  const cue = await page.getByTestId('cue').textContent();
  for (const whatIf of [() => press(page, 'get-1'), () => chooseSystem(page, 'riak')]) {
    await whatIf();
    await expect(scene).toHaveAttribute('data-state', 'left');
    await page.keyboard.press('PageDown');
    await expect(scene).toHaveAttribute('data-state', 'waiting');
    await expect(page.getByTestId('cue')).toHaveText(cue);
  }
});

test("the clicker's Back key undoes one step, then opens the scene before", async ({ page }) => {
  await open(page, { fragment: 'example=partition&present=1', viewport: 'hall', calm: true });
  const cue = await page.getByTestId('cue').textContent();
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press('PageDown');
  await expect(page.getByTestId('cue')).not.toHaveText(cue);
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('cue')).toHaveText(cue);
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('scene')).toHaveAttribute('data-scene', 'join');
});

test('a phone shows every scene without scrolling, upright or sideways', async ({ browser }) => {
  const context = await browser.newContext({ hasTouch: true });
  const page = await context.newPage();
  for (const viewport of sample(['phone', 'sideways'], 'sideways')) {
    await open(page, { viewport, fragment: 'workbench' });
    await press(page, 'scenes');
    for (const item of await page.getByTestId('scenes-menu').getByRole('button').all()) await expect(item).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
  }
  await context.close();
});

for (const [width, height] of sample([[1280, 720], [1024, 768], [1920, 1080]], 1024)) {
  test(`up to eight nodes, no text is smaller than 2.6 % of ${width} x ${height}`, async ({ page }) => {
    await open(page, { fragment: 'present=1' });
    await page.setViewportSize({ width, height });
    const { put, siblings, stale, partition, leader } = MOMENTS;
    for (const link of [put, siblings, stale, partition, leader, ...sample([5, 7, 8], 8).map((nodes) => opened(crowd(nodes), 2_000_000))]) {
      await page.evaluate((hash) => new Promise((done) => {
        addEventListener('hashchange', () => done(), { once: true });
        location.hash = hash;
      }), link);
      await expect.poll(() => tooSmall(page)).toEqual([]);
      await expect(page.locator('.nodes .chip').first(), 'nodes show what they store').toBeVisible();
    }
    for (const panel of ['node-0', 'node-details', 'open-client-0', 'quorum-more', 'menu-setup', 'menu-actions', 'open-steps', 'scenes']) {
      await press(page, panel);
      expect(await tooSmall(page), panel).toEqual([]);
    }
  });
}

for (const viewport of sample(['hall', 'classroom'], 'classroom')) {
  test(`the presenter view keeps the theme, and has systems, clients and nodes, in a ${viewport}`, async ({ page }) => {
    await open(page, { viewport, fragment: 'theme=dark' });
    await press(page, 'present');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await chooseSystem(page, 'cassandra');
    await expect(page.getByTestId('quorum-more')).toContainText('Cassandra');
    await press(page, 'close-panel');
    await kill(page, 0);
    await press(page, 'put-1');
    await finish(page);
    await nodeIs(page, 0, 'down');
    await clientIs(page, 1, 'ok');
    await expect(page.getByTestId('bar')).toBeVisible();
    await axe(page);
  });
}
