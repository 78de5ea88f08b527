// Typing vector clocks from an exam.

import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { press } from './runs.mjs';

test('typed clocks survive a mistake and show what a read returns', async ({ page }) => {
  const [text, problem] = [page.getByTestId('own-clocks-text'), page.getByTestId('own-clocks-problem')];
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page);
  await press(page, 'open-own-clocks');
  await text.fill('a = (1,0)\nb = (2,0)\nc = (1,3');
  await page.getByTestId('compare-clocks').click();
  await expect(problem).toContainText('3');
  await expect(problem).toBeInViewport();

  await text.press(')');
  await page.getByTestId('compare-clocks').click();
  await expect(problem).toBeEmpty();
  await expect(page.getByTestId('own-clocks-summary')).toContainText(/b and c.*\(2, 3\)/);
  await axe(page);
});

test('a link opens its clocks', async ({ page }) => {
  await open(page, { fragment: 'clocks=D3([Sx,2],[Sy,1]);D4([Sx,2],[Sz,1])' });
  await expect(page.getByTestId('own-clocks-summary')).toContainText('[Sx:2, Sy:1, Sz:1]');
});
