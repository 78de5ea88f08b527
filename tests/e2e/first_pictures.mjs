// Captures the intro's first frame from the running app, as a placeholder for www/split/picture.js.

import { pageAddress, VIEWPORTS, SCREENS } from './browser.mjs';

/** The stage layout depends on the viewport, so each common size gets its own placeholder. */
export const WINDOWS = [...Object.values(VIEWPORTS), SCREENS.sideways, { width: 390, height: 844 }, { width: 820, height: 1100 }];

async function copyPage() {
  await document.fonts.ready;
  // The stage is measured between two frames.
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const copy = document.querySelector('.pages').cloneNode(true);
  // A content security policy blocks style attributes.
  for (const button of copy.querySelectorAll('.node-button')) {
    button.dataset.area = ['--x', '--y', '--width', '--height'].map((name) => parseFloat(button.style.getPropertyValue(name)));
    button.removeAttribute('style');
  }
  // Cards that aren't gliding have an empty one, and this stage fits its room.
  for (const card of copy.querySelectorAll('[style=""], .stage, .enters')) card.removeAttribute('style');
  if (copy.querySelector('[style]')) throw new Error('the first picture has a style attribute');
  const html = copy.outerHTML.replaceAll('data-testid=', 'data-stands-for=');
  // Unlike a template, a data block is parsed only if it is used.
  return `<script type="text/html" data-width="${innerWidth}" data-height="${innerHeight}">${html}</script>\n`;
}

/** Returns the HTML for all placeholders. */
export async function firstPictures(browser) {
  const page = await browser.newPage();
  await page.goto(pageAddress());
  await page.getByTestId('first-minute').waitFor();
  let html = '';
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    html += await page.evaluate(copyPage);
  }
  await page.close();
  return html;
}
