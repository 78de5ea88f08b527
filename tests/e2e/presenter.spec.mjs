// Presenting: the QR code, the blank screen, the presenter view and clickers.

import decodeQR from 'qr/decode.js';
import { clientIs, isPaused } from './checks.mjs';
import { sample, THOROUGH } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { handOf } from './hand.mjs';
import { axe, open, started, targets, THEMES, VIEWPORTS } from './helpers.mjs';
import { finish, press } from './runs.mjs';
import { says } from './sentences.mjs';
import { opened } from './states.mjs';

/** Decodes the QR code in a screenshot of `part`. */
async function readCode(page, part) {
  const picture = (await part.screenshot()).toString('base64');
  const { width, height, letters } = await page.evaluate(async (base64) => {
    const image = new Image();
    image.src = `data:image/png;base64,${base64}`;
    await image.decode();
    const { width, height } = image;
    const context = new OffscreenCanvas(width, height).getContext('2d');
    context.drawImage(image, 0, 0);
    const { data } = context.getImageData(0, 0, width, height);
    return { width, height, letters: new TextDecoder('latin1').decode(data.filter((_, place) => place % 4 === 0).map((red) => (red > 127 ? 49 : 48))) };
  }, picture);
  const data = Uint8Array.from([...letters].flatMap((letter) => Array(3).fill(letter === '1' ? 255 : 0)));
  return decodeQR({ width, height, data });
}

const code = (page) => page.getByTestId('link-code');

for (const viewport of sample(Object.keys(VIEWPORTS), 'phone')) {
  test(`Q shows a code on a ${viewport} that opens this run at this moment`, async ({ page }) => {
    await open(page, { viewport, reducedMotion: 'reduce' });
    await press(page, 'put-0');
    await finish(page);
    await page.keyboard.press('ArrowLeft');
    const now = await page.getByTestId('now').innerText();
    await page.keyboard.press('q');
    await expect(code(page)).toBeVisible();
    const link = await page.getByTestId('link-code-link').innerText();
    for (const colorScheme of sample(THEMES, 'dark')) {
      await page.emulateMedia({ colorScheme });
      expect(await readCode(page, page.getByTestId('link-code-picture'))).toBe(link);
      await axe(page);
    }
    await targets(page);
    await page.keyboard.press('q');
    await expect(code(page)).toHaveCount(0);
    await page.goto('about:blank');
    await page.goto(link);
    await started(page);
    await expect(page.getByTestId('now')).toHaveText(now);
    await isPaused(page);
  });
}

test('Share leads to the code, and Escape gives the focus back', async ({ page }) => {
  await open(page);
  await page.getByTestId('share').click();
  await page.getByTestId('show-code').click();
  await expect(code(page)).toBeVisible();
  await expect(page.getByTestId('share-menu')).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(code(page)).toHaveCount(0);
  await expect(page.getByTestId('share')).toBeFocused();
  // After a mouse click, Space starts playback instead of pressing Share again.
  await page.keyboard.press('Space');
  await expect(page.getByTestId('share-menu')).toBeHidden();
  // A clicker's Next also closes the QR code, without stepping.
  await page.keyboard.press('q');
  await expect(code(page)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(code(page)).toHaveCount(0);
  await expect(page.getByTestId('now')).toHaveText('0.000 s');
});

test('a blank screen hides everything, and any key or press brings back the same picture', async ({ page }) => {
  await open(page, { reducedMotion: 'reduce' });
  await press(page, 'put-0');
  await finish(page);
  const now = await page.getByTestId('now').innerText();
  const blank = page.getByTestId('blank');
  const shade = () => blank.evaluate((element) => getComputedStyle(element).backgroundColor);
  const back = ['.', 'b', 'w', 'PageDown', 'Escape', 'u'];
  for (const [key, color] of [['.', 'rgb(0, 0, 0)'], ['b', 'rgb(0, 0, 0)'], ['w', 'rgb(255, 255, 255)']]) {
    for (const end of back.splice(0, 2)) {
      await page.keyboard.press(key);
      await expect(blank).toBeVisible();
      expect(await shade()).toBe(color);
      if (THOROUGH || end === 'u') await axe(page);
      await page.keyboard.press(end);
      await expect(blank).toHaveCount(0);
      await expect(page.getByTestId('now')).toHaveText(now);
    }
  }
  await page.keyboard.press('b');
  await expect(blank).toBeVisible();
  await page.mouse.click(700, 400);
  await expect(blank).toHaveCount(0);
  await expect(page.getByTestId('node-menu')).toHaveCount(0);
});

test('a run that is too long for a code is offered as a link and as a file', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  // Pseudorandom numbers, which compress poorly.
  let state = 1;
  const item = () => String((state = (state * 48_271) % 2_147_483_647));
  const script = Array.from({ length: 200 }, () => ({ put: { client: 'Alice', key: 'cart:42', value: [item(), item()] } }));
  await open(page, { fragment: opened({ clients: ['Alice'], script }, 0), reducedMotion: 'reduce' });
  await page.keyboard.press('q');
  await says(code(page).locator('p').first(), 'sharing: too long for a code');
  await expect(page.getByTestId('link-code-picture')).toHaveCount(0);
  await axe(page);
  await page.getByTestId('copy-code-link').click();
  await says(code(page).getByRole('status'), 'sharing: copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toBe(await page.getByTestId('link-code-link').innerText());
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByTestId('save-code').click(),
  ]);
  expect(download.suggestedFilename()).toMatch(/\.json$/);
});

