// What only a browser shows of the core course: pressing, holding, fitting a small phone, and resuming in a new tab.

import { readFileSync } from 'node:fs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, nextFrame, open, targets } from './helpers.mjs';
import { lessonMoments } from './lesson_moments.mjs';

const read = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url)));
const NAMES = read('www/lessons.json').map(({ name }) => name);

test.use({ hasTouch: true });

test('a student kills a node, and playback holds at the answer that decides', async ({ page }) => {
  await open(page, { viewport: 'phone', fragment: 'lesson=quorum&step=5', plays: true });
  const onward = page.getByTestId('lesson-onward');
  await axe(page);
  await page.getByTestId('power-0').tap();
  await expect(onward).toHaveAttribute('data-does', 'next');
  await expect(page.locator('.disc.is-down')).toHaveCount(1);
  await onward.tap();
  await page.getByTestId('answer').first().tap();
  await expect(page.getByTestId('lesson-held')).toBeVisible();
  await expect(page.locator('.flight.is-selected')).toHaveCount(1);
  await axe(page);
  await onward.press('Enter');
  await expect(page.getByTestId('lesson-reveal')).toHaveClass(/is-over/);
});

for (const name of sample(NAMES.slice(1, 9), 'ring')) {
  test(`${name} keeps one stage from its first step to its puzzle`, async ({ page }) => {
    await open(page, { viewport: 'phone', fragment: `lesson=${name}` });
    const first = await page.locator('.stage-room').boundingBox();
    for await (const { step } of lessonMoments(page)) {
      expect(await page.locator('.stage-room').boundingBox(), `step ${step}`).toEqual(first);
    }
  });
}

test("every puzzle's buttons are on a small phone's screen, and nothing has to be typed", async ({ page }) => {
  test.slow();
  await open(page, { viewport: 'phone', fragment: 'lessons' });
  await page.setViewportSize({ width: 360, height: 560 });
  for (const name of NAMES) {
    const { title, lesson } = read(`lessons/${name}.json`);
    if (!lesson.puzzle) continue;
    await page.evaluate((link) => window.location.replace(link), `#lesson=${name}&step=${lesson.steps.length + 1}`);
    await expect(page.getByTestId('lesson').getByRole('heading', { includeHidden: true })).toHaveText(title);
    await nextFrame(page);
    await expect(page.locator('.pad'), name).toBeAttached();
    await expect(page.locator('.pad input'), name).toHaveCount(0);
    const hidden = await page.locator('.pad :is(button, select):visible').evaluateAll((all) => {
      const { top } = document.querySelector('.lesson-nav').getBoundingClientRect();
      return all.map((one) => one.getBoundingClientRect()).filter((box) => box.bottom > top || box.right > innerWidth).length;
    });
    expect(hidden, name).toBe(0);
    expect.soft((await page.locator('.stage-room').boundingBox()).height, name).toBeGreaterThanOrEqual(200);
    if (name === 'stale-read') await targets(page, 44);
  }
});

test('a new tab resumes at a puzzle that buttons alone have solved', async ({ page, context }) => {
  await open(page, { viewport: 'phone', fragment: 'lesson=hinted-handoff&step=8' });
  for (const button of ['side-1', 'side-2', 'pad-cut', 'put-0', 'via-1', 'get-1']) {
    await page.getByTestId(button).press('Enter');
    await page.keyboard.press('End');
  }
  await expect(page.getByTestId('puzzle-solved')).toBeVisible();
  await axe(page);
  const other = await context.newPage();
  await other.goto('');
  await other.getByTestId('earlier-attempt').click();
  await expect(other.getByTestId('puzzle-solved')).toBeVisible();
});

test('the progress bar leads to seen steps, and the end to the next lesson', async ({ page }) => {
  await open(page, { viewport: 'phone', fragment: 'lesson=ring&step=8' });
  const [steps, card] = ['lesson-steps', 'lesson'].map((name) => page.getByTestId(name));
  await expect(page.getByTestId('next-problem')).toBeInViewport({ ratio: 1 });
  await axe(page);
  await targets(page, 44);
  await steps.selectOption({ index: 2 });
  await steps.press('ArrowDown');
  await expect(card).toHaveAttribute('data-step', '4');
  await page.getByTestId('lesson-back').click();
  await expect(steps).toHaveValue('2');
  await steps.press('End');
  await page.getByTestId('lesson-onward').press('Enter');
  await expect(page).toHaveURL(/lesson=any-node/);
  await expect(page.getByTestId('lesson-onward')).toBeFocused();
});
