// Shared helpers for opening the page and checking its accessibility.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect } from '@playwright/test';
import { pageAddress, SCREENS, slowDown } from './browser.mjs';

export { THEMES, VIEWPORTS } from './browser.mjs';

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Pages that use a fake clock. */
const clocked = new WeakSet();

/**
 * Opens the page and waits for the app to start.
 * `viewport` is a key of SCREENS and `theme` one of THEMES. `fragment` defaults to the workbench; `bare`
 * omits it, which shows the intro to a new visitor.
 * The timeline and a phone's sheet are unfolded, because tests read them; `calm` leaves them folded.
 * `panel` (request, replicas or log) starts with that panel in place of the steps.
 * Playback is frozen, so the run moves only by steps and jumps, however slow the machine is. To test
 * playback, use a fake clock (`ownClock`) or real time (`plays`).
 */
export async function open(page, options = {}) {
  const { theme = 'light', viewport = 'desk', reducedMotion = null, plays = false } = options;
  const fragment = options.fragment || (options.bare ? '' : 'workbench');
  if (!plays && !clocked.has(page)) await holdTime(page);
  if (!options.calm && !options.bare) await unfold(page, options.lanes ?? !['phone', 'sideways'].includes(viewport), options.panel);
  await slowDown(page);
  await page.setViewportSize(SCREENS[viewport]);
  await page.emulateMedia({ colorScheme: theme, reducedMotion });
  const address = options.address ?? pageAddress();
  await page.goto(fragment ? `${address}#${fragment}` : address);
  await started(page);
  // On a first visit, most input is deferred until the second part of the Wasm binary has loaded.
  if (!options.early) await expect(page.locator('.loading-status')).toHaveCount(0);
  // The lesson loads after the app starts, and keys don't advance it until then.
  if (fragment.startsWith('lesson=')) await expect(page.getByTestId('lesson')).toBeAttached();
}

/** Starts the tab with a phone's sheet unfolded, the timeline too if `lanes` is set, and `panel` in the side column. */
export async function unfold(page, lanes = true, panel = '') {
  await page.addInitScript((folds) => {
    try {
      sessionStorage['quorumscope.unfolded'] ??= folds;
    } catch {
      // Blank pages and sandboxed frames have no storage.
    }
  }, `sheet ${panel} ${lanes ? 'timeline' : ''}`);
}

/** Waits for the app to replace the loading text. */
export async function started(page) {
  await expect(page.locator('[data-boot]'), 'the program should replace the loading text').toHaveCount(0);
  // The client buttons' positions depend on the stage size, which is measured in the first frame.
  await nextFrame(page);
}

/** Waits for the browser's next layout, even under a fake clock. */
export async function nextFrame(page) {
  await page.evaluate(() => new Promise((done) => new ResizeObserver((_, observer) => done(observer.disconnect())).observe(document.body)));
}

/** Holds CSS animations and transitions at their start. A fake clock doesn't control them. */
export async function holdAnimations(page) {
  const protocol = await page.context().newCDPSession(page);
  await protocol.send('Animation.setPlaybackRate', { playbackRate: 0 });
}

/** Reloads the page and waits for the app to start. */
export async function reload(page) {
  await page.reload();
  await started(page);
}

/** Freezes playback. Frames still fire but no time passes, and reduced-motion ticks never fire. */
async function holdTime(page) {
  await page.addInitScript(() => {
    const ask = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => ask(() => callback(0));
    window.setInterval = () => 0;
    // A notice leaves after six seconds or more. It must stay until the test has looked.
    const wait = window.setTimeout.bind(window);
    window.setTimeout = (callback, delay, ...rest) => (delay >= 6_000 ? 0 : wait(callback, delay, ...rest));
  });
}

/** Installs a fake clock that the test advances. Call it before opening the page. */
export async function ownClock(page) {
  clocked.add(page);
  // The clock runs until it's paused and can't go back, so the moment must be out of any machine's reach.
  await page.clock.pauseAt('2100-01-01T00:00:00Z');
  // The fake clock's timer ids don't fit in 32 bits, unlike a browser's.
  await page.addInitScript(() => {
    for (const [set, clear] of [
      ['setTimeout', 'clearTimeout'],
      ['setInterval', 'clearInterval'],
      ['requestAnimationFrame', 'cancelAnimationFrame'],
    ]) {
      const { [set]: begin, [clear]: end } = window;
      const known = [];
      window[set] = (...parts) => known.push(begin(...parts));
      window[clear] = (number) => end(known[number - 1]);
    }
  });
}

