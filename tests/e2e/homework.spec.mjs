// Homework, from the lesson list to the CSV.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { programPath } from './browser.mjs';
import { expect, test } from './fixtures.mjs';
import { open, reload } from './helpers.mjs';

/** Presses a button, and saves the file that it offers. */
async function saved(page, button, path) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId(button).click()]);
  await download.saveAs(path);
  return path;
}

/** Answers the open question about quorums from its text, or gives a number that's too large. */
async function answer(page, isRight) {
  const say = (await page.getByTestId('lesson-say').textContent()).replaceAll('\u00a0', ' ');
  const asks = await page.getByTestId('lesson-asks').textContent();
  const [n, r, w] = ['N', 'R', 'W'].map((name) => Number(say.match(`${name} = (\\d+)`)?.[1]));
  const answers = [[/smallest\sR/, n - w + 1], [/smallest\sW/, n - r + 1], [/reads and writes/, n - Math.max(r, w)], [/reads/, n - r], [/./, n - w]];
  await page.getByTestId('answer-number').fill(String(isRight ? answers.find(([words]) => words.test(asks))[1] : 99));
  await page.getByTestId('lesson-onward').click();
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-part', 'reveals');
}

test('a teacher sets homework, two students do it, and page and program write the same CSV', async ({ page }, info) => {
  await open(page, { fragment: 'lessons' });
  await page.getByTestId('to-teach').click();
  await page.getByTestId('to-homework').click();
  await page.getByTestId('set-title').fill('Week 3');
  await page.getByTestId('set-write-all').check();
  await page.getByTestId('set-count-quorum').fill('2');
  const link = await page.getByTestId('homework-link').inputValue();

  const files = [];
  const tasks = page.getByTestId('task');
  await page.goto(link);
  for (const [student, isRight] of [['Zoë', true], ['=Bo', false]]) {
    await page.getByTestId('student-name').fill(student);
    await page.keyboard.press('Enter');
    await tasks.nth(1).getByRole('button').click();
    await answer(page, true);
    await reload(page);
    await expect(tasks.nth(1).locator('[data-done]')).toHaveAttribute('data-done', '1');
    await tasks.nth(1).getByRole('button').click();
    await answer(page, isRight);
    await page.getByTestId('lesson-onward').click();
    if (isRight) {
      await tasks.first().getByRole('button').click();
      await page.getByTestId('answer').filter({ hasText: /^[^/|]*milk, eggs$/ }).first().click();
      await page.getByTestId('lesson-onward').click();
      await page.getByTestId('to-checklist').click();
      await expect(tasks.first().locator('[data-done]')).toHaveAttribute('data-done', '1');
    }
    files.push(await saved(page, 'hand-in', info.outputPath(`${files.length}.txt`)));
    await page.getByTestId('change-student').click();
  }

  await page.goto(link.replace(/#.*/, '#marks'));
  await page.getByTestId('marks-files').setInputFiles(files);
  await expect(page.getByTestId('marks-row')).toHaveCount(2);
  await expect(page.getByTestId('marks-summary'), 'all, marked, skipped and unread').toHaveText(/^2\D+2\D+0\D+0\D+$/);
  const csv = readFileSync(await saved(page, 'marks-save', info.outputPath('marks.csv')));
  expect(csv.toString().split('\r\n')).toEqual([
    '\ufeffstudent,file,write-all,practice-quorum,total,out_of,note',
    'Zoë,0.txt,1,2,3,7,',
    '"\'=Bo",1.txt,0,1,1,7,',
    '',
  ]);
  expect(execFileSync(programPath(), ['marks', ...files, '--assignment', link])).toEqual(csv);

  await page.getByTestId('marks-row').first().getByRole('button').click();
  await expect(page.locator('[data-testid=review-row].is-right')).toHaveCount(3);
});
