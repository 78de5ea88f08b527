// Chromium, for the stories that no spec repeats.

import { launchOptions } from '../browser.mjs';
import { launch } from './puppeteer.mjs';

export function start() {
  const { executablePath, args } = launchOptions();
  // Playwright passes the same flag by default. Chromium needs it to run as root.
  return launch({ executablePath, args: [...args, '--no-sandbox'] });
}
