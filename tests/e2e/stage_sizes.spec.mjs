// The actual stage sizes match those used by the native overlap test (tests/it/stage_boxes.rs).

import { readFileSync } from 'node:fs';
import { share } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { nextFrame, open } from './helpers.mjs';
import { press } from './runs.mjs';
import { crowd, opened } from './states.mjs';

const STAGES = JSON.parse(readFileSync(new URL('stage-sizes.json', import.meta.url), 'utf8'));
const TASK = {
  you: 'Use the panel.',
  until: [{ some: { kind: 'put' } }],
  show: [{ put: { client: 'Alice', key: 'cart', value: ['milk'] } }],
};
const QUESTION = {
  ask: 'What will Alice hear?',
  do: [{ put: { id: 'p', client: 'Alice', key: 'cart', value: ['tea'] } }],
  measure: { op: 'p', of: 'outcome' },
  others: [{ answer: 'unavailable', because: 'All nodes are up.' }],
};
const LESSON = {
  title: 'Sizes',
  clients: ['Alice'],
  script: [],
  lesson: { question: 'How large?', minutes: 1, steps: [QUESTION, TASK] },
};

for (const { window, stage, above_strip: aboveStrip, lesson, presents } of share(STAGES, 2, STAGES.length)) {
  const [width, height] = window;
  test(`a window of ${width} x ${height}${presents ? ' in the presenter view' : ''} has the stages that are tested`, async ({ page }) => {
    const hasSize = async (size) => {
      await nextFrame(page);
      const box = await page.getByTestId('stage').boundingBox();
      // A two-line headline makes the stage slightly smaller.
      const off = Math.max(Math.abs(box.width - size[0]), Math.abs(box.height - size[1]));
      expect.soft(off, `${box.width} x ${box.height} is not ${size}`).toBeLessThanOrEqual(24);
    };
    await open(page, { calm: true, fragment: presents ? 'present=1' : '' });
    await page.setViewportSize({ width, height });
    await hasSize(stage);
    await press(page, 'shop-switch');
    await page.getByTestId('strip').waitFor();
    await hasSize(aboveStrip);
    await page.evaluate((fragment) => location.assign(`#${fragment}`), opened(LESSON, 0));
    await expect(page.getByTestId('lesson')).toBeVisible();
    await hasSize(lesson[0]);
    // The presses prompt for an answer, start playback, skip to its end and go on.
    for (let press = 0; press < 4; press += 1) await page.keyboard.press('PageDown');
    await expect(page.getByTestId('lesson')).toHaveAttribute('data-part', 'acts');
    await hasSize(lesson[1]);
  });
}

test('on a phone, 64 nodes are also a list that opens their menus', async ({ page }) => {
  await open(page, { viewport: 'phone', fragment: opened(crowd(64), 0) });
  const list = page.getByTestId('node-list');
  await expect(list.locator('option:not([value=""])')).toHaveCount(64);
  await list.selectOption('40');
  await expect(page.getByTestId('node-40')).toHaveAttribute('aria-expanded', 'true');
  await expect(page.getByTestId('node-menu')).toBeVisible();
});
