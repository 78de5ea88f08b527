// Lessons in the part of a phone's screen that its browser shows.

import { readFileSync } from 'node:fs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, nextFrame, open } from './helpers.mjs';
import { lessonMoments } from './lesson_moments.mjs';

const NAMES = JSON.parse(readFileSync(new URL('../../www/lessons.json', import.meta.url))).map(({ name }) => name);

test.use({ hasTouch: true });

function measure() {
  const box = (selector) => document.querySelector(selector)?.getBoundingClientRect();
  const sizes = [...document.querySelectorAll('.stage-picture text')].map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a);
  return {
    sizes: box('.stage') && sizes.map((size) => Math.round(size * 10) / 10),
    showsQuestion: box('.stage')?.top >= 0 && box('.lesson-asks')?.bottom <= box('.lesson-nav').top && box('.lesson-onward').bottom <= innerHeight,
  };
}

for (const name of sample(NAMES, 'more-nodes')) {
  test(`${name} has readable text, and shows each question with its picture`, async ({ page }) => {
    await open(page, { viewport: 'phone', fragment: `lesson=${name}`, reducedMotion: 'reduce' });
    for await (const { step, part } of lessonMoments(page)) {
      const { sizes, showsQuestion } = await page.evaluate(measure);
      // A closing table takes the stage's place.
      if (!sizes) continue;
      expect.soft(sizes.length, `step ${step}`).toBeGreaterThan(0);
      expect.soft(Math.min(...sizes), `step ${step}`).toBeGreaterThanOrEqual(11);
      if (part === 'asks') expect.soft(showsQuestion, `step ${step}`).toBe(true);
    }
  });
}

test('More shows playback and the other tools, and stays under the finger', async ({ page }) => {
  await open(page, { viewport: 'phone', fragment: 'lesson=quorum&step=2' });
  const more = page.getByTestId('lesson-more');
  const place = await more.boundingBox();
  for (const visible of [false, true, false]) {
    for (const name of ['play', 'lesson-free']) await expect(page.getByTestId(name)).toBeVisible({ visible });
    expect(await more.boundingBox()).toEqual(place);
    if (visible) await axe(page);
    await more.press('Enter');
  }
});

test('a picture that needs more room makes the page scroll to the last answer', async ({ page }) => {
  await open(page, { viewport: 'phone', fragment: 'lesson=more-nodes&step=2', reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 360, height: 560 });
  await nextFrame(page);
  expect(Math.min(...(await page.evaluate(measure)).sizes)).toBeGreaterThanOrEqual(11);
  await page.mouse.move(180, 120);
  await page.mouse.wheel(0, 600);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  await expect(page.getByTestId('lesson-onward')).toBeInViewport({ ratio: 1 });
  await page.getByTestId('answer').last().tap();
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-part', 'reveals');
});
