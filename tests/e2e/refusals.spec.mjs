// A browser may refuse full screen, the clipboard or a lock. The page carries on without an uncaught error.

import { expect, test } from '@playwright/test';
import { errorsOf, nextFrame, open } from './helpers.mjs';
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

let errors;
test.beforeEach(({ page }) => {
  errors = errorsOf(page);
});
test.afterEach(async ({ page }) => {
  // The browser reports an unhandled refusal in a later task.
  await nextFrame(page);
  expect(await page.evaluate(() => window.wasRefused), 'the page should ask').toBe(true);
  expect(errors, 'the browser should report no error').toEqual([]);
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
