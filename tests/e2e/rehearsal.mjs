// A step of `cargo xtask dist`: presses the buttons inside `data-early` on an instrumented build, and writes
// a profile of the functions that ran in each visit. See docs/contributing/performance.md.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pageAddress, SCREENS } from './browser.mjs';
import { firstPictures } from './first_pictures.mjs';
import { readProfile, rehearsalPage } from './rehearsal_page.mjs';

const CLICKS_MOST = 30;

/** `ticks` is the wait after each click, in tenths of a second of the page's clock. */
const MANNERS = [
  { screen: 'desk', ticks: 120 },
  { screen: 'phone', ticks: 6 },
  { screen: 'sideways', ticks: 0 },
  { screen: 'projector', ticks: 25, reducedMotion: 'reduce' },
];

const ODD_SIZES = [[200, 300], [320, 480], [480, 240], [768, 1024], [2560, 1440]].map(([width, height]) => ({ width, height }));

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

const folder = process.argv[2];
const { browser, page } = await rehearsalPage();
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
// A resize with messages in flight gives their layer two reasons to render, and Yew drops one of them.
await page.setViewportSize(SCREENS.desk);
await page.emulateMedia({ reducedMotion: null });
await page.goto(pageAddress());
await page.locator('[data-boot]').waitFor({ state: 'detached' });
await page.evaluate(() => document.querySelector('[data-testid=node-1]').click());
for (const size of ODD_SIZES) {
  await page.setViewportSize(size);
  await page.evaluate(() => window.advance(2));
}
if ((await page.locator('.flight').count()) === 0) throw new Error('no message was in flight during the resizes');
writeFileSync(join(folder, 'resized.profile'), Buffer.from((await page.evaluate(readProfile)).split(',')));
writeFileSync(join(folder, 'pictures.html'), await firstPictures(browser));
await browser.close();
