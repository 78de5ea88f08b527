// On a phone, the time controls lie right below the stage, where a swipe cuts the network.

import { sample } from './effort.mjs';
import { swipe } from './finger.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';

test.use({ hasTouch: true, isMobile: true });

/** Opens the puzzle that asks for a cut, and returns the boxes of its stage and its slider. */
async function openPuzzle(page) {
  await open(page, { viewport: 'phone', calm: true, fragment: 'lesson=hinted-handoff&step=8' });
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-part', 'puzzles');
  await page.getByTestId('lesson-more').tap();
  await expect(page.getByTestId('seek')).toHaveValue('100');
  return { stage: await page.getByTestId('stage').boundingBox(), slider: await page.getByTestId('seek').boundingBox() };
}

for (const [where, below] of sample([['at the edge of the stage', -4], ['on the slider', 20]], 'on the slider')) {
  test(`a swipe up that starts ${where} cuts the network and keeps the time`, async ({ page }) => {
    const { stage, slider } = await openPuzzle(page);
    const x = slider.x + 20;
    await swipe(page, { x, y: stage.y + stage.height + below }, { x: x + 4, y: stage.y + 60 });
    await expect(page.getByTestId('partition-tag')).toBeVisible();
    await expect(page.getByTestId('seek')).toHaveValue('100');
    await expect(page.locator('.nodes .value').first()).toBeAttached();
  });
}

test('a swipe down from the slider does nothing, and sliding or tapping still seeks', async ({ page }) => {
  const { slider } = await openPuzzle(page);
  const at = (share) => ({ x: slider.x + slider.width * share, y: slider.y + slider.height / 2 });
  const value = async () => Number(await page.getByTestId('seek').inputValue());
  await swipe(page, at(0.2), { x: at(0.25).x, y: at(0).y + 150 });
  expect(await value()).toBe(100);
  await expect(page.getByTestId('partition-tag')).toHaveCount(0);
  await swipe(page, at(0.9), at(0.2));
  await expect.poll(value).toBeLessThan(35);
  await page.touchscreen.tap(at(0.7).x, at(0.7).y);
  await expect.poll(value).toBeGreaterThan(55);
});

test("a swipe up from the timeline doesn't seek", async ({ page }) => {
  await open(page, { viewport: 'phone', lanes: true, fragment: 'example=quorum&at=120000' });
  const { x, y, width, height } = await page.getByTestId('scrubber').boundingBox();
  await swipe(page, { x: x + width / 8, y: y + height / 2 }, { x: x + width / 8, y: y - 20 });
  await expect(page.getByTestId('now')).toHaveText('0.120 s');
});
