// The page's state after a reload, in a second tab, and after the browser's Back button.

import { nodeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open, reload } from './helpers.mjs';
import { finish, kill, press } from './runs.mjs';

const now = (page) => page.getByTestId('now');
const isEmpty = (page) => expect(page.getByTestId('undo')).toHaveAttribute('aria-disabled', 'true');
const isNotEmpty = (page) => expect(page.getByTestId('undo')).not.toHaveAttribute('aria-disabled', 'true');

test('a reload and the first tab of a visit bring the run back, a second tab begins anew', async ({ context, page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await reload(page);
  await isNotEmpty(page);

  const second = await context.newPage();
  await open(second, { bare: true });
  await isEmpty(second);
  await kill(second, 0);
  await finish(second);

  // Each tab keeps its own run.
  await reload(page);
  await isNotEmpty(page);
  await nodeIs(page, 0, 'up');
  await page.close();
  await second.close();
  const next = await context.newPage();
  await open(next, { bare: true });
  await isNotEmpty(next);
});

test('after a reload one starts over with an empty cluster, or replays the run', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await reload(page);
  await press(page, 'replay');
  await expect(now(page)).toHaveText('0.000 s');
  await finish(page);
  await expect(now(page)).not.toHaveText('0.000 s');
  await press(page, 'start-over');
  await finish(page);
  await expect(now(page)).toHaveText('0.000 s');
  await expect(page.getByTestId('replay')).toHaveCount(0);
});

test('Back leads from a lesson to the list and on to the workbench, and Forward into the lesson', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await page.getByTestId('tab-lessons').click();
  await page.getByTestId('lesson-row').first().getByRole('link').first().click();
  await expect(page.getByTestId('lesson')).toBeVisible();
  await page.goBack();
  await expect(page.getByTestId('lesson-row').first()).toBeVisible();
  await page.goBack();
  await isNotEmpty(page);
  await page.goForward();
  await page.goForward();
  await expect(page.getByTestId('lesson')).toBeVisible();
  // Leaving with the page's own controls also clears the lesson from the URL.
  await page.getByTestId('tab-sandbox').click();
  await expect(page.getByTestId('lesson')).toBeHidden();
  await expect(page).toHaveURL(/^[^#]*(#workbench)?$/);
});
