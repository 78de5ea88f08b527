// The lesson list, including thumbnails and learning paths, and the lesson editor.

import { readFileSync } from 'node:fs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, THEMES } from './helpers.mjs';

const CATALOG = JSON.parse(readFileSync(new URL('../../www/lessons.json', import.meta.url)));
const LESSONS = CATALOG.map(({ name }) => name);

const rows = (page) => page.getByTestId('lesson-row');
const scrollsSideways = (page) => page.getByTestId('lessons').evaluate((list) => list.scrollWidth > list.clientWidth);

/** Presses the clicker until the lesson shows `part`. */
async function clickOnTo(page, part) {
  const card = page.getByTestId('lesson');
  for (let press = 0; press < 80 && (await card.getAttribute('data-part')) !== part; press += 1) await page.keyboard.press('PageDown');
  await expect(card).toHaveAttribute('data-part', part);
}

for (const viewport of sample(['desk', 'phone'], 'phone')) {
  for (const theme of sample(THEMES, 'dark')) {
    test(`every lesson is listed in order with its picture: ${viewport}, ${theme}`, async ({ page }) => {
      await open(page, { viewport, theme, fragment: 'lessons' });
      await expect(rows(page)).toHaveCount(LESSONS.length);
      for (const [place, name] of LESSONS.entries()) {
        const row = rows(page).nth(place);
        await expect(row.getByRole('link').first()).toHaveAttribute('href', `#lesson=${name}`);
        const share = () => row.locator('use').evaluate((use) => use.getBBox().width / use.ownerSVGElement.clientWidth);
        await expect.poll(share, name).toBeGreaterThan(1 / 3);
      }
      const starts = CATALOG.filter(({ chapter }) => chapter);
      await expect(page.getByTestId('chapter').getByRole('heading')).toHaveText(starts.map(({ chapter }) => chapter));
      const firstLinks = await page.getByTestId('chapter').evaluateAll((all) => all.map((one) => one.querySelector('a').hash));
      expect(firstLinks).toEqual(starts.map(({ name }) => `#lesson=${name}`));
      expect(await scrollsSideways(page)).toBe(false);
      await axe(page);
    });
  }
}

test('the path starts at the first lesson, and moves on when that is done', async ({ page }) => {
  await open(page, { fragment: 'lessons' });
  await expect(rows(page).first()).toHaveAttribute('aria-current', 'step');
  await page.getByTestId('path-next').click();
  await clickOnTo(page, 'asks');
  await page.evaluate(() => window.location.assign('#lessons'));
  await expect(page.getByTestId('path-next')).toHaveAttribute('href', `#lesson=${LESSONS[0]}&step=3`);
  await page.getByTestId('path-next').click();
  await clickOnTo(page, 'ends');
  await page.evaluate(() => window.location.assign('#lessons'));
  await expect(rows(page).first()).toHaveClass(/is-done/);
  await expect(rows(page).nth(1)).toHaveAttribute('aria-current', 'step');
  await axe(page);
  await expect(page.getByTestId('chapter').nth(1).getByTestId('lesson-row')).toHaveCount(8);
  const minutes = CATALOG.slice(1, 9).reduce((sum, lesson) => sum + lesson.minutes, 0);
  await expect(page.getByTestId('chapter-time').nth(1)).toContainText(String(minutes));
});

test('the list opens on the lessons, keeps its place, and reaches the teachers in one click', async ({ page }) => {
  await open(page, { viewport: 'phone', fragment: 'lessons' });
  const rows = page.getByTestId('lesson-row');
  await expect(rows.first()).toBeInViewport({ ratio: 0.9 });
  await rows.nth(15).click();
  await expect(page.getByTestId('lesson')).toBeVisible();
  await page.goBack();
  await expect(rows.nth(15)).toBeInViewport();
  await page.getByTestId('to-teach').click();
  await expect(page.getByTestId('new-lecture')).toBeInViewport();
});
