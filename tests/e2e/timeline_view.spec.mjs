// The timeline as the main view: tracing messages, ordering by event, selecting a span, and explanations.

import { expect, test } from '@playwright/test';
import { logLines } from './checks.mjs';
import { axe, open, reload } from './helpers.mjs';
import { finish, press } from './runs.mjs';
import { opened, STALE } from './states.mjs';

async function openMainView(page, run = STALE) {
  await open(page, { calm: true, fragment: opened(run, 0) });
  await finish(page);
  await press(page, 'unfold-timeline');
  await press(page, 'toggle-stage');
}

const numbers = async (locator) => (await locator.textContent()).match(/[\d.]+/g).map(Number);

const overlaps = (page) =>
  page.locator('.stroke-label, .timeline .cause-mark').evaluateAll((marks) => {
    const boxes = marks.map((mark) => mark.getBoundingClientRect());
    const meet = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return boxes.some((a) => boxes.some((b) => meet(a, b)));
  });

test('the timeline replaces the stage until it is folded', async ({ page }) => {
  await openMainView(page);
  await expect(page.locator('.stroke-label').first()).toBeVisible();
  expect(await overlaps(page)).toBe(false);
  await reload(page);
  await expect(page.locator('.stage')).toHaveCount(0);
  await press(page, 'unfold-timeline');
  await expect(page.locator('.stage')).toBeVisible();
  await expect(page.getByTestId('timeline')).toHaveCount(0);
});

test('a reply is caused by every answer in its quorum', async ({ page }) => {
  await openMainView(page, { ...STALE, cluster: { ...STALE.cluster, quorum: { n: 3, r: 1, w: 3 } }, script: [STALE.script[0]] });
  // The put, two copies, two acknowledgments and the reply.
  for (const [key, causesAndEffects] of [['End', [5, 0]], ['Home', [0, 5]], ['ArrowRight', [1, 2]], ['ArrowRight', [1, 2]]]) {
    await page.getByTestId('messages').press(key);
    await expect.poll(() => numbers(page.locator('#lineage'))).toEqual(causesAndEffects);
  }
  await page.getByTestId('messages').blur();
  await expect(page.locator('[data-dimmed]')).toHaveCount(0);
  await page.locator('.stroke-label').first().hover({ force: true });
  await expect.poll(() => numbers(page.locator('#lineage'))).toEqual([0, 5]);
});

test('ordering by event spaces events evenly', async ({ page }) => {
  await openMainView(page);
  const unevenness = () =>
    page.locator('.stroke-end').evaluateAll((paths) => {
      const dots = paths.flatMap((path) => path.getAttribute('d').match(/(?<=M)[\d.-]+/g) ?? []);
      const columns = [...new Set(dots)].sort((a, b) => a - b).slice(0, 5);
      const gaps = columns.slice(1).map((x, index) => x - columns[index]);
      return Math.max(...gaps) - Math.min(...gaps);
    });
  expect(await unevenness()).toBeGreaterThan(5);
  await press(page, 'by-event');
  await expect.poll(unevenness).toBeLessThan(0.5);
});

test('a span restricts the log and the counters', async ({ page }) => {
  await openMainView(page);
  const counts = async () => (await numbers(page.getByTestId('traffic'))).slice(-3);
  const whole = await counts();
  const { x, y, width } = await page.getByTestId('scrubber').boundingBox();
  await page.mouse.move(x + width * 0.15, y + 5);
  await page.mouse.down();
  await page.mouse.move(x - 5, y + 5, { steps: 3 });
  await page.mouse.up();
  await expect.poll(counts).toEqual([1, 6, 0]);
  await expect(logLines(page).first()).toContainText('Alice');
  await expect(page.getByTestId('account')).not.toContainText('Bob');
  await axe(page);
  await press(page, 'clear-span');
  await expect.poll(counts).toEqual(whole);
  await expect(page.getByTestId('account')).toContainText('Bob');
  await page.getByTestId('select-span').press('Enter');
  await expect(page.locator('.selected-span')).toBeVisible();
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
