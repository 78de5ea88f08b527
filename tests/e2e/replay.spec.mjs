// Replaying a run on another system. src/app/other_system/tests.rs checks the replays themselves.
import { expect, test } from './fixtures.mjs';
import { handOf } from './hand.mjs';
import { axe, targets } from './helpers.mjs';

test('a presented comparison gives the screen to its pictures and its deciding result', async ({ page }) => {
  const hand = handOf(page, 'keys');
  await hand.open({ fragment: 'example=failover&present=1', calm: true });
  await page.setViewportSize({ width: 1280, height: 720 });
  await hand.press('replay-on-cassandra');
  const other = page.getByTestId('compared-run').last();
  await expect(other.getByTestId('compared-result')).toBeInViewport({ ratio: 1 });
  expect((await other.locator('.stage-room').boundingBox()).height).toBeGreaterThan(420);
  await axe(page);
  await hand.press('comparison-details');
  await expect(page.getByTestId('outcomes').locator('[data-differs=true]')).toBeInViewport({ ratio: 1 });
});

test('a scene is replayed on Cassandra by keyboard, and the run stays', async ({ page }) => {
  const hand = handOf(page, 'keys');
  await hand.open({ fragment: 'example=failover', calm: true });
  const now = await page.getByTestId('now').textContent();
  await hand.press('open-rules');
  await hand.press('replay-on');
  await hand.press('replay-on-cassandra');
  await expect(page.locator('#comparison-title')).toBeFocused();
  await expect(page.getByTestId('compared-run').getByRole('heading')).toHaveText([/MySQL/, /Cassandra/]);
  await expect(page.getByTestId('skipped').getByRole('listitem'), 'the promotion').toHaveCount(1);
  await expect(page.getByTestId('outcomes').locator('[data-differs=true]')).toHaveCount(1);
  await axe(page);
  await targets(page);

  await page.keyboard.press('Escape');
  await expect(page.getByTestId('replay-on')).toBeFocused();
  await expect(page.getByTestId('now')).toHaveText(now);
});
