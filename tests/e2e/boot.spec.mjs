// If the app fails to start, the page shows an error instead of staying blank.

import { chromium } from '@playwright/test';
import { launchOptions, pageAddress } from './browser.mjs';
import { sample } from './effort.mjs';
import { expect, failedLoad, test } from './fixtures.mjs';
import { axe, started, VIEWPORTS } from './helpers.mjs';
import { hold, says } from './sentences.mjs';
import { stateOf } from './states.mjs';

/** Checks the alert text, ignoring the browser's error message in parentheses. */
async function explains(page, cause) {
  await expect(page.locator('[data-boot] [role=alert]')).toBeVisible();
  const text = await page.locator('[data-boot] [role=alert]').textContent();
  hold(`boot: ${cause}`, text.replace(/ \(.*/s, ''));
}

/** Matches the cause, which the page logs before it explains. */
const CAUSE = /^console: \w*Error: /;

const PARTS = [
  ['wasm', '**/*.wasm', /\.wasm/],
  ['JavaScript around it', '**/quorumscope-*.js', /quorumscope-.*\.js/],
];

for (const [part, pattern, file] of sample(PARTS, 'wasm')) {
  test(`says so when the ${part} is missing`, async ({ page, pageErrors }) => {
    pageErrors.allow(failedLoad(file), CAUSE);
    await page.route(pattern, (route) => route.fulfill({ status: 404, body: 'not here' }));
    await page.goto('');
    await explains(page, 'the program did not load');
    await axe(page);
  });
}

for (const [part, pattern, file] of sample(PARTS, 'JavaScript around it')) {
  test(`says so when the ${part} is blocked`, async ({ page, pageErrors }) => {
    pageErrors.allow(failedLoad(file), CAUSE);
    await page.route(pattern, (route) => route.abort('blockedbyclient'));
    await page.goto('');
    await explains(page, 'the program did not load');
  });
}

test('says so when the wasm came damaged', async ({ page, pageErrors }) => {
  pageErrors.allow(CAUSE);
  await page.route('**/*.wasm', async (route) => {
    const response = await route.fetch();
    const body = await response.body();
    body.fill(0, body.length >> 1);
    await route.fulfill({ response, body });
  });
  await page.goto('');
  await explains(page, 'the program did not load');
});

test('says so when the browser has no WebAssembly', async ({ page }) => {
  await page.addInitScript(() => {
    delete window.WebAssembly;
  });
  await page.goto('');
  await explains(page, 'no WebAssembly');
});

test('says so when the browser is too old, and shows nothing else', async ({ page }) => {
  await page.addInitScript(() => {
    delete HTMLElement.prototype.popover;
  });
  await page.goto('');
  await explains(page, 'the browser is too old');
  await expect(page.locator('.page')).toHaveCount(0);
});

test('explains itself where JavaScript is switched off', async ({ browser, baseURL, pageErrors }) => {
  pageErrors.allow(/^request: .*\.js csp$/);
  const context = await browser.newContext({ javaScriptEnabled: false, viewport: VIEWPORTS.desk });
  const page = await context.newPage();
  await page.goto(baseURL);
  await says(page.locator('noscript p'), 'boot: no JavaScript', 'JavaScript');
  await context.close();
});

test('draws nothing before its styles are there', async ({ page }) => {
  await page.setViewportSize(VIEWPORTS.desk);
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  await page.route('**/*.css', async (route) => {
    await released;
    await route.continue();
  });
  await page.goto(`#${stateOf('two-leaders').fragment}`, { waitUntil: 'commit' });
  // Give the app enough time to render, in case it doesn't wait for the styles.
  await page.waitForResponse('**/*.wasm').then((response) => response.finished());
  await page.waitForTimeout(1_000);
  expect(await page.evaluate(() => document.querySelectorAll('.page').length)).toBe(0);
  release();
  await started(page);
});

/** Collects the browser's code cache events during a visit, until `awaited` occurs. */
async function codeEvents(context, awaited) {
  const page = await context.newPage();
  const protocol = await context.newCDPSession(page);
  const seen = new Set();
  protocol.on('Tracing.dataCollected', ({ value }) => value.forEach((event) => seen.add(event.name)));
  const traceConfig = { includedCategories: ['disabled-by-default-devtools.timeline', 'v8.wasm'] };
  await expect(async () => {
    const ended = new Promise((resolve) => protocol.once('Tracing.tracingComplete', resolve));
    await protocol.send('Tracing.start', { traceConfig, transferMode: 'ReportEvents' });
    await page.goto(pageAddress());
    await started(page);
    await page.waitForTimeout(2_000);
    await protocol.send('Tracing.end');
    await ended;
    expect([...seen]).toContain(awaited);
  }).toPass();
  return seen;
}

test('a second visit uses the code cached by the first', async ({ pageErrors }, testInfo) => {
  // Make Chromium cache the code as soon as any of it is hot.
  const soon = '--js-flags=--wasm-caching-threshold=1 --wasm-caching-timeout-ms=0';
  const options = { ...launchOptions(), args: [...launchOptions().args, soon] };
  const profile = testInfo.outputPath('profile');
  const first = await chromium.launchPersistentContext(profile, options);
  pageErrors.watch(first);
  await codeEvents(first, 'v8.wasm.cachedModule');
  await first.close();
  const second = await chromium.launchPersistentContext(profile, options);
  pageErrors.watch(second);
  const seen = await codeEvents(second, 'v8.wasm.moduleCacheHit');
  expect([...seen]).not.toContain('v8.wasm.moduleCacheInvalid');
  await second.close();
});
