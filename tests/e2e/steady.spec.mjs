// Updates preserve typed text, focus and the button under the pointer. Time passes only when the user allows
// it.

import { slowDown } from './browser.mjs';
import { captionText } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { story } from './hand.mjs';
import { holdAnimations, open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, press } from './runs.mjs';
import { says } from './sentences.mjs';

test('a typed text outlives a look at another tab, a blank screen and a code', async ({ page }) => {
  await open(page);
  await page.getByTestId('add-item-0').fill('jam');
  await (await reveal(page, 'node-names')).fill('Sx, Sy, Sz');
  await page.locator('#setup-title').focus();
  for (const [key, cover] of [['b', '.blank'], ['q', '.link-code']]) {
    await page.keyboard.press(key);
    await expect(page.locator(cover)).toBeVisible();
    await page.keyboard.press(key);
    await expect(page.locator(cover)).toHaveCount(0);
  }
  await expect(page.getByTestId('node-names')).toHaveValue('Sx, Sy, Sz');
  await page.getByTestId('close-panel').click();
  await expect(page.getByTestId('controls-0')).toContainText('jam');
});

test('the second press of a double click on a node does nothing to it', async ({ page }) => {
  await open(page);
  await holdAnimations(page);
  for (const node of [0, 3, 5]) {
    await page.getByTestId(`node-${node}`).dblclick();
    await expect(page.getByTestId('caption')).toContainClass('is-prompt');
    await says(captionText(page), 'stage: the prompt of an empty run');
    await page.keyboard.press('Escape');
  }
});

test('Undo stays under the pointer while branches come about', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await press(page, 'put-1');
  await finish(page);
  const { x, y, width, height } = await page.getByTestId('undo').boundingBox();
  const isUndo = () =>
    page.evaluate(([left, top]) => document.elementFromPoint(left, top).closest('[data-testid=undo]') !== null, [
      x + width / 2,
      y + height / 2,
    ]);
  for (let undone = 0; undone < 2; undone += 1) {
    expect(await isUndo()).toBe(true);
    await page.mouse.click(x + width / 2, y + height / 2);
  }
  await expect(page.getByTestId('branches')).toBeVisible();
  expect(await isUndo()).toBe(true);
});

test('only the latest failure to open is shown', async ({ page }) => {
  await open(page);
  for (const buffer of ['{}}', '{"version": 1, "x": 1}', 'nothing'].map((text) => Buffer.from(text))) {
    await page.getByTestId('open-field').setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
  }
  await expect(page.locator('.notice')).toHaveCount(1);
});

test('a link may say how the page looks, and nothing else', async ({ page }) => {
  await open(page, { fragment: 'present=1', viewport: 'phone' });
  await page.getByTestId('more').click();
  await expect(page.getByTestId('present-end')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.notice')).toHaveCount(0);
  await page.getByTestId('present-end').click();
  await expect(page.getByTestId('put-0')).toBeVisible();
});

test('a run that was opened at its beginning asks to be played', async ({ page }) => {
  await open(page, { fragment: 'example=two-carts' });
  await expect(page.getByTestId('caption')).toContainClass('is-prompt');
  await says(captionText(page), 'stage: the prompt of an opened run');
});

story('one press skips an hour, and the next action happens at the new time', async (hand, page) => {
  await hand.open();
  await hand.press('get-1');
  await hand.finish();
  await hand.press('wait');
  await hand.press('wait-menu-3600s');
  await expect(page.getByTestId('wait-menu')).toBeHidden();
  await expect(page.getByTestId('now')).toHaveText(/^1 h 0\.\d+ s$/);
  await hand.show('client-0');
  await hand.press('put-0');
  await hand.finish();
  await expect(page.getByTestId('now')).toContainText(/^1 h \d+\.\d+ s/);
});

story('seven nodes of two tokens each are built, with chance from another seed', async (hand, page) => {
  await hand.open();
  await hand.show('system');
  await hand.type('node-names', '7');
  await hand.type('tokens', '2');
  await hand.type('seed', '7');
  await expect(page.locator('.node-button')).toHaveCount(7);
  await expect(page.getByTestId('tokens')).toHaveValue('2');
  await expect(page.getByTestId('seed')).toHaveValue('7');
});

test('focus moves to a neighbor when a pressed button disappears', async ({ page }) => {
  await open(page);
  await press(page, 'group-node-0-2');
  await page.getByTestId('partition-apply').press('Enter');
  await page.getByTestId('heal-group-1').press('Enter');
  await expect
    .poll(() => page.evaluate(() => document.activeElement.closest('[data-testid=partition-card]') !== null))
    .toBe(true);
});

test('a chosen lesson gets focus, even on a slow machine', async ({ page }) => {
  await open(page);
  await page.getByTestId('tab-lessons').click();
  await slowDown(page, 20);
  await page.getByTestId('lesson-row').locator('a[href="#lesson=siblings"]').click();
  await expect(page.getByTestId('lesson-onward')).toBeFocused();
});
