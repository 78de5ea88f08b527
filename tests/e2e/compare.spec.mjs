// Compare settings.

import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { press } from './runs.mjs';

test('settings are compared and chosen by keyboard, with reduced motion', async ({ page }) => {
  const card = page.getByTestId('compare');
  const cell = (r, w) => page.getByTestId(`compare-cell-${r}-${w}`);
  await open(page, { fragment: 'n=2&r=2&w=2', reducedMotion: 'reduce', calm: true });
  await (await reveal(page, 'compare-settings')).press('Enter');
  await expect(card.getByRole('heading')).toBeFocused();
  await expect(card).toHaveAttribute('data-state', 'done');
  await expect(page.getByTestId('compare-table').getByRole('button')).toHaveCount(4);
  await expect(cell(2, 2)).toHaveAttribute('aria-pressed', 'true');
  await expect(cell(2, 2)).toHaveAttribute('title', /in 1,000/);

  await page.getByTestId('compare-measure-2').press('Enter');
  await expect(page.getByTestId('compare-measure-2')).toHaveAttribute('aria-pressed', 'true');
  await expect(cell(1, 1)).toContainText(await page.getByTestId('compare-measure-2').textContent());
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(cell(1, 1)).toHaveAttribute('aria-pressed', 'true');
  await expect(cell(2, 2)).toHaveAttribute('aria-pressed', 'false');
  await expect(card).not.toHaveAttribute('data-outdated');
  await axe(page);
});

test('two regions are compared level by level on a phone', async ({ page }) => {
  const row = (level) => page.getByTestId(`compare-cell-${level}-${level}`);
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, { fragment: 'n=3', reducedMotion: 'reduce', calm: true });
  await press(page, 'places-two-regions');
  await press(page, 'compare-settings');
  await expect(page.getByTestId('compare')).toHaveAttribute('data-state', 'done');
  await expect(page.getByTestId('compare-finding')).toContainText('Virginia');
  await expect(row('local_quorum')).toHaveAttribute('aria-pressed', 'true');
  await row('quorum').click();
  await expect(row('quorum')).toHaveAttribute('aria-pressed', 'true');
  await axe(page);
});
