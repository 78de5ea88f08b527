// The page warns a student before a frame, a form or full storage can lose their work.

import { createHash } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';
import { pageAddress } from './browser.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';

/** @param {string} title */
function assignment(title) {
  const json = JSON.stringify({ title, practice: { quorum: 2 } });
  return `assignment=${deflateRawSync(json).toString('base64url')}`;
}

test('homework in a frame asks for its own tab, and takes its answers along', async ({ page, context }) => {
  const source = `${pageAddress()}#${assignment('Week 3')}`;
  const body = `<!doctype html><title>Course</title><iframe src="${source}" width="1200" height="700"></iframe>`;
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('course.html');
  const frame = page.frameLocator('iframe');
  const [tab] = await Promise.all([context.waitForEvent('page'), frame.getByTestId('own-tab').click()]);
  await expect(tab.getByRole('heading', { name: 'Week 3' })).toBeVisible();
  await expect(tab.getByTestId('own-tab')).toHaveCount(0);
  await tab.close();

  await frame.getByTestId('student-name').fill('Ada');
  await frame.getByTestId('student-name').press('Enter');
  await frame.getByTestId('task').getByRole('button').click();
  await frame.getByTestId('answer-number').fill('2');
  await frame.getByTestId('lesson-onward').click();
  await frame.getByTestId('to-checklist').click();
  const handIn = await frame.getByTestId('homework-link').inputValue();
  await expect(frame.getByTestId('own-tab')).toHaveAttribute('href', handIn);
});

for (const isLong of [false, true]) {
  test(`a hand-in recommends ${isLong ? 'the file if its link is long' : 'a short link too'}`, async ({ page }) => {
    // A hash doesn't compress.
    const title = createHash('shake256', { outputLength: isLong ? 1600 : 8 }).update('title').digest('base64');
    await open(page, { fragment: assignment(title) });
    await page.getByTestId('student-name').fill('Ada');
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('hand-in-advice')).toHaveAttribute('data-long', String(isLong));
  });
}

test('a lesson warns when it cannot store an answer', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await open(page, { fragment: 'lesson=write-all', plays: true });
  await expect(page.locator('.notice-text')).toHaveCount(0);
  await page.getByTestId('answer').first().click();
  await expect(async () => {
    await page.getByTestId('lesson-onward').click();
    await expect(page.locator('.notice-text')).toContainText('answers', { timeout: 1000 });
  }).toPass();
});
