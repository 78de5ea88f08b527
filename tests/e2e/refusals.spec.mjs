// A browser may refuse full screen, the clipboard, a canvas's pixels or a lock. The page carries on without an uncaught error.

import { expect, test } from './fixtures.mjs';
import { nextFrame, open } from './helpers.mjs';
import { press } from './runs.mjs';
import { notifies, says } from './sentences.mjs';

/** Makes a method of the browser reject its promise. */
async function refuse(page, type, method) {
  await page.addInitScript(([owner, name]) => {
    window[owner].prototype[name] = () => {
      window.wasRefused = true;
      return Promise.reject(new DOMException('not granted', 'NotAllowedError'));
    };
  }, [type, method]);
}

test.afterEach(async ({ page }) => {
  // The browser reports an unhandled refusal in a later task.
  await nextFrame(page);
  expect(await page.evaluate(() => window.wasRefused), 'the page should ask').toBe(true);
});

test('the presenter view opens and closes without full screen', async ({ page }) => {
  await refuse(page, 'Element', 'requestFullscreen');
  await open(page);
  await page.keyboard.press('v');
  await press(page, 'present-end');
  await expect(page.getByTestId('share')).toBeVisible();
});

test('the presenter view closes even if full screen stays', async ({ page }) => {
  await refuse(page, 'Document', 'exitFullscreen');
  await open(page);
  await page.keyboard.press('v');
  await expect(page.locator(':fullscreen')).toBeAttached();
  await press(page, 'present-end');
  await expect(page.getByTestId('share')).toBeVisible();
});

test('full screen asks for Escape in both ways, and opens although both locks are refused', async ({ page }) => {
  await page.addInitScript(() => {
    window.locks = [];
    const refuseLock = (lock, name) => {
      window.locks.push(lock);
      window.wasRefused = true;
      return Promise.reject(new DOMException('no lock', name));
    };
    const enter = Element.prototype.requestFullscreen;
    Element.prototype.requestFullscreen = function (options) {
      return options?.keyboardLock ? refuseLock(options.keyboardLock, 'NotSupportedError') : enter.call(this);
    };
    navigator.keyboard.lock = (keys) => refuseLock(keys, 'InvalidStateError');
  });
  await open(page);
  await page.keyboard.press('v');
  await expect(page.locator(':fullscreen')).toBeAttached();
  expect(await page.evaluate(() => window.locks)).toEqual(['browser', ['Escape']]);
});

test('a browser that scrambles pixels gets an SVG, and a PNG only with faint noise', async ({ page }) => {
  const files = [];
  page.on('download', (file) => files.push(file.suggestedFilename().split('.').pop()));
  await page.addInitScript(() => {
    window.noise = 128;
    const read = CanvasRenderingContext2D.prototype.getImageData;
    CanvasRenderingContext2D.prototype.getImageData = function (...area) {
      window.wasRefused = true;
      const pixels = read.apply(this, area);
      pixels.data.set(pixels.data.map((byte) => byte ^ window.noise));
      return pixels;
    };
  });
  await open(page, { fragment: 'example=quorum&at=120000', calm: true });
  const status = page.getByTestId('share-dialog').getByRole('status');
  for (const [entry, button] of [['export-steps', 'share-action'], ['export-gif', 'share-action'], ['export-copy', 'copy-picture'], ['export-copy', 'share-action']]) {
    for (const name of ['share', entry, button]) await press(page, name);
    await says(status, 'sharing: the browser scrambles pictures', 'SVG');
    await press(page, 'share-close');
  }
  for (const name of ['share', 'export']) await press(page, name);
  for (const [index, noise] of [[1, 128], [0, 1]]) {
    await page.evaluate((bits) => Object.assign(window, { noise: bits }).noise, noise);
    await page.getByTestId('export-format').selectOption({ index });
    await Promise.all([page.waitForEvent('download'), press(page, 'share-action')]);
  }
  expect(files).toEqual(['svg', 'png']);
});

test('the page starts without its lock', async ({ page }) => {
  await refuse(page, 'LockManager', 'request');
  await open(page);
  await expect(page.getByTestId('put-0')).toBeVisible();
});

test.describe('without the clipboard', () => {
  test.beforeEach(({ page }) => refuse(page, 'Clipboard', 'writeText'));

  test('Share and its HTML say that nothing was copied', async ({ page }) => {
    await open(page);
    await press(page, 'share');
    await notifies(page, 'warning', 'copying fails');
    await press(page, 'embed');
    await press(page, 'share-action');
    await says(page.getByTestId('share-dialog').getByRole('status'), 'sharing: the HTML is not copied');
  });

  test('the QR code says that its link was not copied', async ({ page }) => {
    await open(page);
    await page.keyboard.press('q');
    await press(page, 'copy-code-link');
    await says(page.getByTestId('link-code').getByRole('status'), 'sharing: the link is not copied');
  });

  test('homework says that its link was not copied', async ({ page }) => {
    await open(page, { fragment: 'homework' });
    await page.getByTestId('set-write-all').check();
    await page.locator('.homework-link').getByRole('button').click();
    await says(page.locator('.notice.is-warning .notice-text'), 'sharing: the homework is not copied');
  });
});
