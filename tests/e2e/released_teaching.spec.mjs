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

/** Asserts that the lecture's form has these texts. A run's question is now a stop of its story, and its note a line. */
async function formHolds(page, fields) {
  const shown = (ids) => page.locator(ids.map((id) => `[data-testid=${id}]`).join()).evaluateAll((all) => all.map((it) => it.value ?? it.textContent));
  const questions = () => page.locator('[data-testid=part-question], [data-testid=part-stop]').evaluateAll((all) => all.map((it) => (it.matches('li') ? it.textContent : it.value)));
  await expect.poll(() => shown(['lecture-title'])).toEqual(fields['lecture-title']);
  expect(await shown(['part-title'])).toEqual(fields['part-title']);
  expect(await questions()).toEqual(fields['part-question']);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('save-lecture').click()]);
  const saved = JSON.parse(readFileSync(await download.path(), 'utf8'));
  const noteOf = ({ note, plays }) => note ?? plays.run?.lines.find(({ label }) => label === 'note')?.text ?? '';
  expect(saved.lecture.map(noteOf)).toEqual(fields['part-note']);
  return saved;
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
    const saved = await formHolds(page, drafts.find(({ kind }) => kind === 'lecture').fields);
    expect(saved.lecture).toMatchObject(LECTURE.lecture.map((part) => (part.plays.run ? { plays: part.plays, title: part.title } : part)));
  });
}

for (const file of ['drafts.json', '../../0.8.0/teaching/drafts.json']) {
  const { stored, drafts: all } = JSON.parse(read(file));
  for (const { id, kind, fields } of all) {
    test(`a stored ${kind} draft is listed, and opens with every text: ${file}`, async ({ page }) => {
      await page.addInitScript((text) => (localStorage['quorumscope.drafts'] ??= text), stored);
      await open(page, { fragment: 'teach' });
      await expect(page.getByTestId('draft')).toHaveCount(all.length);
      if (kind === 'lesson') {
        const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('save-lesson').click()]);
        const saved = readFileSync(await download.path(), 'utf8');
        for (const name of ['title', 'about', 'say', 'because', 'after', 'note']) {
          for (const text of fields[`recording-${name}`]) expect(saved).toContain(text);
        }
        return;
      }
      await page.evaluate((fragment) => window.location.assign(fragment), `#draft=${id}`);
      await formHolds(page, fields);
    });
  }
}
