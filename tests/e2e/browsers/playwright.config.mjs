// Configures `cargo xtask browsers`, which tests the Debian browsers that Playwright can't drive. Playwright
// is only the test runner; firefox.mjs and webkit.mjs control the browsers.

import { defineConfig } from '@playwright/test';

export default defineConfig({
  testDir: '.',
  testMatch: '*.story.mjs',
  outputDir: '../../../test-results/browsers',
  retries: 0,
  // One worker per browser.
  workers: 2,
  timeout: 120_000,
  expect: { timeout: 30_000 },
  forbidOnly: Boolean(process.env.CI),
  reporter: 'list',
  projects: [
    { name: 'Firefox', use: { engine: 'firefox' } },
    { name: 'WebKit', use: { engine: 'webkit' } },
    { name: 'Chromium', use: { engine: 'chromium' }, testMatch: 'single_file.story.mjs' },
  ],
});
