// Walks through the open lesson with a clicker.

import { nextFrame } from './helpers.mjs';

/** Enough presses to finish any lesson. */
const PRESSES_MAX = 80;

/**
 * Stops before and after each step has played.
 * @param {import('@playwright/test').Page} page
 * @returns {AsyncGenerator<{step?: string, part?: string}>}
 */
export async function* lessonMoments(page) {
  let before = '';
  for (let press = 0; press < PRESSES_MAX; press += 1) {
    await nextFrame(page);
    const { step, part, does } = await page.getByTestId('lesson').evaluate(({ dataset }) => ({
      step: dataset.step,
      part: dataset.part,
      does: document.getElementById('lesson-onward')?.dataset.does,
    }));
    if (part === 'ends') return;
    const moment = [step, part, does === 'next'].join();
    if (does !== 'skip-ahead' && moment !== before) yield { step, part };
    before = moment;
    await page.keyboard.press('PageDown');
  }
  throw new Error('The lesson never ended');
}
