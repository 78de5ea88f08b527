// Unusual names and items leave the page around them intact.

import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';

test('names of 60 letters stay inside the request card', async ({ page }) => {
  const nodes = ['A', 'B', 'C', 'D'].map((letter) => letter.repeat(60));
  const cluster = { nodes, preference: { '*': nodes } };
  const script = [{ crash: [nodes[1]] }, { put: { via: nodes[3], value: ['tea'] } }, { advance: '400ms' }];
  const run = JSON.stringify({ version: 1, cluster, clients: ['Alice'], script });
  await open(page, { fragment: `at=400000&run=${encodeURIComponent(run)}`, panel: 'request' });
  const card = page.getByTestId('request');
  await expect(card.locator('[data-stands-in]')).toBeVisible();
  expect(await card.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
});

test('a typed item loses its direction override', async ({ page }) => {
  await open(page);
  await page.locator('.chip-field').first().fill('pa\u202epaya');
  await page.keyboard.press('Enter');
  await expect(page.locator('body')).toContainText('papaya');
});

test('a Hebrew lesson begins at the right, and keeps its direction controls', async ({ page }) => {
  const say = '\u202bהצומת A עונה.\u202c';
  const run = JSON.stringify({ version: 1, title: 'עגלה', lesson: { question: 'מה?', minutes: 1, steps: [{ say }] } });
  await open(page, { fragment: `run=${encodeURIComponent(run)}` });
  await expect(page.getByTestId('lesson-say')).toHaveText(say);
  await expect(page.getByTestId('lesson-say')).toHaveCSS('direction', 'rtl');
});
