// Configures `cargo xtask browsers`, which tests the Debian browsers that Playwright can't drive. Playwright
// is only the test runner; firefox.mjs and webkit.mjs control the browsers.

import { defineConfig } from '@playwright/test';

export default defineConfig({
  testDir: '.',
  testMatch: '*.story.mjs',
  outputDir: '../../../test-results/browsers',
  fullyParallel: true,
  retries: 0,
  workers: 2,
  timeout: 240_000,
  expect: { timeout: 30_000, toPass: { timeout: 90_000 } },
  forbidOnly: Boolean(process.env.CI),
  reporter: 'list',
  projects: [
    { name: 'Firefox', use: { engine: 'firefox' } },
    { name: 'WebKit', use: { engine: 'webkit' }, grepInvert: /@offline/ },
    { name: 'Chromium', use: { engine: 'chromium' }, grep: /single_file\.story|@readme/ },
  ],
});
