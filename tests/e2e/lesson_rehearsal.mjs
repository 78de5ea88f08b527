// A step of `cargo xtask dist`: plays each lesson's first step with an instrumented second part. It writes
// NAME.calls, with one byte for each function, and NAME.card, the page without its picture. See docs/first-load.md.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pageAddress, SCREENS } from './browser.mjs';
import { rehearsalPage } from './rehearsal_page.mjs';

const SIZES = { ...SCREENS, small: { width: 360, height: 640 } };

/** `ticks` is the wait before the press, in tenths of a second. The window takes each size while the step plays.
 * `frames` is how many frames a tick has: short moments need many. */
const MANNERS = [
  { screens: ['phone', 'sideways', 'phone'], ticks: 0, reducedMotion: null },
  { screens: ['desk', 'projector'], ticks: 15, reducedMotion: null },
  { screens: ['phone'], ticks: 2, reducedMotion: 'reduce' },
  { screens: ['hall', 'small'], ticks: 1, reducedMotion: null, frames: 5 },
];
const TICKS_A_SIZE = 4;
const TICKS_MOST = 300;
/** Which frames a visit draws depends on timing, so every lesson also gets what this share of them called. */
const COMMON = 1 / 3;

function prepare() {
  localStorage.clear();
  sessionStorage.clear();
  WebAssembly.Instance = class extends WebAssembly.Instance {
    constructor(module, imports) {
      super(module, imports);
      window.parts = { first: imports.primary, second: this.exports };
    }
  };
}

/** Returns the indexes of the second part's functions that have run. */
function readCalls() {
  const { first: { memory }, second } = window.parts;
  const [start, length] = [memory.buffer.byteLength, second.__write_profile(0, 0)];
  memory.grow(Math.ceil(length / 65_536));
  second.__write_profile(start, length);
  // A profile starts with the module's hash, in eight bytes.
  return [...new Uint32Array(memory.buffer, start + 8, length / 4 - 2)].flatMap((time, index) => (time ? [index] : []));
}

function copyCard() {
  const copy = document.querySelector('.pages').cloneNode(true);
  const status = Object.assign(document.createElement('p'), { className: 'muted', textContent: 'Loading the picture…' });
  copy.querySelector('.lesson-stage').replaceChildren(status);
  for (const unused of copy.querySelectorAll('[popover], dialog, [hidden]')) unused.remove();
  // The real page is under the copy for a moment, so no ID may repeat. A content security policy blocks styles.
  for (const element of copy.querySelectorAll('*')) {
    for (const name of ['id', 'style', 'popovertarget', 'aria-controls', 'aria-labelledby']) element.removeAttribute(name);
  }
  copy.classList.add('lesson-placeholder');
  return copy.outerHTML.replaceAll('data-testid=', 'data-stands-for=');
}

async function playToTheEnd([most, frames]) {
  const button = document.getElementById('lesson-onward');
  for (let ticks = 0; button.dataset.does === 'skip-ahead' && ticks < most; ticks += 10) await window.advance(10, frames);
  // Long enough for the last animation and the announcements.
  await window.advance(20);
}

const folder = process.argv[2];
const { browser, page } = await rehearsalPage();
await page.addInitScript(prepare);
const calls = new Map();
for (const { name } of JSON.parse(readFileSync(new URL('../../www/lessons.json', import.meta.url)))) {
  calls.set(name, new Set());
  for (const [visit, { screens, ticks, reducedMotion, frames }] of MANNERS.entries()) {
    await page.setViewportSize(SIZES[screens[0]]);
    await page.emulateMedia({ reducedMotion });
    // A new query makes the browser load the page again.
    await page.goto(`${pageAddress()}?${name}-${visit}#lesson=${name}`);
    const button = page.getByTestId('lesson-onward');
    await button.waitFor({ state: 'attached' });
    if (visit === 0) writeFileSync(join(folder, `${name}.card`), await page.evaluate(copyCard));
    if (ticks > 0) await page.evaluate((count) => window.advance(count), ticks);
    await button.evaluate((element) => element.click());
    for (const screen of screens) {
      await page.setViewportSize(SIZES[screen]);
      await page.evaluate((count) => window.advance(...count), [TICKS_A_SIZE, frames]);
    }
    await page.evaluate(playToTheEnd, [TICKS_MOST, frames]);
    for (const index of await page.evaluate(readCalls)) calls.get(name).add(index);
  }
}
await browser.close();

const all = [...calls.values()];
const length = 1 + Math.max(...all.map((called) => Math.max(...called)));
const isCommon = (index) => all.filter((called) => called.has(index)).length >= COMMON * all.length;
for (const [name, called] of calls) {
  writeFileSync(join(folder, `${name}.calls`), Uint8Array.from({ length }, (_, index) => called.has(index) || isCommon(index)));
}
