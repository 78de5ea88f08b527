// The shop's traffic: opening it, the strip, and its settings.

import { captionText, isPaused, isPlaying } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { kill, press } from './runs.mjs';

const run = {
  version: 1,
  cluster: { nodes: 6, virtual_nodes: 1, quorum_mode: 'strict', ring: { from: 0, to: 359 } },
  clients: ['Alice', 'Bob'],
  script: [{ traffic: true }, { at: '2s', crash: ['B'] }, { at: '4s', crash: ['C'] }, { advance: '4s' }],
};
const fragment = `at=7500000&run=${encodeURIComponent(JSON.stringify(run))}`;

test('the keyboard opens the shop, changes a setting and closes it', async ({ page }) => {
  await open(page, { calm: true, plays: true, reducedMotion: 'reduce' });
  const switchShop = () => page.getByTestId('shop-switch').press('Enter');
  await switchShop();
  await isPlaying(page);
  await expect(page.getByTestId('second-0')).toHaveAttribute('data-worst', 'is-saved');
  await expect(page.locator('.trips')).toBeHidden();
  await expect(page.getByTestId('shop-switch')).toBeFocused();
  await page.getByTestId('shop-rate').focus();
  await page.keyboard.press('ArrowUp');
  await expect(page.getByTestId('shop-rate')).toHaveValue('20');
  await expect(page.getByTestId('strip-mark')).toHaveCount(1);
  await switchShop();
  await isPaused(page);
  await expect(page.getByTestId('shop-rate')).toHaveCount(0);
});

test('a node can be killed while the dots move, and the stage keeps its size', async ({ page }) => {
  await open(page, { plays: true });
  await press(page, 'shop-switch');
  await expect(page.locator('.trips .solid')).toHaveAttribute('d', /^M/);
  const before = await page.getByTestId('stage').boundingBox();
  const calm = await captionText(page).textContent();
  await kill(page, 1);
  await expect(page.getByTestId('strip-mark')).toHaveCount(1);
  await expect(captionText(page)).not.toHaveText(calm);
  await isPlaying(page);
  expect(await page.getByTestId('stage').boundingBox()).toEqual(before);
});

for (const [viewport, theme] of sample([['desk', 'light'], ['projector', 'dark'], ['phone', 'light'], ['sideways', 'dark']], 'sideways')) {
  test(`the strip shows failures and fits on a ${viewport}`, async ({ page }) => {
    await open(page, { viewport, theme, fragment, calm: true });
    await expect(page.getByTestId('second-2')).toHaveAttribute('data-worst', 'is-saved');
    await expect(page.getByTestId('second-6')).toHaveAttribute('data-worst', 'is-failed');
    await expect(page.getByTestId('figure-is-failed')).not.toHaveAttribute('data-count', '0');
    await expect(page.getByTestId('watch-visit').filter({ visible: true })).toHaveCount(1);
    const overflowing = await page.locator('.strip-figures, .strip-footer').evaluateAll((rows) =>
      rows.filter((row) => row.scrollWidth > row.clientWidth).map((row) => row.className));
    expect(overflowing).toEqual([]);
    await axe(page);
    await targets(page);
  });
}
