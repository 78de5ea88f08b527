// Students who share a browser or work from a local file, and the marking page's place in the browser's history.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { pageAddress, singleFile } from './browser.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, reload } from './helpers.mjs';
import { press } from './runs.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const fragment = `assignment=${deflateRawSync(JSON.stringify({ title: 'Week 3', practice: { quorum: 3 } })).toString('base64url')}`;

/**
 * @param {Page} page
 * @param {string} name
 */
async function giveName(page, name) {
  await page.getByTestId('student-name').fill(name);
  await page.getByTestId('student-name').press('Enter');
}

/**
 * Answers the next question as `name`, and returns to the checklist.
 * @param {Page} page
 * @param {string} name
 * @param {number} number
 */
async function answer(page, name, number) {
  await page.getByTestId('task').getByRole('button').click();
  await expect(page.getByTestId('task-student')).toHaveText(name);
  await page.getByTestId('answer-number').fill(String(number));
  await page.getByTestId('lesson-onward').click();
  await page.goBack();
  await expect(page.getByTestId('student')).toHaveText(name);
}

/**
 * Saves the hand-in, and returns its file's path and text, and the student's name and answers.
 * @param {Page} page
 */
async function handIn(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('hand-in').click()]);
  const path = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(path);
  const text = readFileSync(path, 'utf8');
  const { work } = JSON.parse(inflateRawSync(Buffer.from(text.split('#handin=')[1].trim(), 'base64url')).toString());
  return { path, text, holds: [work.student, ...Object.values(work.practice.quorum ?? {}).map((said) => said.number)] };
}

test('two students share a profile one after the other, and each hands in only their own answers', async ({ page, context }) => {
  await open(page, { fragment });
  await giveName(page, 'Eve');
  await answer(page, 'Eve', 11);
  // Fay follows the same link in Eve's tab.
  await page.goto(page.url());
  await expect(page.getByTestId('last-student')).toContainText('Eve');
  await expect(page.getByTestId('task')).toHaveCount(0);
  await axe(page);
  await giveName(page, 'Fay');
  await answer(page, 'Fay', 21);
  await page.close();

  const next = await context.newPage();
  await open(next, { fragment });
  await next.getByTestId('last-student').click();
  await answer(next, 'Fay', 22);
  expect((await handIn(next)).holds).toEqual(['Fay', 21, 22]);
  await next.goto('about:blank');
  await next.goto(`${pageAddress()}#${fragment}`);
  await giveName(next, 'Eve');
  await answer(next, 'Eve', 12);
  expect((await handIn(next)).holds).toEqual(['Eve', 11, 12]);
});

test('two students share a profile in two tabs, and each hands in only their own answers', async ({ page, context }) => {
  const other = await context.newPage();
  await open(page, { fragment });
  await giveName(page, 'Eve');
  await answer(page, 'Eve', 11);
  await open(other, { fragment });
  await giveName(other, 'Fay');
  await answer(other, 'Fay', 21);
  await reload(page);
  await answer(page, 'Eve', 12);
  await reload(other);
  await answer(other, 'Fay', 22);
  expect((await handIn(page)).holds).toEqual(['Eve', 11, 12]);
  expect((await handIn(other)).holds).toEqual(['Fay', 21, 22]);
});

test("a lesson's answers survive a reload, and reach another tab only if its learner claims them", async ({ page, context }) => {
  await open(page, { fragment: 'lesson=any-node&step=3' });
  await page.getByTestId('answer-number').fill('17');
  await expect(async () => {
    await page.getByTestId('lesson-onward').click();
    await expect(page.locator('.told.is-over')).toHaveCount(1, { timeout: 1000 });
  }).toPass();
  await reload(page);
  await expect(page.getByTestId('answer-number')).toHaveValue('17');
  const other = await context.newPage();
  await open(other, { fragment: 'lesson=any-node&step=3' });
  await expect(other.getByTestId('answer-number')).toHaveValue('');
  await axe(other);
  await other.getByTestId('earlier-attempt').click();
  await expect(other.getByTestId('answer-number')).toHaveValue('17');
});

