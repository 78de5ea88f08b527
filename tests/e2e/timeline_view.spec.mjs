// Tracing messages and explanations on the timeline.

import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { finish, press } from './runs.mjs';
import { opened, STALE } from './states.mjs';

async function openTimeline(page, run) {
  await open(page, { calm: true, fragment: opened(run, 0) });
  await finish(page);
  await press(page, 'unfold-timeline');
}

const numbers = async (locator) => (await locator.textContent()).match(/[\d.]+/g).map(Number);

const overlaps = (page) =>
  page.locator('.timeline .cause-mark').evaluateAll((marks) => {
    const boxes = marks.map((mark) => mark.getBoundingClientRect());
    const meet = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return boxes.some((a) => boxes.some((b) => meet(a, b)));
  });

test('a reply is caused by every answer in its quorum', async ({ page }) => {
  await openTimeline(page, { ...STALE, cluster: { ...STALE.cluster, quorum: { n: 3, r: 1, w: 3 } }, script: [STALE.script[0]] });
  // The put, two copies, two acknowledgments and the reply.
  for (const [key, causesAndEffects] of [['End', [5, 0]], ['Home', [0, 5]], ['ArrowRight', [1, 2]], ['ArrowRight', [1, 2]]]) {
    await page.getByTestId('messages').press(key);
    await expect.poll(() => numbers(page.locator('#lineage'))).toEqual(causesAndEffects);
  }
  await page.getByTestId('messages').blur();
  await expect(page.locator('[data-dimmed]')).toHaveCount(0);
  const position = await page.locator('.role-request .stroke').first().evaluate((path) => {
    const { x, y } = path.getPointAtLength(10);
    return { x, y };
  });
  await page.getByTestId('scrubber').hover({ position });
  await expect.poll(() => numbers(page.locator('#lineage'))).toEqual([0, 5]);
});

test('an explanation brings its steps into view, and closing it restores the zoom', async ({ page }) => {
  await open(page, { fragment: opened(STALE, 0) });
  await finish(page);
  for (let zoom = 0; zoom < 7; zoom += 1) await press(page, 'zoom-in');
  const before = await page.getByTestId('overview').getAttribute('aria-valuetext');
  await press(page, 'ask-why');
  await expect(page.locator('[data-dimmed]')).toBeVisible();
  const steps = async (place) => new Set(await page.locator(`${place} .cause-mark`).allTextContents());
  expect(await steps('.timeline')).toEqual(await steps('.stage'));
  expect(await overlaps(page)).toBe(false);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('overview')).toHaveAttribute('aria-valuetext', before);
});
