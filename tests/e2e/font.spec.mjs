// All text uses the bundled font, regardless of installed fonts, and glyph widths match the layout's.

import { readFileSync } from 'node:fs';
import { pageAddress } from './browser.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { stateOf } from './states.mjs';

const WIDTHS = JSON.parse(readFileSync(new URL('./widths.json', import.meta.url), 'utf8'));

/** Returns each string rendered in a fallback font, along with the font's name. */
async function inOtherFonts(page) {
  const protocol = await page.context().newCDPSession(page);
  await protocol.send('DOM.enable');
  await protocol.send('CSS.enable');
  const { root } = await protocol.send('DOM.getDocument', { depth: -1 });
  const found = [];
  const look = async (node) => {
    const texts = (node.children ?? []).filter((child) => child.nodeName === '#text');
    if (texts.length > 0) {
      const { fonts } = await protocol.send('CSS.getPlatformFontsForNode', { nodeId: node.nodeId });
      const others = fonts.filter((font) => !font.isCustomFont).map((font) => font.familyName);
      if (others.length > 0) found.push(`"${texts.map((text) => text.nodeValue).join('')}" in ${others}`);
    }
    for (const child of node.children ?? []) await look(child);
  };
  await look(root);
  return found;
}

const STATE_NAMES = ['siblings', 'in-three-card', 'branches', 'fast-clock', 'system', 'network', 'help', 'node-menu'];

for (const name of sample(STATE_NAMES, 'siblings', 'help')) {
  test(`the page's own font draws every text: ${name}`, async ({ page }) => {
    const state = stateOf(name);
    await open(page, { fragment: state.fragment });
    await state.steps(page);
    expect(await inOtherFonts(page)).toEqual([]);
  });
}

test('text widths match the widths that the layout assumes', async ({ page }) => {
  await open(page);
  const measured = await page.locator('.stage-picture').evaluate((picture, rows) => {
    const text = picture.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'text'));
    return rows.map((row) => {
      text.textContent = row.text;
      text.style.fontSize = `${row.size}px`;
      text.style.fontWeight = row.weight;
      return text.getComputedTextLength();
    });
  }, WIDTHS);
  const wrong = WIDTHS.map((row, place) => ({ ...row, measured: measured[place] }));
  expect(wrong.filter((row) => Math.abs(row.measured - row.width) > row.width / 100)).toEqual([]);
});

test('the program waits for the font, so that no text moves when it comes', async ({ page }) => {
  await page.route(/\.woff2$/, async (route) => {
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    await route.continue();
  });
  await open(page);
  expect(await page.evaluate(() => document.fonts.check('1em "Inter Subset"'))).toBe(true);
});

test('the program starts even if the font never loads', async ({ page }) => {
  await page.route(/\.woff2$/, () => {});
  // The load event waits for the font, but the app doesn't.
  await page.goto(`${pageAddress()}#workbench`, { waitUntil: 'commit' });
  await expect(page.getByTestId('put-0')).toBeVisible();
});
