// Goes from a bad second of the shop to one of its visits, asks why, and returns.

import { isPaused, outcomeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';

const run = {
  version: 1,
  cluster: { nodes: 6, quorum_mode: 'strict', ring: { from: 0, to: 359 } },
  clients: ['Alice', 'Bob'],
  script: [{ traffic: true }, { at: '1s', crash: ['B', 'C'] }, { advance: '4s' }],
};
const fragment = `at=4500000&run=${encodeURIComponent(JSON.stringify(run))}`;

test('a bad second leads to a failed visit and its causes, and Escape leads back', async ({ page }) => {
  await open(page, { fragment, panel: 'request', lanes: false, plays: true });
  const now = await page.getByTestId('now').textContent();
  await page.getByTestId('second-3').click();
  await expect(page.getByTestId('back-to-shop')).toBeVisible();
  await isPaused(page);
  await outcomeIs(page, 'unavailable');
  await page.getByTestId('close-panel').click();
  await page.getByTestId('ask-why').click();
  await expect(page.getByTestId('why')).toHaveAttribute('data-question', 'reply');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('back-to-shop')).toHaveCount(0);
  await expect(page.getByTestId('now')).toHaveText(now);
});

test('a phone has room for the way back', async ({ page }) => {
  await open(page, { fragment, viewport: 'phone', calm: true });
  await page.getByTestId('second-3').click();
  await expect(page.getByTestId('back-to-shop')).toBeInViewport({ ratio: 1 });
  await axe(page);
  await targets(page);
  await page.getByTestId('back-to-shop').click();
  await expect(page.getByTestId('visit-bar')).toHaveCount(0);
});
