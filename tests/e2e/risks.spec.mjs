// "What can go wrong?": its answers follow the settings, and Show me plays an example.

import { expect, test } from './fixtures.mjs';
import { axe, open, ownClock, targets } from './helpers.mjs';
import { reveal } from './places.mjs';
import { press } from './runs.mjs';

/** @param {import('@playwright/test').Page} page */
const answers = (page) => page.locator('.risk').evaluateAll((rows) => rows.map((row) => row.dataset.answer));

test('the answers follow the bar, and no row moves', async ({ page }) => {
  await open(page, { calm: true, plays: true });
  await page.getByTestId('open-risks').click();
  await expect.poll(() => answers(page)).toEqual(['yes', 'yes', 'yes', 'yes', 'no', 'yes']);
  await expect(page.getByTestId('risk-put-fails').locator('.risk-answer')).toContainText('5');
  const last = page.getByTestId('risk-lost-write').getByRole('heading');
  const before = await last.boundingBox();
  await page.getByTestId('sloppy').click();
  await expect.poll(() => answers(page)).toEqual(['yes', 'yes', 'no', 'yes', 'no', 'yes']);
  await expect(page.getByTestId('risk-put-fails').locator('.risk-answer')).toContainText('2');
  expect(await last.boundingBox()).toEqual(before);
  await press(page, 'classic-1');
  await expect(page.getByTestId('risk-stale-read')).toHaveAttribute('data-answer', 'yes');
});

test("a keyboard plays an example to its point, and Undo returns to the user's run", async ({ page }) => {
  await ownClock(page);
  await open(page, { calm: true });
  await page.getByTestId('put-0').press('Enter');
  await page.getByTestId('open-risks').press('Enter');
  await page.clock.runFor(500);
  await page.getByTestId('show-stale-read').press('Enter');
  await expect(page.getByTestId('show-stale-read')).toBeFocused();
  await expect(page.getByTestId('risk-stale-read')).toHaveAttribute('aria-current', 'true');
  await expect(page.getByTestId('view-sequence')).toHaveAttribute('aria-pressed', 'true');
  await page.getByTestId('to-end').press('Enter');
  await page.getByTestId('close-panel').press('Enter');
  await expect(page.getByTestId('finding')).toHaveAttribute('data-kind', 'stale-read');
  await page.keyboard.press('Control+z');
  await expect(page.getByTestId('step')).toHaveCount(1);
  await expect(page.getByTestId('view-ring')).toHaveAttribute('aria-pressed', 'true');
});

for (const [viewport, theme, fragment] of [['phone', 'light', ''], ['projector', 'dark', 'preset=cassandra'], ['hall', 'light', 'workbench&present=1']]) {
  test.describe(() => {
    test.use({ hasTouch: viewport === 'phone' });
    test(`the answers and an example pass axe at the size "${viewport}"`, async ({ page }) => {
      await open(page, { calm: true, plays: true, reducedMotion: 'reduce', viewport, theme, fragment });
      await expect(await reveal(page, 'risks')).toHaveAttribute('aria-busy', 'false');
      await press(page, 'show-lost-update');
      await expect(page.getByTestId('stage')).toBeInViewport({ ratio: 0.99 });
      if (viewport === 'phone') await targets(page, 44);
      // axe takes a button that has scrolled halfway under the bar for a small one.
      await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
      await axe(page);
    });
  });
}
