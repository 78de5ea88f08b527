// Saves screenshots of one link or state. Run it with `cargo xtask look`.

import { mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { chromium } from '@playwright/test';
import { launchOptions, SCREENS } from './browser.mjs';
import { errorsOf, open } from './helpers.mjs';
import { lessonMoments } from './lesson_moments.mjs';
import { stateOf, STATES } from './states.mjs';

/** @type {{link: string, file: ?string, state: ?string, steps: boolean, sizes: string[], themes: string[], folder: string}} */
const wanted = JSON.parse(process.argv[2]);

/**
 * @param {string} problem
 * @returns {never}
 */
function refuse(problem) {
  console.error(`error: ${problem}`);
  process.exit(1);
}

/**
 * Returns a key of `SCREENS`, after adding a size in pixels to them.
 * @param {string} size
 */
function screenOf(size) {
  const [, width, height] = /^(\d+)x(\d+)$/.exec(size) ?? [];
  if (width) SCREENS[size] = { width: Number(width), height: Number(height) };
  if (!Object.hasOwn(SCREENS, size)) refuse(`unknown size "${size}"; use ${Object.keys(SCREENS).join(', ')} or one like 800x600`);
  return size;
}

/** @returns {{name: string, fragment?: string, bare?: boolean, calm?: boolean, steps?: Function}} */
function subject() {
  if (wanted.state) {
    const names = STATES.map((state) => state.name).join(', ');
    return stateOf(wanted.state) ?? refuse(`unknown state "${wanted.state}"; use one of ${names}`);
  }
  // A link shows its cards folded, as a visitor gets them.
  if (wanted.file) {
    const fragment = `run=${encodeURIComponent(readFileSync(wanted.file, 'utf8'))}`;
    return { name: basename(wanted.file, '.json'), fragment, calm: true };
  }
  const fragment = wanted.link.slice(wanted.link.indexOf('#') + 1);
  const name = fragment.replace(/[^a-z0-9]+/gi, '-').slice(0, 40) || 'first-visit';
  return { name, fragment, bare: !fragment, calm: true };
}

/**
 * Replaces a lesson with the screenshots of its steps.
 * @param {import('@playwright/test').Page} page
 */
async function showContactSheet(page) {
  if (!(await page.getByTestId('lesson').count())) refuse('--steps needs a link to a lesson, such as lesson=quorum');
  const pictures = [];
  for await (const { step } of lessonMoments(page)) {
    const picture = await page.screenshot({ animations: 'disabled' });
    pictures.push(`<img alt="Step ${step}" src="data:image/png;base64,${picture.toString('base64')}">`);
  }
  await page.goto('about:blank');
  await page.setViewportSize({ width: 2_800, height: 100 });
  await page.setContent(`<body style="display: flex; flex-wrap: wrap; gap: 8px; background: gray">${pictures.join('')}`);
}

const { name, steps, fragment, bare, calm } = subject();
const screens = wanted.sizes.map(screenOf);
mkdirSync(wanted.folder, { recursive: true });
const browser = await chromium.launch(launchOptions());
for (const viewport of screens) {
  for (const theme of wanted.themes) {
    const page = await browser.newPage({ locale: 'en-GB', timezoneId: 'UTC' });
    const errors = errorsOf(page.context());
    await open(page, { theme, viewport, fragment, bare, calm });
    await page.waitForLoadState('networkidle');
    await steps?.(page);
    const file = join(wanted.folder, `${name}-${viewport}-${theme}.png`);
    if (wanted.steps) await showContactSheet(page);
await page.screenshot({ path: file, fullPage: wanted.steps, animations: 'disabled' });
    for (const error of errors) console.error(`The page reported an error: ${error}`);
    console.log(file);
    await page.close();
  }
}
await browser.close();
