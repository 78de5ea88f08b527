// Typing a ring from an exam.

import { captionText } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { finish, press } from './runs.mjs';

test('a typed ring survives a mistake, places its key and lets a node join', async ({ page }) => {
  const ring = 'n1: 5, 8\nn2: 11, 15\nn3: −2, 12\nn4: −5, 20\nkey row: −1\njoin n5: −4, ';
  const [text, problem] = [page.getByTestId('own-ring-text'), page.getByTestId('own-ring-problem')];
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page);
  await press(page, 'open-own-ring');
  await text.fill(`${ring}8`);
  await page.getByTestId('use-ring').click();
  await expect(problem).toContainText('6');
  await expect(problem).toBeInViewport();
  await expect(text).toHaveValue(`${ring}8`);
  await axe(page);

  await text.press('Backspace');
  await text.press('9');
  await page.getByTestId('use-ring').click();
  await expect(problem).toBeEmpty();
  await expect(page.getByTestId('own-ring-key')).toContainText('n1, n2, n3');
  await axe(page);
  await page.getByTestId('own-ring-join').click();
  await finish(page);
  await expect(captionText(page)).toContainText(/−4\].*n3.*9\].*n2/);
});