/** Collects what a context's pages report as errors: exceptions, console errors, failed requests. */
export function errorsOf(context) {
  const errors = [];
  context.on('weberror', (report) => errors.push(`exception: ${report.error().message}`));
  context.on('console', (message) => {
    if (message.type() === 'error') errors.push(`console: ${message.text()} (${message.location().url})`);
  });
  context.on('requestfailed', (request) => {
    // Navigating away aborts pending requests.
    if (request.failure()?.errorText === 'net::ERR_ABORTED') return;
    errors.push(`request: ${request.url()} ${request.failure()?.errorText}`);
  });
  return errors;
}

/** Asserts that axe finds no violations of WCAG 2.2 AA or its best practices. `rules` limits the check. */
export async function axe(page, rules) {
  if (await page.evaluate(() => !window.axe)) await page.evaluate(axeSource);
  const violations = await page.evaluate(async (only) => {
    const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
    // Disable transitions so that axe doesn't measure an intermediate color.
    const still = new CSSStyleSheet();
    still.replaceSync('*, *::before, *::after { transition: none !important }');
    document.adoptedStyleSheets.push(still);
    const result = await window.axe.run(document, {
      runOnly: only ?? { type: 'tag', values: tags },
      resultTypes: ['violations'],
      // axe disables this rule by default.
      rules: { 'target-size': { enabled: true } },
    });
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== still);
    return result.violations.flatMap((violation) =>
      violation.nodes.map((node) => `${violation.id}: ${node.target.join(' ')}: ${violation.help}`),
    );
  }, rules);
  expect(violations, 'axe should find no violation').toEqual([]);
}

/**
 * Asserts that every control is at least `minimum` CSS pixels wide and high. Measures the boxes directly,
 * because axe skips SVG elements. Inline links are exempt under WCAG 2.5.8, and a control's size includes
 * its label.
 */
export async function targets(page, minimum = 24) {
  const small = await page.evaluate((least) => {
    const operable =
      'a[href], button, input:not([type=hidden]), select, textarea, summary, ' +
      '[tabindex]:not([tabindex="-1"]), [role=button], [role=link], [role=checkbox], ' +
      '[role=radio], [role=switch], [role=tab], [role=menuitem], [role=option], [role=slider]';
    const inText = (element) => {
      const around = element.parentElement?.closest('p, li, dd, td, label');
      return element.matches('a') && around && around.textContent.trim() !== element.textContent.trim();
    };
    // A `::before` element can extend the control's hit area.
    const pressed = (element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const around = getComputedStyle(element, '::before');
      const [side, up] = around.position === 'absolute' ? [around.left, around.top].map(parseFloat) : [0, 0];
      return new DOMRect(x + Math.min(side, 0), y + Math.min(up, 0), width - 2 * Math.min(side, 0), height - 2 * Math.min(up, 0));
    };
    const boxes = (element) =>
      [pressed(element), ...[...(element.labels ?? [])].map((label) => label.getBoundingClientRect())]
        .filter((box) => box.width > 1 && box.height > 1);
    const found = [];
    for (const element of document.querySelectorAll(operable)) {
      const shown = element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      const parts = shown && !inText(element) ? boxes(element) : [];
      if (parts.length === 0) continue;
      const width = Math.max(...parts.map((box) => box.right)) - Math.min(...parts.map((box) => box.left));
      const height = Math.max(...parts.map((box) => box.bottom)) - Math.min(...parts.map((box) => box.top));
      // Allow 0.01 px for subpixel rounding.
      if (width < least - 0.01 || height < least - 0.01) {
        const name = element.getAttribute('aria-label') ?? element.textContent.trim().slice(0, 40);
        found.push(`${element.tagName.toLowerCase()} "${name}": ${width.toFixed(1)} x ${height.toFixed(1)}`);
      }
    }
    return found;
  }, minimum);
  expect(small, `targets should be at least ${minimum} px wide and high`).toEqual([]);
}
