// Goes from the quorum card to an example, its verdict and its explanation.

import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';

test('the quorum card opens a stale read that can be explained', async ({ page }) => {
  await open(page, { calm: true });
  await expect(page.getByTestId('verdicts')).toHaveCount(0);
  await page.locator('#open-rules').click();
  await page.getByTestId('see-limit').click();
  await expect(page.getByTestId('finding')).toHaveAttribute('data-kind', 'stale-read');
  await page.getByTestId('why-finding').click();
  await expect(page.getByTestId('why')).toHaveAttribute('data-question', 'reply');
});

test('a keyboard opens an impossible order on a small screen', async ({ page }) => {
  await open(page, { calm: true, viewport: 'phone', fragment: 'example=new-then-old&at=156000&view=quorum' });
  await page.getByTestId('verdicts').locator('summary').press('Enter');
  await page.getByTestId('why-finding').press('Enter');
  await expect(page.getByRole('button', { name: 'Linearizable: no', pressed: true })).toBeInViewport();
  await axe(page);
  await page.getByRole('button', { name: /^Carol, get/ }).press('Enter');
  await expect(page.getByTestId('why')).toBeVisible();
});
