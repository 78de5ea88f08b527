// Configures `cargo xtask installed`. Each project is named after the folder of its install.

import { defineConfig } from '@playwright/test';
import { launchOptions } from '../browser.mjs';

export default defineConfig({
  testDir: '.',
  testMatch: ['program.mjs', 'released.mjs'],
  outputDir: '../../../test-results/installed',
  workers: 2,
  timeout: 120_000,
  expect: { timeout: 30_000 },
  forbidOnly: Boolean(process.env.CI),
  reporter: 'list',
  use: { launchOptions: launchOptions() },
  projects: [{ name: 'git' }, { name: 'package' }],
});
