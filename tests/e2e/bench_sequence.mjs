// The Sequence view's part of `cargo xtask bench --page`.

import { pageAddress, VIEWPORTS } from './browser.mjs';
import { framesOf, percentile } from './frames.mjs';

const RING_RATIO_MAX = 1.25;
const LENGTH_RATIO_MAX = 2;
const CHANGE_BUDGET_MS = 100;
const ROUNDS = 3;
const CHANGES = 5;
const WATCHED_MS = 3_500;
const FRAMES_LEAST = 30;
// A request takes four hops, so one follows another without a pause.
const HOP_MS = 5;
const REQUEST_MS = 4 * HOP_MS + 1;
const REQUESTS_AHEAD = 40;

/** Opens a run of puts and gets of one key, paused after `done` requests. */
export async function opened(browser, view, done, ahead) {
  const request = (_, place) => ({
    at: `${place * REQUEST_MS}ms`,
    ...(place % 2 ? { get: { client: 'Bob', via: 'B' } } : { put: { client: 'Alice', via: 'A', value: `v${place}` } }),
  });
  const run = {
    version: 1,
    cluster: { nodes: 3 },
    network: { latency: { fixed: `${HOP_MS}ms` } },
    clients: ['Alice', 'Bob'],
    script: [...Array.from({ length: done + ahead }, request), { advance: `${REQUEST_MS}ms` }],
  };
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  await page.goto(`${pageAddress()}#view=${view}&at=${done * REQUEST_MS * 1_000}&run=${encodeURIComponent(JSON.stringify(run))}`);
  await page.locator(`[data-testid=stage][data-view=${view}]`).waitFor();
  return page;
}

/** Plays for a while, and returns a frame's mean script time. A median would skip the frames with an event. */
async function meanFrame(browser, page) {
  await page.getByTestId('play').click();
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await page.waitForTimeout(WATCHED_MS);
  const frames = framesOf(JSON.parse(await browser.stopTracing()).traceEvents);
  if (frames.length < FRAMES_LEAST) throw new Error(`only ${frames.length} frames were drawn in ${WATCHED_MS} ms`);
  if (await page.getByTestId('to-end').isDisabled()) throw new Error('the run ended during the measurement');
  await page.getByTestId('play').click();
  return frames.reduce((sum, time) => sum + time) / frames.length;
}

export function row(what, values, budget, by = 'median') {
  const median = percentile(values, 50);
  return { what, median, worst: Math.max(...values), judged: median, by, budget };
}

/** Compares a frame with the Ring view's, and with one late in a long run. The three take turns. */
export async function measureSequenceFrames(browser) {
  const cases = [];
  for (const [view, done] of [['ring', 10], ['sequence', 10], ['sequence', 1_000]]) {
    cases.push({ page: await opened(browser, view, done, REQUESTS_AHEAD), times: [] });
  }
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { page, times } of cases) times.push(await meanFrame(browser, page));
  }
  for (const { page } of cases) await page.close();
  const [ring, early, late] = cases.map(({ times }) => times);
  const ms = (times) => percentile(times, 50).toFixed(2);
  const ratio = (what, times, base, budget) =>
    row(`${what} (${ms(times)} and ${ms(base)} ms of script)`, times.map((time, round) => time / base[round]), budget, 'ratio');
  return [
    ratio('a Sequence frame over a Ring frame', early, ring, RING_RATIO_MAX),
    ratio('a Sequence frame after 1,000 requests over one after 10', late, early, LENGTH_RATIO_MAX),
  ];
}

/** Times Drop it from the click to the frame that compares the results. Each round drops another message. */
export async function measureChange(browser) {
  const times = [];
  for (let round = 0; round < CHANGES; round += 1) {
    const page = await opened(browser, 'sequence', 20, 0);
    const chooser = page.getByTestId('change-chooser');
    for (let back = 0; back < 2 + round; back += 1) await chooser.press('ArrowUp');
    await chooser.press('Enter');
    times.push(await page.getByTestId('change-drop').evaluate(async (button) => {
      const begin = performance.now();
      button.click();
      do {
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        if (performance.now() - begin > 10_000) throw new Error('the changed message showed no result');
      } while (!document.querySelector('[data-testid=caption][data-compares]'));
      return performance.now() - begin;
    }));
    await page.close();
  }
  return [row("a changed message's result in a run of 20 requests, ms", times, CHANGE_BUDGET_MS)];
}
