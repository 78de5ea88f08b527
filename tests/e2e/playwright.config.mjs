import { existsSync } from 'node:fs';
import { defineConfig } from '@playwright/test';
import { launchOptions, pageAddress, SLOWDOWN, VIEWPORTS } from './browser.mjs';

// Full Chromium renders its toolbar even when headless. The headless shell saves over a second per test.
const options = launchOptions();
const shell = `${options.executablePath}-headless-shell`;
if (existsSync(shell)) options.executablePath = shell;

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.mjs',
  outputDir: '../../test-results',
  fullyParallel: true,
  // Retries would hide races in the page.
  retries: 0,
  workers: 2,
  timeout: 60_000 * SLOWDOWN,
  expect: { timeout: 5_000 * SLOWDOWN },
  forbidOnly: Boolean(process.env.CI),
  reporter: 'list',
  use: {
    baseURL: pageAddress(),
    launchOptions: options,
    actionTimeout: 15_000 * SLOWDOWN,
    viewport: VIEWPORTS.desk,
    locale: 'en-GB',
    timezoneId: 'UTC',
    screenshot: 'only-on-failure',
  },
});
