// A step of `cargo xtask dist`: plays each lesson's first step with the rest of the program instrumented. It writes
// a profile of the functions that ran in each visit, and NAME.card, the opening page for several windows.
// See docs/contributing/performance.md.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pageAddress, SCREENS } from './browser.mjs';
import { WINDOWS } from './first_pictures.mjs';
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

function prepare() {
  localStorage.clear();
  sessionStorage.clear();
  WebAssembly.Instance = class extends WebAssembly.Instance {
    constructor(module, imports) {
      super(module, imports);
      if (this.exports.__write_profile) window.parts = { first: imports.primary, rest: this.exports };
    }
  };
}

function readProfile() {
  const { first: { memory }, rest } = window.parts;
  const [start, length] = [memory.buffer.byteLength, rest.__write_profile(0, 0)];
  memory.grow(Math.ceil(length / 65_536));
  rest.__write_profile(start, length);
  return new Uint8Array(memory.buffer, start, length).join();
}

async function copyCard() {
  await document.fonts.ready;
  await window.advance(1);
  const copy = document.querySelector('.pages').cloneNode(true);
  // The stage's buttons are placed in pixels, and wouldn't follow the picture to another size.
  for (const unused of copy.querySelectorAll('[popover], dialog, [hidden], .stage ul, .stage button')) unused.remove();
  // The real page is under the copy for a moment, so no ID may repeat. A content security policy blocks styles.
  for (const element of copy.querySelectorAll('*')) {
    if (element.getAttribute('style')) element.dataset.style = element.getAttribute('style');
    for (const name of ['id', 'style', 'popovertarget', 'aria-controls', 'aria-labelledby', 'aria-describedby']) element.removeAttribute(name);
  }
  copy.classList.add('lesson-placeholder');
  const html = copy.outerHTML.replaceAll('data-testid=', 'data-stands-for=');
  return `<script type="text/html" data-width="${innerWidth}" data-height="${innerHeight}">${html}</script>\n`;
}

async function cardsOf(page) {
  let html = '';
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    html += await page.evaluate(copyCard);
  }
  return html;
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
for (const { name } of JSON.parse(readFileSync(new URL('../../www/lessons.json', import.meta.url)))) {
  for (const [visit, { screens, ticks, reducedMotion, frames }] of MANNERS.entries()) {
    await page.setViewportSize(SIZES[screens[0]]);
    await page.emulateMedia({ reducedMotion });
    // A new query makes the browser load the page again.
    await page.goto(`${pageAddress()}?${name}-${visit}#lesson=${name}`);
    const button = page.getByTestId('lesson-onward');
    await button.waitFor({ state: 'attached' });
    if (visit === 1) writeFileSync(join(folder, `${name}.card`), await cardsOf(page));
    if (ticks > 0) await page.evaluate((count) => window.advance(count), ticks);
    await button.evaluate((element) => element.click());
    for (const screen of screens) {
      await page.setViewportSize(SIZES[screen]);
      await page.evaluate((count) => window.advance(...count), [TICKS_A_SIZE, frames]);
    }
    await page.evaluate(playToTheEnd, [TICKS_MOST, frames]);
    const profile = await page.evaluate(readProfile);
    writeFileSync(join(folder, `${name}-${visit}.profile`), Buffer.from(profile.split(',')));
  }
}
await browser.close();
