import { existsSync } from 'node:fs';
import { defineConfig } from '@playwright/test';
import { launchOptions, pageAddress, SLOWDOWN, VIEWPORTS } from './browser.mjs';

// Full Chromium renders its toolbar even when headless. The headless shell saves over a second per test.
const options = launchOptions();
const shell = `${options.executablePath}-headless-shell`;
if (existsSync(shell)) options.executablePath = shell;
// Smooth scrolling follows the wall clock.
options.args.push('--disable-smooth-scrolling');

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.mjs',
  outputDir: '../../test-results',
  fullyParallel: true,
  // Retries would hide races in the page.
  retries: 0,
  workers: 2,
  // These limits only end a test that hangs. A slow or busy machine must stay far below them.
  timeout: 240_000 * SLOWDOWN,
  expect: { timeout: 60_000 * SLOWDOWN },
  forbidOnly: Boolean(process.env.CI),
  reporter: 'list',
  use: {
    baseURL: pageAddress(),
    launchOptions: options,
    actionTimeout: 60_000 * SLOWDOWN,
    viewport: VIEWPORTS.desk,
    locale: 'en-GB',
    timezoneId: 'UTC',
    // It would hide requests from `page.route`. offline.spec.mjs allows it.
    serviceWorkers: 'block',
    screenshot: 'only-on-failure',
  },
});
