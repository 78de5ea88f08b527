// Playback keeps the chosen speed, doesn't jump after a hidden tab returns, and steps with reduced motion.

import { hasInFlight, isPaused, outcomeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open, ownClock } from './helpers.mjs';
import { choose, press } from './runs.mjs';

const now = async (page) => Number.parseFloat(await page.getByTestId('now').innerText());

test('a put plays by itself until nothing is under way', async ({ page }) => {
  await open(page, { plays: true, panel: 'request' });
  await choose(page, 'speed', '6');
  await press(page, 'put-0');
  await outcomeIs(page, 'ok');
  await isPaused(page);
  await hasInFlight(page, 0);
});

test('a second on screen is ten milliseconds of the run', async ({ page }) => {
  await ownClock(page);
  await open(page);
  await press(page, 'put-0');
  await page.clock.runFor(1_500);
  const first = await now(page);
  await page.clock.runFor(1_000);
  expect((await now(page)) - first).toBeCloseTo(0.01, 3);
});

test('a tab in the background does not make the clock jump', async ({ page }) => {
  await ownClock(page);
  await open(page);
  await press(page, 'put-0');
  await page.clock.runFor(500);
  const before = await now(page);
  // Browsers draw no frames while a tab is hidden.
  await page.clock.fastForward(60_000);
  await page.clock.runFor(50);
  expect((await now(page)) - before).toBeLessThanOrEqual(0.003);
});

test('nothing asks for frames while nothing moves', async ({ page }) => {
  await page.addInitScript(() => {
    window.frames_asked = 0;
    const ask = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => {
      window.frames_asked += 1;
      return ask(callback);
    };
  });
  await open(page, { plays: true });
  // The page may request frames until its first render is complete.
  await expect(async () => {
    const before = await page.evaluate(() => window.frames_asked);
    await page.waitForTimeout(500);
    expect(await page.evaluate(() => window.frames_asked)).toBe(before);
  }).toPass();
});

test('without motion the run goes from event to event', async ({ page }) => {
  await ownClock(page);
  await open(page, { reducedMotion: 'reduce' });
  await page.evaluate(() => {
    window.places = new Set();
    new MutationObserver((changes) => {
      for (const { target } of changes) window.places.add(target.getAttribute('transform'));
    }).observe(document.querySelector('.stage-picture'), { attributes: true, subtree: true, attributeFilter: ['transform'] });
  });
  await press(page, 'put-0');
  const times = [];
  for (let beat = 0; beat < 6; beat += 1) {
    await page.clock.runFor(1_000);
    times.push(await now(page));
  }
  expect(times).toEqual([...times].sort((left, right) => left - right));
  const distinct = await page.evaluate(() => window.places.size);
  expect(distinct, 'messages stand still between events').toBeLessThan(40);
  await page.clock.runFor(20_000);
  await outcomeIs(page, 'ok');
  await isPaused(page);
});
