// A typed story keeps its words, its comments and its unreadable lines through edits, reloads and a lecture's part.

import { expect, test } from './fixtures.mjs';
import { open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { choose, finish, press } from './runs.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const PLAYED = `Title: Week 3 demo
3 nodes, W = 2, R = 1, strict
# first the good write
Alice writes 1 via A.
C goes down   # ask the class`;
const WAITING = ['Alice putts 2 via A', 'C comes back', 'Bob reads via C'];
const MISTYPED = [PLAYED, ...WAITING].join('\n');

const rows = (page) => page.getByTestId('step-words');
const waiting = (page) => page.getByTestId('waiting-line').locator('.step-words');

/**
 * Replaces the story's text, and goes back to the list.
 * @param {Page} page
 * @param {string} text
 */
async function type(page, text) {
  await press(page, 'open-text');
  await page.getByTestId('story-text').fill(text);
  await press(page, 'close-text');
}

/**
 * Returns the story's text, and goes back to the list.
 * @param {Page} page
 */
async function textOf(page) {
  await press(page, 'open-text');
  const text = await page.getByTestId('story-text').inputValue();
  await press(page, 'close-text');
  return text.trimEnd();
}

/**
 * Presses Bob's Get, and plays each get to its end.
 * @param {Page} page
 * @param {number} times
 */
async function get(page, times) {
  for (let done = 0; done < times; done += 1) {
    await press(page, 'get-1');
    await finish(page);
  }
}

test.beforeEach(async ({ page }) => {
  await open(page, { calm: true });
});

test.describe('a story with a typo', () => {
  test.beforeEach(async ({ page }) => {
    await type(page, MISTYPED);
    await expect(rows(page)).toHaveCount(2);
  });

  test('keeps the steps added after it through two reloads', async ({ page }) => {
    await get(page, 4);
    await expect(rows(page)).toHaveCount(6);
    const [steps, results] = await Promise.all([rows(page), page.getByTestId('step-result')].map((all) => all.allTextContents()));
    const text = await textOf(page);
    for (let reloads = 0; reloads < 2; reloads += 1) {
      await reload(page);
      await expect(rows(page)).toHaveText(steps);
      await expect(page.getByTestId('step-result')).toHaveText(results);
      await expect(waiting(page)).toHaveText(WAITING);
    }
    expect(await textOf(page)).toBe(text);
  });

  test('changes only one line when a row changes', async ({ page }) => {
    await page.locator('.step-row').first().click();
    await choose(page, 'step-via', { label: 'B' });
    await expect(rows(page).first()).toContainText('via B');
    await expect(waiting(page)).toHaveText(WAITING);
    const expected = MISTYPED.split('\n').with(3, expect.stringContaining('via B'));
    expect((await textOf(page)).split('\n')).toEqual(expected);
  });

  test('gets pressed steps above its bad line', async ({ page }) => {
    await get(page, 2);
    await expect(waiting(page)).toHaveText(WAITING);
    const added = expect.stringContaining('Bob');
    expect((await textOf(page)).split('\n')).toEqual([...PLAYED.split('\n'), added, added, ...WAITING]);
  });

  test('keeps its steps and comments when a new R applies from the start', async ({ page }) => {
    await page.getByTestId('stepper-R').getByRole('button').last().click();
    await press(page, 'from-the-start');
    await reveal(page, 'steps');
    await expect(rows(page)).toHaveCount(2);
    await expect(waiting(page)).toHaveText(WAITING);
    const [title, setup, ...rest] = (await textOf(page)).split('\n');
    const typed = MISTYPED.split('\n');
    expect(title).toBe(typed[0]);
    expect(setup).toContain('R = 2');
    expect(rest.slice(-6)).toEqual(typed.slice(2));
  });

  test('is whole in a shared link', async ({ page, browser }) => {
    await press(page, 'share');
    await expect(page).toHaveURL(/\b(run|z)=/);
    const other = await browser.newPage();
    await open(other, { calm: true, fragment: new URL(page.url()).hash.slice(1) });
    await expect(waiting(other)).toHaveText(WAITING);
    expect(await textOf(other)).toBe(MISTYPED);
    await other.close();
  });

  test('stays as typed after it is corrected and reloaded', async ({ page }) => {
    const corrected = MISTYPED.replace('putts', 'puts');
    await type(page, corrected);
    await reload(page);
    await expect(rows(page)).toHaveCount(5);
    await expect(waiting(page)).toHaveCount(0);
    expect(await textOf(page)).toBe(corrected);
  });
});

test("a lecture's part keeps the steps below a typo, and the page names the bad line", async ({ page }) => {
  const steps = ['Alice puts 1', 'Alice puts 2', 'Kill C', 'Alice puts 3', 'Restart C', 'Bob gets'];
  const story = ['3 nodes', ...steps].join('\n');
  const mistyped = story.replace('puts 2', 'putts 2');
  await type(page, story);
  await press(page, 'share');
  await press(page, 'add-to-lecture');
  await press(page, 'part-steps');
  await expect(rows(page)).toHaveCount(6);
  await type(page, mistyped);
  await expect(waiting(page)).toHaveText(mistyped.split('\n').slice(2));
  await expect(page.getByTestId('waiting-line').first().locator('.step-remark')).toBeVisible();
  await press(page, 'save-to-part');
  await expect(page.locator('.notice.is-warning')).toContainText('Alice putts 2');

  await reload(page);
  await press(page, 'part-steps');
  await expect(waiting(page)).toHaveCount(5);
  expect(await textOf(page)).toBe(mistyped);
  await type(page, story);
  await expect(rows(page)).toHaveCount(6);
});
