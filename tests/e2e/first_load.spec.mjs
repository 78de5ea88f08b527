// Page behavior while the two parts of the Wasm binary load. See docs/contributing/performance.md.

import { readFileSync } from 'node:fs';
import { sample } from './effort.mjs';
import { CRASH, expect, failedLoad, test } from './fixtures.mjs';
import { axe, open, ownClock, started } from './helpers.mjs';
import { refuseToDraw } from './runs.mjs';
import { says } from './sentences.mjs';
import { blockedCalls, slowHost } from './slow_host.mjs';

const SECOND_PART = '**/second-part-*.wasm';

const status = (page) => page.locator('.loading-status');
const click = (page, name) => page.getByTestId(name).click();
const isAt = (page, beat) => expect(page.getByTestId('first-minute')).toHaveAttribute('data-beat', beat);

/** Opens the intro with the second Wasm part blocked. Returns a function that unblocks it. */
async function openEarly(page, options) {
  const asked = new Promise((resolve) => page.route(SECOND_PART, resolve, { times: 1 }));
  await open(page, { bare: true, early: true, ...options });
  const route = await asked;
  return () => route.continue();
}

/** Opens the page with all Wasm downloads blocked. Returns a function that unblocks them. */
async function openPicture(page) {
  const asked = new Promise((resolve) => page.route('**/*_bg.wasm', resolve));
  await page.goto('');
  const route = await asked;
  return () => route.continue();
}

test.describe('without a freeze @split', () => {
  test.afterEach(async ({ page }) => {
    expect(await page.evaluate(blockedCalls), 'the rehearsal should cover every call').toEqual([]);
  });

  test('kill, put, get, play and step work while the second part is five seconds late', async ({ page }) => {
    const host = await slowHost();
    await ownClock(page);
    await open(page, { bare: true, early: true, address: host.address });
    await click(page, 'node-1');
    await expect(page.locator('.node.state-down')).toHaveCount(1);
    await page.clock.runFor(8_000);
    await isAt(page, 'saved');
    for (const beat of ['returned', 'conflict', 'merged']) {
      await click(page, 'first-onward');
      await page.clock.runFor(300);
      await click(page, 'first-onward');
      await isAt(page, beat);
    }
    await expect(status(page)).toBeEmpty();
    await click(page, 'skip');
    await expect(status(page)).not.toBeEmpty();
    host.release();
    for (const name of ['put-0', 'get-0', 'play', 'step-forward']) await click(page, name);
    await page.clock.runFor(1_000);
    expect(await page.evaluate(() => localStorage.getItem('quorumscope.run'))).toContain('"kill"');
  });

  for (const [width, height] of sample([[1700, 950], [360, 740]], 360)) {
    test(`a click on the picture kills that node later, at ${width} x ${height}`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      const release = await openPicture(page);
      const card = page.locator('.stage-picture .node').nth(2);
      const button = page.locator('[data-stands-for=node-2]');
      await expect(button).toBeVisible();
      await axe(page);
      const [drawn, pressed] = [await card.locator('.disc').boundingBox(), await button.boundingBox()];
      for (const side in drawn) expect(Math.abs(drawn[side] - pressed[side]), side).toBeLessThan(8);
      await button.click();
      await expect(status(page)).not.toBeEmpty();
      await release();
      await expect(card).toHaveClass(/state-down/);
    });
  }

  test('Skip on the picture opens the workbench later', async ({ page }) => {
    const release = await openPicture(page);
    await page.locator('[data-stands-for=skip]').click();
    await release();
    await click(page, 'put-0');
  });

  test('the focus moves from the picture to the program', async ({ page }) => {
    const release = await openPicture(page);
    await page.locator('[data-stands-for=node-1]').focus();
    await release();
    await expect(page.getByTestId('node-1')).toBeFocused();
  });

  test('early clicks and keys wait, and run in order', async ({ page }) => {
    const release = await openEarly(page, { viewport: 'phone' });
    await click(page, 'skip');
    await click(page, 'node-1');
    await page.keyboard.press('u');
    await says(status(page), 'boot: input waits');
    await isAt(page, 'invite');
    await axe(page);
    await release();
    const steps = () => page.evaluate(() => localStorage.getItem('quorumscope.run')?.match(/"put"|"kill"/g));
    await expect.poll(steps).toEqual(['"put"']);
    await expect(status(page)).toHaveCount(0);
  });

  test('the keyboard, a missed click and a resize need only the first part', async ({ page }) => {
    await openEarly(page);
    await page.locator('.first-headline').click();
    await page.getByTestId('node-0').focus();
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    await expect(page.getByTestId('first-onward')).toBeFocused();
    await page.setViewportSize({ width: 360, height: 600 });
    await page.keyboard.press('Space');
    await isAt(page, 'saved');
  });

  test('a link that is followed early opens later', async ({ page }) => {
    const release = await openEarly(page);
    await page.evaluate(() => location.assign('#example=two-carts'));
    await expect(status(page)).not.toBeEmpty();
    await release();
    await expect(page.getByTestId('put-0')).toBeVisible();
  });

  test('leaving early stores nothing, and the next visit starts over', async ({ page }) => {
    await openEarly(page);
    await click(page, 'node-1');
    // Simulate the page entering the back/forward cache.
    await page.evaluate(() => dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true })));
    await click(page, 'first-onward');
    await isAt(page, 'saved');
    expect(await page.evaluate(blockedCalls)).toEqual([]);
    await page.reload();
    await started(page);
    await isAt(page, 'invite');
    expect(await page.evaluate(() => localStorage.length + sessionStorage.length)).toBe(0);
  });
});

test('a second part that fails is reported and fetched again @split', async ({ page, pageErrors }) => {
  pageErrors.allow(failedLoad(/second-part-/));
  await page.route(SECOND_PART, (route) => route.abort());
  await open(page, { bare: true, early: true });
  await says(status(page), 'boot: the second part did not load');
  await click(page, 'skip');
  await page.unroute(SECOND_PART);
  await click(page, 'put-0');
});

test('a call that no rehearsal made loads the second part itself @split', async ({ page }) => {
  await openEarly(page);
  await page.getByTestId('first-minute').evaluate((story) => story.toggleAttribute('data-early'));
  await click(page, 'skip');
  await expect(page.getByTestId('put-0')).toBeVisible();
  expect(await page.evaluate(blockedCalls)).toHaveLength(1);
});

test('a panic before the second part shows the banner and a run @split', async ({ page, pageErrors }) => {
  pageErrors.allow(CRASH);
  await openEarly(page);
  await refuseToDraw(page);
  await click(page, 'node-1');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('crash').getByRole('link').click()]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8')).version).toBe(1);
});
