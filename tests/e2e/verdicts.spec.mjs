// Goes from a risk to its example, its verdict and its explanation.

import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { press } from './runs.mjs';

test("a risk's example is a stale read that can be explained", async ({ page }) => {
  await open(page, { calm: true });
  await expect(page.getByTestId('finding')).toHaveCount(0);
  await press(page, 'show-stale-read');
  await press(page, 'to-end');
  await page.getByTestId('close-panel').click();
  await expect(page.getByTestId('finding')).toHaveAttribute('data-kind', 'stale-read');
  await page.getByTestId('finding').click();
  await page.getByTestId('step-why').click();
  await expect(page.getByTestId('why')).toHaveAttribute('data-question', 'reply');
});

test('a keyboard opens an impossible order on a small screen', async ({ page }) => {
  await open(page, { calm: true, viewport: 'phone', fragment: 'example=new-then-old&at=156000&view=quorum' });
  await page.locator('.step-row:has([data-testid=finding])').press('Enter');
  await page.getByTestId('step-why').press('Enter');
  await expect(page.getByRole('button', { name: 'Linearizable: no', pressed: true })).toBeInViewport();
  await axe(page);
  await page.getByRole('button', { name: /^Carol, get/ }).press('Enter');
  await expect(page.getByTestId('why')).toBeVisible();
});
