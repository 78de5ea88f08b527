// The Repair view's card and hashes, with a pointer and with the keyboard.

import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { press } from './runs.mjs';

const fragment = 'workbench&view=repair';
const description = (page) => page.getByTestId('view-description');
const leaf = (page, index) => page.locator(`[data-leads-to="hash-3.${index}"]`).first();

test('two neighboring leaves of eight take seven hashes', async ({ page }) => {
  await open(page, { fragment, calm: true });
  await press(page, 'store-carts');
  const whole = await description(page).textContent();
  await leaf(page, 0).hover();
  await expect(description(page)).not.toHaveText(whole);
  await page.getByTestId('repair-card').hover();
  await expect(description(page)).toHaveText(whole);
  for (const index of [6, 7]) {
    await leaf(page, index).click();
    await press(page, 'wipe-cart');
  }
  await press(page, 'compare-trees');
  await page.keyboard.press('End');
  await expect(description(page)).toContainText(/\b7 \D+ 2 /);
  await axe(page);
});

test('the keyboard picks a pair and a hash, and keeps its focus', async ({ page }) => {
  await open(page, { fragment, calm: true, theme: 'dark' });
  for (const [name, key] of [['store-carts', 'Enter'], ['left-replica', 'ArrowDown'], ['pinned-hash', 'ArrowDown'],
    ['wipe-cart', 'Enter'], ['compare-trees', 'Enter']]) {
    const before = await description(page).textContent();
    await page.getByTestId(name).focus();
    await page.keyboard.press(key);
    await expect(description(page), name).not.toHaveText(before);
    await expect(page.getByTestId(name)).toBeFocused();
  }
  await axe(page);
});

test('a phone reaches the view and its card', async ({ page }) => {
  await open(page, { viewport: 'phone', calm: true });
  await press(page, 'view-menu');
  await press(page, 'view-repair');
  for (const name of ['store-carts', 'compare-trees']) {
    await expect(page.getByTestId(name)).toBeInViewport({ ratio: 1 });
  }
  await targets(page);
});
