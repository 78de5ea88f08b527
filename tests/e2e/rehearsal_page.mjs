// The browser in which `cargo xtask dist` finds out which functions a visit calls.

import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { launchOptions } from './browser.mjs';

/** Replaces the page's clock, so that the profile doesn't depend on this machine's speed. */
export function installClock() {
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
  window.advance = async (ticks, frames = 1) => {
    // Resize observers report between two real frames.
    await new Promise((resolve) => frame(() => frame(resolve)));
    await window.tick(ticks, frames);
  };
  window.tick = async (ticks, frames = 1) => {
    for (let tick = 0; tick < ticks * frames; tick += 1) {
      now += 100 / frames;
      for (const [id, timer] of [...timers]) {
        if (timer.due > now || !timers.has(id)) continue;
        if (timer.repeats) timer.due += timer.delay;
        else timers.delete(id);
        await timer.callback(now);
      }
    }
  };
}

/** Returns which functions have run, as bytes with commas between. Runs in a page with the whole program instrumented. */
export async function readProfile() {
  const wasm = (await import(document.getElementById('program-glue').href)).initSync();
  const length = wasm.__write_profile(0, 0);
  const start = wasm.memory.buffer.byteLength;
  wasm.memory.grow(Math.ceil(length / 65_536));
  wasm.__write_profile(start, length);
  return new Uint8Array(wasm.memory.buffer, start, length).join();
}

/** Opens a page whose time passes only in `window.advance`. An error in it fails the script. */
export async function rehearsalPage() {
  const options = launchOptions();
  // Until the last split, one part holds most of the code, and exceeds Chromium's limit of 8 MB for linking at once.
  options.args.push('--enable-features=WebAssemblyUnlimitedSyncCompilation');
  const shell = `${options.executablePath}-headless-shell`;
  const browser = await chromium.launch(existsSync(shell) ? { ...options, executablePath: shell } : options);
  const page = await browser.newPage();
  page.on('pageerror', (error) => {
    console.error(error);
    process.exitCode = 1;
  });
  await page.addInitScript(installClock);
  return { browser, page };
}
