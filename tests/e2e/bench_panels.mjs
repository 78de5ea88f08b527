// The part of `cargo xtask bench --page` that pastes a story, edits it, and opens each panel and view.

import { readFileSync } from 'node:fs';
import { row } from './bench_sequence.mjs';
import { pageAddress, VIEWPORTS } from './browser.mjs';
import { reveal } from './places.mjs';

const BUDGET_MS = 100;
const ROUNDS = 3;
const stored = (name) => readFileSync(new URL(`../../benches/stories/${name}.txt`, import.meta.url), 'utf8');
const STORIES = {
  '20 steps': stored('small'),
  '200 steps on 64 nodes': stored('large'),
  'an hour in rain': 'Cassandra\nNetwork: rain\nInes puts 1\nWait 1 h\nInes gets',
  '11 days on 64 nodes': 'Cassandra, 64 nodes\nInes puts 1\nWait 11 days\nInes gets',
};
/** The buttons to time, in an order in which each can be reached. */
const BUTTONS = ['open-rules', 'open-network', 'open-risks', 'view-ring', 'view-quorum', 'view-versions', 'view-sequence', 'unfold-log', 'unfold-timeline'];

/**
 * Acts on a control, and returns the milliseconds until a frame in which nothing is busy.
 * @param {import('@playwright/test').Locator} control
 * @param {string} [text] What to enter. Without it, the control is pressed.
 * @returns {Promise<number>}
 */
function timeAction(control, text) {
  return control.evaluate(async (element, value) => {
    const begin = performance.now();
    if (value === undefined) {
      element.click();
    } else {
      element.focus();
      element.value = value;
      element.dispatchEvent(new InputEvent('input', { bubbles: true }));
      element.dispatchEvent(new Event('change', { bubbles: true }));
      element.blur();
    }
    do {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      if (performance.now() - begin > 60_000) throw new Error('the page stayed busy');
    } while (document.querySelector('[aria-busy=true]'));
    return performance.now() - begin;
  }, text);
}

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {string} story
 * @returns {Promise<Record<string, number>>} the milliseconds of each action
 */
async function timeAll(browser, story) {
  const page = await browser.newPage({ viewport: VIEWPORTS.desk, reducedMotion: 'reduce' });
  await page.goto(`${pageAddress()}#workbench`);
  await page.waitForLoadState('networkidle');
  const times = {};
  await page.getByTestId('open-text').click();
  times.paste = await timeAction(page.getByTestId('story-text'), story);
  times['edit of the text'] = await timeAction(page.getByTestId('story-text'), story.replace('Ines puts', 'Omar puts'));
  times.list = await timeAction(page.getByTestId('close-text'));
  times.row = await timeAction(page.locator('.step-row', { hasText: 'puts' }).first());
  times['edit of a row'] = await timeAction(page.getByTestId('step-value'), 'edited');
  times['jump to the end'] = await timeAction(page.getByTestId('to-end'));
  for (const name of BUTTONS) times[name] = await timeAction(await reveal(page, name));
  times.link = await page.evaluate(async (text) => {
    const begin = performance.now();
    location.hash = `story=${encodeURIComponent(text)}`;
    await new Promise((resolve) => addEventListener('hashchange', () => requestAnimationFrame(() => setTimeout(resolve))));
    return performance.now() - begin;
  }, story);
  await page.close();
  return times;
}

/** @param {import('@playwright/test').Browser} browser */
export async function measurePanels(browser) {
  const rows = [];
  for (const [name, story] of Object.entries(STORIES)) {
    const rounds = [];
    for (let round = 0; round < ROUNDS; round += 1) rounds.push(await timeAll(browser, story));
    for (const action of Object.keys(rounds[0])) rows.push(row(`${name}: ${action}, ms`, rounds.map((it) => it[action]), BUDGET_MS));
  }
  return rows;
}
