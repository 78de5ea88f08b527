// Saves a screenshot of every state, size and theme. Run it with `cargo xtask screens DIR`.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { launchOptions, pageAddress, ROOMS, SCREENS, THEMES, VIEWPORTS } from './browser.mjs';
import { open } from './helpers.mjs';
import { MOMENTS, STATES } from './states.mjs';

const folder = process.argv[2];
if (!folder) {
  throw new Error('name the folder that the pictures go to');
}
mkdirSync(folder, { recursive: true });
const browser = await chromium.launch(launchOptions());
for (const state of STATES) {
  for (const viewport of Object.keys(VIEWPORTS)) {
    for (const theme of THEMES) {
      const context = await browser.newContext({ locale: 'en-GB', timezoneId: 'UTC' });
      const page = await context.newPage();
      await open(page, { theme, viewport, fragment: state.fragment });
      await state.steps(page);
      const file = join(folder, `${state.name}-${viewport}-${theme}.png`);
      await page.screenshot({ path: file, animations: 'disabled' });
      console.log(file);
      await context.close();
    }
  }
}
for (const viewport of Object.keys(SCREENS)) {
  for (const theme of THEMES) {
    const page = await browser.newPage();
    await open(page, { theme, viewport, fragment: ROOMS.includes(viewport) ? 'present=1' : '' });
    for (const [name, fragment] of Object.entries(MOMENTS)) {
      await page.goto(`${pageAddress()}#${fragment}`);
      await page.getByTestId('stage').screenshot({ path: join(folder, `stage-${name}-${viewport}-${theme}.png`) });
    }
    await page.close();
  }
}
await browser.close();