test('the presenter view leaves the ring and time, large, and a reload stays in it', async ({ page }) => {
  await open(page, { reducedMotion: 'reduce' });
  await press(page, 'put-0');
  await finish(page);
  const now = await page.getByTestId('now').innerText();
  await page.keyboard.press('v');
  await expect(page.getByTestId('bar')).toBeVisible();
  for (const part of ['.top-bar', '.log-card']) await expect(page.locator(part)).toBeHidden();
  const small = await page.evaluate(() =>
    [...document.querySelectorAll('.stage-picture text, .caption-text, .bar .button')]
      .filter((text) => text.textContent.trim() && text.checkVisibility({ visibilityProperty: true }))
      .filter((text) => Number.parseFloat(getComputedStyle(text).fontSize) < 18)
      .map((text) => `${text.textContent} ${getComputedStyle(text).fontSize}`),
  );
  expect(small, 'the back row reads it').toEqual([]);
  await axe(page);
  await press(page, 'present-blank');
  await expect(page.getByTestId('blank')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('blank')).toBeHidden();
  await press(page, 'present-code');
  await expect(code(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await page.waitForLoadState('networkidle');
  await page.reload();
  await started(page);
  await expect(page.getByTestId('bar')).toBeVisible();
  await expect(page.getByTestId('now')).toHaveText(now);
  await press(page, 'present-end');
  await expect(page.locator('.top-bar')).toBeVisible();
  await page.goto('about:blank');
  await open(page, { fragment: 'lesson=siblings&step=2&present=1' });
  await expect(page.getByTestId('present-end')).toBeVisible();
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-part', 'asks');
  await expect(page.getByTestId('lesson-asks')).toBeVisible();
});

/** Returns the diameter of the circle through the centers of the first three discs. */
async function ringDiameter(page) {
  const [a, b, c] = await page.getByTestId(/^node-\d$/).evaluateAll((nodes) =>
    nodes.map((node) => node.getBoundingClientRect()).map(({ x, y, width, height }) => [x + width / 2, y + height / 2]));
  const side = (from, to) => Math.hypot(from[0] - to[0], from[1] - to[1]);
  const twiceTheArea = Math.abs((b[0] - a[0]) * (c[1] - a[1]) - (c[0] - a[0]) * (b[1] - a[1]));
  return (side(a, b) * side(b, c) * side(c, a)) / twiceTheArea;
}

test('the ring takes the height of a laptop and of a projector', async ({ page }) => {
  await open(page, { calm: true });
  await page.setViewportSize({ width: 1366, height: 650 });
  await expect.poll(async () => (await page.getByTestId('stage').boundingBox()).height).toBeLessThan(500);
  await press(page, 'put-0');
  await finish(page);
  expect(await ringDiameter(page)).toBeGreaterThanOrEqual(330);
  await open(page, { calm: true, viewport: 'hall', fragment: 'present=1' });
  await expect.poll(() => ringDiameter(page)).toBeGreaterThanOrEqual(420);
});

test('the keyboard splits the network, shows a stale read and heals, and the stage keeps the screen', async ({ page }) => {
  const hand = handOf(page, 'keys');
  await hand.open({ calm: true, viewport: 'hall', fragment: 'present=1' });
  const stage = await page.getByTestId('stage').boundingBox();
  expect(stage.width).toBe(page.viewportSize().width);
  await hand.press('more');
  await axe(page);
  await hand.press('split');
  await hand.press('open-client-0');
  await expect(page.getByTestId('coordinator-0')).toBeVisible();
  await axe(page);
  await hand.press('put-0');
  await expect(page.locator('.side'), 'a request closes the card').toBeHidden();
  await finish(page);
  await hand.press('get-1');
  await finish(page);
  await clientIs(page, 1, 'stale');
  expect(await page.getByTestId('stage').boundingBox()).toEqual(stage);
  await hand.press('heal-all');
  await expect(page.getByTestId('heal-all')).toHaveCount(0);
  await hand.press('menu-actions');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('open-steps')).toBeFocused();
});

// The keys that two common clickers send for back, next, start/stop and blank screen.
const CLICKERS = {
  'Logitech R400': { back: 'PageUp', on: 'PageDown', show: ['F5', 'Escape'], black: '.' },
  'Kensington K33374': { back: 'PageUp', on: 'PageDown', show: ['F5', 'Escape'], black: 'b' },
};

for (const [clicker, keys] of sample(Object.entries(CLICKERS), 'Logitech R400')) {
  test(`a ${clicker} steps, blanks the screen, and does no harm`, async ({ page }) => {
    await open(page, { reducedMotion: 'reduce' });
    await press(page, 'put-0');
    await finish(page);
    await page.keyboard.press('v');
    const now = page.getByTestId('now');
    const end = await now.innerText();
    await page.keyboard.press(keys.back);
    await expect(now).not.toHaveText(end);
    const before = await now.innerText();
    await page.keyboard.press(keys.black);
    await expect(page.getByTestId('blank')).toBeVisible();
    await page.keyboard.press(keys.black);
    await expect(page.getByTestId('blank')).toBeHidden();
    await expect(now, 'the key that ends it does nothing else').toHaveText(before);
    // The start/stop button sends F5, which reloads the page.
    for (const key of keys.show) {
      await page.keyboard.press(key);
      if (key === 'F5') await page.reload();
      await started(page);
      await expect(now).toHaveText(before);
    }
    await page.keyboard.press(keys.on);
    await expect(now).not.toHaveText(before);
  });
}

for (const viewport of sample(['desk', 'projector'], 'projector')) {
  test(`a lesson without inspectors gives the stage all the width beside the words, on a ${viewport}`, async ({ page }) => {
    await open(page, { viewport, fragment: 'lesson=stale-read&step=2&present=1' });
    const words = await page.locator('.lesson-side').boundingBox();
    for (const part of ['.stage', '.transport']) {
      const { width } = await page.locator(part).boundingBox();
      expect(width, part).toBeCloseTo(VIEWPORTS[viewport].width - words.width, 0);
    }
  });
}
