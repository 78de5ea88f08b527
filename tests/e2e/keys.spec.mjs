// The Keys view's card and dots, with a pointer and with the keyboard.

import { captionText } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { press } from './runs.mjs';

const fragment = 'workbench&view=keys';
const description = (page) => page.getByTestId('view-description');

test('the keyboard stores carts, previews a ring and uses it', async ({ page }) => {
  await open(page, { fragment, calm: true });
  const key = async (name, pressed) => {
    await page.getByTestId(name).focus();
    await page.keyboard.press(pressed);
    await expect(page.getByTestId(name)).toBeFocused();
  };
  await key('store-carts', 'Enter');
  await expect(captionText(page)).toContainText('300');
  const even = await description(page).textContent();
  await key('keys-tokens', 'ArrowRight');
  await expect(page.getByTestId('keys-tokens')).toHaveAttribute('aria-valuetext', '1');
  await expect(description(page)).not.toHaveText(even);
  await key('keys-tokens', 'End');
  await expect(page.getByTestId('keys-tokens')).toHaveAttribute('aria-valuetext', '256');
  await expect(description(page)).not.toHaveText(even);
  await key('more-nodes', 'Enter');
  await expect(page.locator('.nodes .node')).toHaveCount(6);
  await axe(page);
  await key('use-preview', 'Enter');
  await expect(page.locator('.nodes .node')).toHaveCount(7);
  await expect(page.getByTestId('keys-tokens')).toHaveAttribute('aria-valuetext', '256');
});

test('pressing a dot makes it the current key', async ({ page }) => {
  await open(page, { fragment, calm: true });
  await press(page, 'store-carts');
  const current = page.locator('.view-drawing text', { hasText: /^cart:/ });
  await expect(current).toContainText('cart:42');
  const dots = page.locator('[data-leads-to=dots]');
  const { width, height } = await dots.boundingBox();
  await dots.click({ position: { x: width / 2, y: height * 0.95 } });
  await expect(current).not.toContainText('cart:42 ');
});

for (const viewport of sample(['phone', 'sideways'], 'sideways')) {
  test(`the card is at hand on a ${viewport} screen`, async ({ page }) => {
    await open(page, { viewport, calm: true, theme: 'dark' });
    await press(page, 'view-menu');
    await press(page, 'view-keys');
    for (const name of ['store-carts', 'more-nodes']) {
      await expect(page.getByTestId(name)).toBeInViewport({ ratio: 1 });
      await press(page, name);
    }
    await expect(page.getByTestId('keys-nodes')).toHaveText('7');
    await targets(page);
    // axe takes a button that has scrolled halfway under the bar for a small one.
    await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
    await axe(page);
  });
}
