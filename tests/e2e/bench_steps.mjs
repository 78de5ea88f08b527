// The part of `cargo xtask bench --page` that edits a step.

import { opened, row } from './bench_sequence.mjs';

const EDIT_BUDGET_MS = 100;
const LENGTH_RATIO_MAX = 15;
const SHORT = 20;
/** The longest story that can be edited. */
const LONG = 200;
const ROUNDS = 5;

/**
 * Changes the first put's value, and returns the milliseconds until a frame shows that the next get read it.
 * @param {import('@playwright/test').Browser} browser
 * @param {number} requests
 * @returns {Promise<number>}
 */
async function timeEdit(browser, requests) {
  const page = await opened(browser, 'ring', requests, 0);
  await page.locator('.step-row').first().click();
  const time = await page.getByTestId('step-value').evaluate(async (field) => {
    const begin = performance.now();
    field.value = 'edited';
    field.dispatchEvent(new Event('change', { bubbles: true }));
    do {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      if (performance.now() - begin > 30_000) throw new Error('the edited step showed no result');
    } while (!document.querySelector('.step:nth-child(2) [data-testid=step-result]').textContent.includes('edited'));
    return performance.now() - begin;
  });
  const rows = await page.getByTestId('step').count();
  await page.close();
  if (rows !== requests) throw new Error(`the edited story has ${rows} steps, not ${requests}`);
  return time;
}

/**
 * Times an edit in a short story, and compares a long story with it. The two take turns.
 * @param {import('@playwright/test').Browser} browser
 */
export async function measureEdits(browser) {
  const [times, ratios] = [[], []];
  for (let round = 0; round < ROUNDS; round += 1) {
    const short = await timeEdit(browser, SHORT);
    times.push(short);
    ratios.push((await timeEdit(browser, LONG)) / short);
  }
  return [
    row(`an edited step's result in a run of ${SHORT} requests, ms`, times, EDIT_BUDGET_MS),
    row(`an edit in ${LONG} steps over one in ${SHORT}`, ratios, LENGTH_RATIO_MAX, 'ratio'),
  ];
}