test('a double click neither passes the warning nor skips the worked answer', async ({ page }) => {
  await open(page, { fragment });
  await giveName(page, 'Eve');
  await page.getByTestId('task').getByRole('button').click();
  await page.getByTestId('lesson-onward').dblclick();
  await expect(page.getByTestId('lesson-nudge')).toBeVisible();
  await page.getByTestId('answer-number').fill('11');
  await page.getByTestId('lesson-onward').dblclick();
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-part', 'reveals');
  await page.getByTestId('to-checklist').click();
  expect((await handIn(page)).holds).toEqual(['Eve', 11]);
});

test('the page asks for persistent storage once there is homework or a draft', async ({ page }) => {
  await page.addInitScript(() => {
    navigator.storage.persist = async () => document.documentElement.toggleAttribute('data-asked', true);
  });
  const asked = page.locator('html[data-asked]');
  await open(page, { fragment });
  await expect(page.getByTestId('student-name')).toBeVisible();
  await expect(asked).toHaveCount(0);
  await giveName(page, 'Eve');
  await expect(asked).toHaveCount(1);
  await page.goto(`${pageAddress()}#teach`);
  await reload(page);
  await expect(asked).toHaveCount(0);
  await page.getByTestId('new-lecture').click();
  await expect(asked).toHaveCount(1);
});

test('a local file gives no path away, and its hand-in is continued and marked elsewhere', async ({ page, browser }) => {
  await page.addInitScript(() => {
    navigator.clipboard.writeText = async (text) => document.documentElement.setAttribute('data-copied', text);
  });
  const address = pathToFileURL(singleFile()).href;
  await open(page, { address });
  await press(page, 'share');
  await expect(page.locator('html')).toHaveAttribute('data-copied', /^#\w+=/);
  await page.goto(`${address}#${fragment}`);
  await giveName(page, 'Eve');
  await answer(page, 'Eve', 11);
  await expect(page.getByTestId('homework-link')).toHaveValue(/^#handin=/);
  await expect(page.getByTestId('link-advice')).toBeVisible();
  const { path, text } = await handIn(page);
  expect(text).not.toContain('/');

  const home = await browser.newPage();
  await open(home);
  await home.getByTestId('open-field').setInputFiles(path);
  await home.getByTestId('receipt-continue').click();
  await answer(home, 'Eve', 12);
  expect((await handIn(home)).holds).toEqual(['Eve', 11, 12]);
  await home.close();
});

test("the marking page survives a reload, and Back leads from a student's work to the table", async ({ page }) => {
  await open(page, { fragment });
  await giveName(page, 'Eve');
  await answer(page, 'Eve', 11);
  const { path } = await handIn(page);
  await page.goto(`${pageAddress()}#marks`);
  await page.getByTestId('marks-files').setInputFiles(path);
  const row = page.getByTestId('marks-row');
  const marks = await row.innerText();
  await reload(page);
  await row.getByRole('button').click();
  await reload(page);
  await expect(page.getByTestId('review-row')).toHaveCount(3);
  await page.goBack();
  await expect(row).toHaveText(marks, { useInnerText: true });
  await page.getByRole('button', { name: 'Remove all' }).click();
  await reload(page);
  await expect(page.getByTestId('drop-zone')).toBeVisible();
  await expect(row).toHaveCount(0);
});

test("only a reload brings the marks back, even if the browser restores the tab's storage", async ({ page }) => {
  await open(page, { fragment });
  await giveName(page, 'Eve');
  const { path } = await handIn(page);
  await page.goto(`${pageAddress()}#marks`);
  await page.getByTestId('marks-files').setInputFiles(path);
  await expect(page.getByTestId('marks-row')).toHaveCount(1);
  await page.goto('about:blank');
  await page.goto(`${pageAddress()}#marks`);
  await expect(page.getByTestId('drop-zone')).toBeVisible();
  expect(await page.evaluate(() => sessionStorage.getItem('quorumscope.marking'))).toBeNull();
  await expect(page.getByTestId('marks-row')).toHaveCount(0);
});
