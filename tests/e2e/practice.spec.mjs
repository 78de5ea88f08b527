// Practice questions: the way in, the keyboard, the address and accessibility.

import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, reload } from './helpers.mjs';

test('the keyboard answers each kind, and the address follows', async ({ page }) => {
  const card = page.getByTestId('lesson');
  const onward = page.getByTestId('lesson-onward');
  await open(page, { viewport: 'phone', fragment: 'lessons' });
  await page.getByTestId('practice-quorum').press('Enter');
  await expect(page).toHaveURL(/#practice=quorum&seed=\d+$/);
  const seed = Number(page.url().split('=').at(-1));
  await axe(page);
  await page.getByTestId('answer-number').fill('99');
  await page.keyboard.press('Enter');
  await expect(card).toHaveAttribute('data-part', 'reveals');
  await expect(page.getByTestId('practice-tally')).toHaveText(/0\D+1/);
  await expect(onward).toBeFocused();
  await axe(page);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(new RegExp(`#practice=quorum&seed=${seed + 1}$`));

  await page.getByTestId('practice-kind').selectOption('clocks');
  await page.getByTestId('answer').first().press('Enter');
  await expect(card).toHaveAttribute('data-part', 'reveals');

  await page.getByTestId('practice-kind').selectOption('ring');
  const setting = await page.getByTestId('lesson-say').textContent();
  await reload(page);
  await expect(page.getByTestId('lesson-say')).toHaveText(setting);
  await page.getByTestId('answer-node-0').press('Space');
  await onward.press('Enter');
  await expect(page.getByTestId('lesson-said').or(page.getByTestId('lesson-was')).first()).toContainText('A');

  await page.goBack();
  await expect(page.getByTestId('path-done')).toHaveText(/^0\D/);
});

for (const kind of sample(['ring', 'clocks', 'quorum', 'partition', 'merkle', 'lww'], 'partition')) {
  test(`on a phone, every answer about ${kind} is in sight`, async ({ page }) => {
    await open(page, { viewport: 'phone', fragment: `practice=${kind}&seed=2672` });
    await expect(page.locator('.answers')).toBeInViewport({ ratio: 0.99 });
  });
}

test('on a desk, a button switches the kind', async ({ page }) => {
  await open(page, { fragment: 'practice=ring' });
  await page.getByTestId('practice-clocks').press('Enter');
  await expect(page).toHaveURL(/#practice=clocks/);
});
