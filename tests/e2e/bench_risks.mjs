// The part of `cargo xtask bench --page` that opens "What can go wrong?".

import { row } from './bench_sequence.mjs';
import { pageAddress, VIEWPORTS } from './browser.mjs';

const CLUSTERS = [
  { n: 3, fragment: 'workbench', budget: 200 },
  { n: 9, fragment: 'nodes=12&n=9&r=5&w=5', budget: 2_000 },
];
/** A longer pause would be noticed. */
const PAUSE_BUDGET_MS = 100;
const ROUNDS = 5;

/**
 * Opens the panel. Returns the milliseconds until a frame shows all answers, and the longest time between two frames.
 * @param {import('@playwright/test').Browser} browser
 * @param {string} fragment
 * @returns {Promise<[number, number]>}
 */
async function timeAnswers(browser, fragment) {
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  await page.goto(`${pageAddress()}#${fragment}`);
  await page.waitForLoadState('networkidle');
  const times = await page.getByTestId('open-risks').evaluate(async (button) => {
    const begin = performance.now();
    let [last, pause] = [begin, 0];
    button.click();
    do {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      pause = Math.max(pause, performance.now() - last);
      last = performance.now();
      if (last - begin > 30_000) throw new Error('the answers never came');
    } while (!document.querySelector('[data-testid=risks][aria-busy=false]'));
    return [last - begin, pause];
  });
  const known = await page.locator('.risk:is([data-answer=yes], [data-answer=no])').count();
  await page.close();
  if (known !== 6) throw new Error(`${known} questions got an answer, not six`);
  return times;
}

/** @param {import('@playwright/test').Browser} browser */
export async function measureRisks(browser) {
  const rows = [];
  for (const { n, fragment, budget } of CLUSTERS) {
    const rounds = [];
    for (let round = 0; round < ROUNDS; round += 1) rounds.push(await timeAnswers(browser, fragment));
    rows.push(row(`all six answers at N = ${n}, ms`, rounds.map(([time]) => time), budget));
    rows.push(row(`the longest pause meanwhile at N = ${n}, ms`, rounds.map(([, pause]) => pause), PAUSE_BUDGET_MS));
  }
  return rows;
}
