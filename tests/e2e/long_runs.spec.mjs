// Runs that take long to load or to replay.

import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { press } from './runs.mjs';

/** @param {object} more */
const waiting = (more) =>
  `at=0&run=${JSON.stringify({ version: 1, cluster: { preset: 'cassandra' }, clients: ['Ida'], script: [{ put: { key: 'k', value: '7' } }, { wait: '9d' }], ...more })}`;

test('a press while the stored run loads keeps it under Earlier runs', async ({ page }) => {
  const stored = waiting({ network: { loss: '1/50' } });
  await page.addInitScript((text) => localStorage.setItem('quorumscope.run', text), stored);
  // With reduced motion a run loads tick by tick, and the tests hold the ticks. So this one never finishes.
  await open(page, { reducedMotion: 'reduce' });
  await expect(page.getByTestId('notice-button')).toBeVisible();
  await press(page, 'put-0');
  await page.getByTestId('more').click();
  await expect(page.getByTestId('earlier-run')).toHaveCount(1);
  const earlier = await page.evaluate(() => localStorage.getItem('quorumscope.earlier') ?? '');
  expect(earlier).toContain(JSON.stringify(stored));
});

test('a list goes back to its choice when the replay is refused', async ({ page }) => {
  await open(page, { fragment: waiting({ network: { latency: { fixed: '5ms' } } }) });
  const list = await reveal(page, 'setup-network');
  const before = await list.inputValue();
  await list.selectOption({ label: 'rain' });
  await expect(page.locator('.notice.is-error')).toBeVisible();
  await expect(list).toHaveValue(before);
});
