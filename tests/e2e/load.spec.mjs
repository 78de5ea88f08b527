// The Load view: reaching it, its controls, and the plot of visits against nodes.

import { captionText, isPlaying } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { press } from './runs.mjs';

test('the open shop offers the Load view, and the keyboard fills its nodes', async ({ page }) => {
  await open(page, { plays: true });
  await expect(page.getByTestId('view-load')).toHaveCount(0);
  await press(page, 'shop-switch');
  await page.getByTestId('view-menu').click();
  await page.getByTestId('view-load').click();
  await page.getByTestId('load-begin').focus();
  await page.keyboard.press('Enter');
  await isPlaying(page);
  await expect(page.getByTestId('load-rate')).toBeFocused();
  await page.keyboard.press('End');
  await expect(page.getByTestId('load-rate')).toHaveValue('200');
  await expect(captionText(page)).toContainText('full');
  await page.getByTestId('load-add').click();
  await expect(page.getByTestId('node-6')).toBeVisible();
});

test('the plot is measured, and a point starts its run', async ({ page }) => {
  await open(page, { fragment: 'capacity=20&view=load' });
  await page.getByTestId('scale-switch').click();
  await expect(page.getByTestId('scale')).toHaveAttribute('data-state', 'done');
  await axe(page);
  await page.getByTestId('scale-point-3').click();
  await expect(page.getByTestId('node-11')).toBeVisible();
  await expect(page.getByTestId('scale')).toHaveAttribute('data-state', 'done');
});
