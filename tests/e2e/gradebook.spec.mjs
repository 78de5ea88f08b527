// The gradebook changes scale or loses an old mark only when the teacher says so.

import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';

const HAND_INS = ['mixed', 'right'].map((name) => new URL(`../released/0.4.0/homework/hand-ins/${name}.txt`, import.meta.url));

/** @type {(bo: string, zoe: string) => string} */
const sheet = (bo, zoe) => `Name,Lab (72 points),Quiz (72 points)\nBo Li,${bo},\nZoë Ünal,${zoe},\n`;

/** @type {(name: string, text: string) => { name: string, mimeType: string, buffer: Buffer }} */
const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

test('another maximum waits for a choice, and an old mark stays until a press', async ({ page }) => {
  const saved = async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('gradebook-save').click()]);
    return readFileSync(await download.path(), 'utf8');
  };
  await open(page, { fragment: 'marks' });
  await page.getByTestId('drop-zone').locator('input[type=file]').first().setInputFiles(HAND_INS.map((url, at) => file(`${at}.txt`, readFileSync(url, 'utf8'))));
  await page.getByTestId('gradebook').locator('input[type=file]').setInputFiles(file('class.csv', sheet('50', '')));
  await page.getByTestId('gradebook-column').selectOption('Lab (72 points)');
  await expect(page.getByTestId('gradebook-scale')).toBeVisible();
  await expect(page.getByTestId('gradebook-save')).toHaveCount(0);
  await axe(page);

  await page.getByTestId('gradebook-unscaled').click();
  expect(await saved()).toBe(sheet('50', '36'));
  await page.getByTestId('gradebook-scale').click();
  await expect(page.getByTestId('gradebook-different')).toContainText(/Bo Li.*50.*42/);
  expect(await saved()).toBe(sheet('50', '72'));
  await page.getByTestId('gradebook-replace').click();
  expect(await saved()).toBe(sheet('42', '72'));
  await axe(page);

  await page.getByTestId('gradebook-column').selectOption('Quiz (72 points)');
  await expect(page.getByTestId('gradebook-save'), 'the choices were for the other column').toHaveCount(0);
});

test("a teacher's own problems fill no gradebook until the assignment's link is given", async ({ page }) => {
  const read = (/** @type {string} */ name) => readFileSync(new URL(`../released/0.9.0/homework/${name}`, import.meta.url), 'utf8');
  await open(page, { fragment: 'marks' });
  const assignment = { lessons: [{ key: 'quorum' }, { key: '0a', own: 'Mine', is_story: true }] };
  const partial = deflateRawSync(JSON.stringify({ assignment, work: { student: 'Zoë' } })).toString('base64url');
  await page.getByTestId('marks-files').setInputFiles(file('a.txt', `#handin=${partial}`));
  await page.getByTestId('gradebook').locator('input[type=file]').setInputFiles(file('class.csv', 'Name,Lab\nZoë,\n'));
  await page.getByTestId('gradebook-column').selectOption('Lab');
  await expect(page.getByTestId('marks-partial')).toBeVisible();
  await expect(page.getByTestId('gradebook-refusal')).toBeVisible();
  await expect(page.getByTestId('gradebook-save')).toHaveCount(0);

  await page.getByTestId('marks-files').setInputFiles(file('zoe.txt', read('hand-ins/zoe.txt')));
  await page.getByTestId('marks-assignment').fill(read('assignment.txt').trim());
  await page.getByTestId('marks-assignment').press('Enter');
  await expect(page.getByTestId('gradebook-save')).toBeVisible();
  await expect(page.getByTestId('marks-partial')).toBeHidden();
});
