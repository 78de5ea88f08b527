// A teacher's own lecture, a what-if by clicker, and homework from two tabs to the gradebook.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { singleFile } from './browser.mjs';
import { clientIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, reload } from './helpers.mjs';
import { finish, press } from './runs.mjs';

const MARKUP = 'Is <b>milk</b> &amp; <img src=x> saved?';
const pack = (text) => deflateRawSync(text).toString('base64url');

async function click(page, times) {
  for (let done = 0; done < times; done += 1) await page.keyboard.press('PageDown');
}

/** Adds a question above the last request, with the first answer that the menu offers. */
async function ask(page, words) {
  await page.getByTestId('open-network').click();
  await page.getByTestId('action-ask-class').click();
  await page.getByTestId('ask-words').fill(words);
  await axe(page);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('line-result')).toHaveText('saved');
}

test('a lecture of two scenes and a run survives a reload, and a clicker plays its link', async ({ page, browser }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await ask(page, MARKUP);
  await press(page, 'share');
  await page.getByTestId('add-to-lecture').click();
  for (const name of ['write-all', 'quorum']) await page.getByTestId('add-scene').selectOption(name);
  await reload(page);
  await expect(page.getByTestId('part-stop')).toHaveText(MARKUP);
  await page.getByTestId('part-down').first().click();
  await page.getByTestId('part-question').last().fill('When?');
  await axe(page);
  const link = await page.getByTestId('homework-link').inputValue();

  for (const address of [undefined, pathToFileURL(singleFile()).href]) {
    const hall = await browser.newPage();
    await open(hall, { address, fragment: link.split('#')[1], viewport: 'hall', calm: true });
    for (const [question, outcome] of [[/\?$/, 'unavailable'], [MARKUP, 'ok'], ['When?', 'ok']]) {
      await expect(hall.locator('.caption-text')).toHaveText(question);
      await click(hall, 2);
      await clientIs(hall, 0, outcome);
      await click(hall, 1);
    }
    await expect(hall.getByTestId('scene')).toHaveAttribute('data-state', 'over');
    await expect(hall.getByTestId('next-scene')).toBeHidden();
    await hall.close();
  }

  await page.getByTestId('to-teach').click();
  await page.getByTestId('remove-draft').click();
  await axe(page);
  await page.getByTestId('edit-link').fill(link);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('part-stop')).toHaveText(MARKUP);
});

test("a part's steps are edited in the workbench, and saved back after a reload", async ({ page }) => {
  await open(page, { calm: true });
  await press(page, 'put-0');
  await finish(page);
  await ask(page, 'When?');
  await press(page, 'share');
  await page.getByTestId('add-to-lecture').click();
  await page.getByTestId('part-steps').click();
  await page.getByTestId('step').locator('.step-row').click();
  await page.getByTestId('step-value').fill('figs');
  await page.keyboard.press('Enter');
  // Share left a link in the address, which a reload would open. It goes once the run is stored.
  await expect(page).not.toHaveURL(/#./);
  await reload(page);
  await expect(page.getByTestId('edited-part')).toBeVisible();
  await axe(page);
  await page.getByTestId('save-to-part').click();
  await expect(page.getByTestId('part-stop')).toHaveText('When?');
  await page.getByTestId('part-steps').click();
  await expect(page.getByTestId('step-words')).toContainText('figs');
});

for (const [fault, code] of [['damaged', pack('{"version": 1, "lecture": []}').slice(0, 12)], ['too large', pack(' '.repeat(2_000_000))]]) {
  test(`a lecture's link that is ${fault} says so`, async ({ page }) => {
    await open(page, { fragment: `lecture=${code}` });
    await expect(page.locator('.notice')).toContainText(fault);
  });
}

test('the clicker plays a scene with R = 3, and goes back to the original', async ({ page }) => {
  await open(page, { fragment: 'example=stale-read&present=1', viewport: 'hall', calm: true });
  await click(page, 2);
  for (let r = 1; r < 3; r += 1) await page.getByTestId('stepper-R').getByRole('button').last().click();
  await expect(page.getByTestId('scene')).toHaveAttribute('data-state', 'waiting');
  await expect(page.locator('.caption-text')).toHaveText(/R\s=\s3\?$/);
  await click(page, 2);
  await clientIs(page, 1, 'ok');
  await axe(page);
  await page.keyboard.press('PageUp');
  await clientIs(page, 1, 'stale');
});

test("an older tab hands in the other's answer, and a dropped gradebook gets its mark", async ({ page, context }) => {
  const fragment = `assignment=${pack('{"lessons": [{"key": "write-all"}]}')}`;
  await open(page, { fragment });
  await page.getByTestId('student-name').fill('Ann Lee');
  await page.keyboard.press('Enter');
  const other = await context.newPage();
  await open(other, { fragment });
  await other.getByTestId('last-student').click();
  await other.getByTestId('task').getByRole('button').click();
  await other.getByTestId('answer').filter({ hasText: /^[^/|]*milk, eggs$/ }).first().click();
  await expect(other.getByTestId('lesson-speak').or(other.getByTestId('lesson-votes'))).toHaveCount(0);
  await other.getByTestId('lesson-onward').click();
  await other.goBack();
  for (const tab of [other, page]) await expect(tab.locator('[data-done]')).toHaveAttribute('data-done', '1');

  await page.goto(await page.getByTestId('homework-link').inputValue());
  await page.getByTestId('receipt-mark').click();
  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['Name;Week 3\nLee, Ann;\nLi, Bo;\n'], 'class.csv'));
    return data;
  });
  await page.getByTestId('gradebook').dispatchEvent('drop', { dataTransfer });
  await page.getByTestId('gradebook-column').selectOption('Week 3');
  await expect(page.getByTestId('gradebook-unmarked')).toContainText('Li, Bo');
  await expect(page.getByTestId('marks-row')).toHaveCount(1);
  await axe(page);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('gradebook-save').click()]);
  expect(readFileSync(await download.path(), 'utf8')).toBe('Name;Week 3\nLee, Ann;1\nLi, Bo;\n');
});
