// Homework from the releases still opens.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { programPath } from './browser.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';

const pathOf = (name) => fileURLToPath(new URL(`../released/0.3.0/${name}`, import.meta.url));
const read = (name) => readFileSync(pathOf(name), 'utf8').trim();

/** Returns each hand-in's student and marks. It omits the maximum, because resumed work gains a lesson's new questions. */
function marksOf(files) {
  const [columns, ...rows] = execFileSync(programPath(), ['marks', ...files], { encoding: 'utf8' }).trim().split('\r\n').map((line) => line.split(','));
  return rows.map((cells) => [cells[0], ...cells.slice(2, columns.indexOf('out_of'))]);
}

test('stored homework resumes for both students, and earns the marks of their hand-ins', async ({ page }, info) => {
  await page.addInitScript((stored) => (localStorage['quorumscope.homework'] ??= stored), read('homework/stored.json'));
  await open(page, { fragment: read('homework/assignment.txt').split('#')[1] });
  const handIn = async (name) => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('hand-in').click()]);
    await download.saveAs(info.outputPath(name));
  };
  await page.getByTestId('last-student').click();
  await expect(page.getByTestId('student')).toHaveText('Bo Li');
  await handIn('mixed.txt');
  await page.getByTestId('change-student').click();
  await page.getByTestId('student-name').fill(' Zoë  Ünal');
  await page.keyboard.press('Enter');
  await handIn('right.txt');
  const names = ['mixed.txt', 'right.txt'];
  expect(marksOf(names.map((name) => info.outputPath(name)))).toEqual(marksOf(names.map((name) => pathOf(`homework/hand-ins/${name}`))));
});

const LINKS = ['links.json', '../0.4.0/links.json'].flatMap((name) => JSON.parse(read(name)));

for (const [at, { link, elements }] of LINKS.filter((row) => row.elements).entries()) {
  test(`link ${at + 1} opens its page: ${link.split('=')[0]}`, async ({ page }) => {
    await open(page, { fragment: link });
    // A hand-in opens as a receipt, one press from its marks.
    if (link.startsWith('handin=')) await page.getByTestId('receipt-mark').click();
    for (const [id, count] of Object.entries(elements)) await expect(page.getByTestId(id)).toHaveCount(count);
    await expect(page.locator('.notice')).toHaveCount(0);
  });
}
