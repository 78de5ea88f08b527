// A step of `cargo xtask dist`: presses the buttons inside `data-early` on an instrumented build, and writes
// a profile of the functions that ran in each visit. See docs/first-load.md.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { launchOptions, pageAddress, SCREENS } from './browser.mjs';
import { firstPictures } from './first_pictures.mjs';

const CLICKS_MOST = 30;

/** `ticks` is the wait after each click, in tenths of a second of the page's clock. */
const MANNERS = [
  { screen: 'desk', ticks: 120 },
  { screen: 'phone', ticks: 6 },
  { screen: 'sideways', ticks: 0 },
  { screen: 'projector', ticks: 25, reducedMotion: 'reduce' },
];

const ODD_SIZES = [[200, 300], [320, 480], [480, 240], [768, 1024], [2560, 1440]].map(([width, height]) => ({ width, height }));

/** Replaces the page's clock, so that the profile doesn't depend on this machine's speed. */
function installClock() {
  const timers = new Map();
  let [now, lastId] = [0, 0];
  const schedule = (callback, delay = 0, repeats = false) => {
    timers.set(++lastId, { callback, due: now + delay, delay, repeats });
    return lastId;
  };
  const frame = requestAnimationFrame.bind(window);
  window.requestAnimationFrame = window.setTimeout = (callback, delay) => schedule(callback, delay);
  window.setInterval = (callback, delay) => schedule(callback, delay, true);
  window.cancelAnimationFrame = window.clearTimeout = window.clearInterval = (id) => timers.delete(id);
  window.advance = async (ticks) => {
    // Resize observers report between two real frames.
    await new Promise((resolve) => frame(() => frame(resolve)));
    for (let tick = 0; tick < ticks; tick += 1) {
      now += 100;
      for (const [id, timer] of [...timers]) {
        if (timer.due > now || !timers.has(id)) continue;
        if (timer.repeats) timer.due += timer.delay;
        else timers.delete(id);
        await timer.callback(now);
      }
    }
  };
}

/** Clicks `data-early` buttons, starting at index `start`, until none remain. Returns the initial count. */
async function clickThrough([start, ticks, most]) {
  const buttons = () => [...document.querySelectorAll('[data-early] button:not([hidden])')];
  await window.advance(ticks);
  const choices = buttons().length;
  if (choices === 0) throw new Error('the first picture has no button inside data-early');
  for (let clicks = 0; buttons().length > 0; clicks += 1) {
    if (clicks === most) throw new Error(`data-early is still there after ${most} clicks`);
    const button = buttons()[(start + clicks) % buttons().length];
    // Safari doesn't focus a button on a click.
    if (start % 2 === 0) button.focus();
    button.click();
    await window.advance(ticks);
  }
  await window.advance(120);
  return choices;
}

async function readProfile() {
  const wasm = (await import(document.getElementById('program-glue').href)).initSync();
  const length = wasm.__write_profile(0, 0);
  const start = wasm.memory.buffer.byteLength;
  wasm.memory.grow(Math.ceil(length / 65_536));
  wasm.__write_profile(start, length);
  return new Uint8Array(wasm.memory.buffer, start, length).join();
}

const folder = process.argv[2];
const options = launchOptions();
const shell = `${options.executablePath}-headless-shell`;
const browser = await chromium.launch(existsSync(shell) ? { ...options, executablePath: shell } : options);
const page = await browser.newPage();
page.on('pageerror', (error) => {
  console.error(error);
  process.exitCode = 1;
});
await page.addInitScript(installClock);
await page.addInitScript(() => sessionStorage.clear());
for (const [index, { screen, ticks, reducedMotion = null }] of MANNERS.entries()) {
  for (let start = 0, choices = 1; start < choices; start += 1) {
    await page.setViewportSize(SCREENS[screen]);
    await page.emulateMedia({ reducedMotion });
    await page.goto(pageAddress());
    await page.locator('[data-boot]').waitFor({ state: 'detached' });
    choices = await page.evaluate(clickThrough, [start, ticks, CLICKS_MOST]);
    // Unlike user input, these two changes can't be deferred during loading.
    await page.setViewportSize(ODD_SIZES[start % ODD_SIZES.length]);
    await page.emulateMedia({ reducedMotion: reducedMotion ? null : 'reduce' });
    await page.evaluate(() => window.advance(1));
    const profile = await page.evaluate(readProfile);
    writeFileSync(join(folder, `${index}-${start}.profile`), Buffer.from(profile.split(',')));
  }
}
writeFileSync(join(folder, 'pictures.html'), await firstPictures(browser));
await browser.close();
