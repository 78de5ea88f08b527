// The introduction for first-time visitors, and when it is skipped.

import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, ownClock, reload, targets } from './helpers.mjs';

const CONTROLS_MOST = 3;
const WORDS_MOST = 40;
/** The beats where the intro waits for input, excluding the first. */
const BEATS = ['saved', 'returned', 'conflict', 'merged'];

const story = (page) => page.getByTestId('first-minute');
const onward = (page) => page.getByTestId('first-onward');
const controls = (page) => page.locator(':is(button, a, input, select, [tabindex="0"]):not(.node-button):visible').count();
const wordsIn = async (page, selector) =>
  (await page.locator(selector).filter({ visible: true }).allTextContents()).join(' ').match(/\S+/g).length;

test('a first visit has few controls and words, and a click takes effect within a second', async ({ page }) => {
  const fetched = [];
  page.on('request', (request) => fetched.push(request.url()));
  await ownClock(page);
  await open(page, { bare: true });
  expect(await controls(page)).toBeLessThanOrEqual(CONTROLS_MOST);
  expect(await wordsIn(page, 'h1, h2, p, button, text')).toBeLessThanOrEqual(WORDS_MOST);
  await expect(page.locator('.halo')).toHaveCount(3);
  await page.getByTestId('node-4').click();
  await expect(page.getByTestId('first-detail')).toHaveText(/\bE\b.*\bB\b/);
  await page.getByTestId('node-1').click();
  // The page's clock hasn't moved yet.
  await expect(page.locator('.node.state-down')).toHaveCount(1);
  await page.clock.runFor(1_000);
  await expect(page.locator('.node', { hasText: 'eggs' }).first()).toBeVisible();
  await page.clock.runFor(7_000);
  await expect(story(page)).toHaveAttribute('data-beat', 'saved');
  expect(fetched.filter((address) => address.endsWith('.json'))).toEqual([]);
});

for (const [viewport, theme, hasTouch] of sample([['projector', 'light', false], ['phone', 'dark', true], ['sideways', 'light', true]], 'phone')) {
  test.describe(viewport, () => {
    test.use({ hasTouch });
    test(`the story leads to the lessons by ${hasTouch ? 'touch' : 'keyboard'}`, async ({ page }) => {
      await open(page, { bare: true, viewport, theme });
      const press = async (control) => {
        if (hasTouch) return control.tap();
        await expect(control).toBeFocused();
        await page.keyboard.press('Enter');
      };
      const stage = await page.getByTestId('stage').boundingBox();
      await axe(page);
      await targets(page, hasTouch ? 44 : 24);
      for (let tab = 0; tab < 4 && !hasTouch; tab += 1) await page.keyboard.press('Tab');
      await press(page.getByTestId('node-1'));
      for (const beat of BEATS) {
        await press(onward(page));
        await expect(story(page)).toHaveAttribute('data-beat', beat);
        expect(await controls(page)).toBeLessThanOrEqual(CONTROLS_MOST);
        expect(await wordsIn(page, 'h1, h2, p, button')).toBeLessThanOrEqual(WORDS_MOST);
        expect(await page.getByTestId('stage').boundingBox()).toEqual(stage);
        const toLessons = beat === 'merged' ? 'first-onward' : 'tab-lessons';
        for (const way of ['skip', toLessons]) await expect(page.getByTestId(way)).toBeInViewport({ ratio: 1 });
        await press(onward(page));
      }
      await expect(page.getByTestId('path-next')).toBeVisible();
      await page.getByTestId('tab-sandbox').click();
      await expect(page.getByTestId('controls-0')).toContainText('tea');
      await reload(page);
      await expect(page.getByTestId('controls-0')).toContainText('tea');
    });
  });
}

for (const [who, stored, fragment] of sample([
  ['a visitor of the released version', 'quorumscope.theme', ''],
  ['a link to the workbench', null, 'workbench'],
  ['a link to a run', null, 'example=two-carts'],
], 'a visitor of the released version', 'a link to a run')) {
  test(`${who} never sees it, and the help replays it`, async ({ page }) => {
    await page.addInitScript((name) => {
      if (name) localStorage.setItem(name, 'dark');
      window.sawStory = false;
      new MutationObserver(() => {
        window.sawStory ||= document.querySelector('.first-minute') !== null;
      }).observe(document, { childList: true, subtree: true });
    }, stored);
    await open(page, { bare: true, fragment });
    await page.getByTestId('more').click();
    await page.getByTestId('help').click();
    expect(await page.evaluate(() => window.sawStory)).toBe(false);
    await page.getByTestId('replay-first-minute').click();
    await expect(story(page)).toHaveAttribute('data-beat', 'invite');
    await page.getByTestId('skip').click();
    await expect(page.getByTestId('put-0')).toBeVisible();
  });
}
