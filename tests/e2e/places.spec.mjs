// Two regions in the workbench: their buttons on the stage with the keyboard, and in a card by touch.

import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { reveal } from './places.mjs';

const down = (page) => page.locator('.nodes .state-down');

test('the keyboard starts two regions, kills a rack and cuts the link', async ({ page }) => {
  await open(page, { fragment: 'workbench', calm: true });
  await (await reveal(page, 'places-two-regions')).press('Enter');
  const buttons = page.locator('.stage-button');
  await expect(buttons).toHaveCount(9);
  await axe(page);
  await buttons.nth(1).press('Enter');
  await expect(down(page)).toHaveCount(2);
  await expect(buttons.nth(1)).toBeFocused();
  await buttons.nth(4).press('Enter');
  await expect(page.getByTestId('partition-tag')).toBeVisible();
  await expect(buttons.nth(4)).toBeFocused();
  await page.emulateMedia({ colorScheme: 'dark' });
  await axe(page);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true });

  test('one tap kills a region', async ({ page }) => {
    await open(page, { viewport: 'phone', fragment: 'example=regions', calm: true });
    await targets(page, 44);
    await page.getByTestId('places-card').getByRole('button').first().tap();
    await expect(down(page)).toHaveCount(6);
    // A node that has scrolled half under the header counts as a small target.
    await page.evaluate(() => scrollTo(0, 0));
    await axe(page);
  });
});
