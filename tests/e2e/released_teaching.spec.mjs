// Lectures and drafts from the releases keep every text.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';

const pathOf = (name) => fileURLToPath(new URL(`../released/0.4.0/lecture/${name}`, import.meta.url));
const read = (name) => readFileSync(pathOf(name), 'utf8').trim();

const LINK = read('link.txt');
const LECTURE = JSON.parse(read('lecture.json'));
const { drafts } = JSON.parse(read('drafts.json'));

/** Asserts that the form's fields have these values, which are listed by test ID. */
async function formHolds(page, fields) {
  for (const [id, values] of Object.entries(fields)) {
    await expect.poll(() => page.getByTestId(id).evaluateAll((all) => all.map((field) => field.value)), id).toEqual(values);
  }
}

test("each part of a lecture's link opens with its question", async ({ page }) => {
  for (const [at, { question }] of LECTURE.lecture.entries()) {
    await page.goto('about:blank');
    await open(page, { fragment: `${LINK.split('#')[1]}&part=${at + 1}`, viewport: 'hall', calm: true });
    await expect(page.locator('.caption-text, [data-testid=lesson-lead]').filter({ hasText: question })).toBeVisible();
    await expect(page.locator('.notice')).toHaveCount(0);
  }
});

for (const source of ['link', 'file']) {
  test(`a lecture's ${source} can be edited, and is saved again with every part and text`, async ({ page }) => {
    await open(page, { fragment: 'teach' });
    if (source === 'link') {
      await page.getByTestId('edit-link').fill(LINK);
      await page.keyboard.press('Enter');
    } else {
      await page.getByTestId('edit-file').setInputFiles(pathOf('lecture.json'));
    }
    await formHolds(page, drafts.find(({ kind }) => kind === 'lecture').fields);
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('save-lecture').click()]);
    expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject(LECTURE);
  });
}

for (const file of ['drafts.json', '../../0.8.0/teaching/drafts.json']) {
  const { stored, drafts: all } = JSON.parse(read(file));
  for (const { id, kind, fields } of all) {
    test(`a stored ${kind} draft is listed, and opens with every text: ${file}`, async ({ page }) => {
      await page.addInitScript((text) => (localStorage['quorumscope.drafts'] ??= text), stored);
      await open(page, { fragment: 'teach' });
      await expect(page.getByTestId('draft')).toHaveCount(all.length);
      await page.evaluate((fragment) => window.location.assign(fragment), `#draft=${id}`);
      await formHolds(page, fields);
    });
  }
}
