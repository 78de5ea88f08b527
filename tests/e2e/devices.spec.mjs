// What real phones and older browsers need, as far as this browser can show it.

import { pageAddress, VIEWPORTS } from './browser.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, press } from './runs.mjs';
import { STATES } from './states.mjs';

/** @typedef {import('@playwright/test').Page} Page */

/** An iPhone zooms in on a focused field with smaller type. */
const TYPE_MIN_PX = 16;

/**
 * Returns the fields with smaller type, hidden ones too.
 * @param {Page} page
 */
const smallFields = (page) =>
  page.locator('input:not([type=checkbox], [type=radio], [type=range], [type=file]), textarea, select').evaluateAll(
    (fields, least) => fields.filter((it) => parseFloat(getComputedStyle(it).fontSize) < least).map((it) => it.outerHTML.slice(0, 120)),
    TYPE_MIN_PX,
  );

/** @param {Page} page */
async function openStep(page) {
  await press(page, 'put-0');
  await finish(page);
  await page.getByTestId('step').first().click();
}

/** @param {Page} page */
const settled = (page) => expect(page.locator('h1, h2').first()).toBeAttached();

const WITH_FIELDS = ['idle', 'in-three-card', 'clock-menu', 'own-clocks', 'system', 'network', 'homework-set', 'homework-checklist', 'homework-marks'];

/** @type {{ name: string, fragment?: string, steps: (page: Page) => Promise<unknown> }[]} */
const PAGES = [
  ...STATES.filter((state) => WITH_FIELDS.includes(state.name)),
  { name: 'an open step', steps: openStep },
  { name: 'named levels', fragment: 'preset=cassandra&values=numbers', steps: settled },
  { name: 'a history', fragment: 'history=A: W(x)1', steps: settled },
  { name: 'a lesson', fragment: 'lesson=quorum', steps: settled },
  { name: 'a lecture', fragment: 'teach', steps: (page) => page.getByTestId('edit-ours').click() },
];

test.describe('under a coarse pointer', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: VIEWPORTS.phone });

  for (const { name, fragment, steps } of PAGES) {
    test(`no field has small type: ${name}`, async ({ page }) => {
      await open(page, { viewport: 'phone', fragment });
      await steps(page);
      await expect(page.locator('input, textarea, select').first()).toBeAttached();
      expect(await smallFields(page)).toEqual([]);
    });
  }

  test('no field has small type: the guide', async ({ page }) => {
    await page.goto(`${pageAddress()}guide.html`);
    await settled(page);
    expect(await smallFields(page)).toEqual([]);
  });
});

for (const opener of ['quorum-more', 'wait', 'view-menu', 'scenes']) {
  test(`the menu of ${opener} finds its place without an implicit anchor`, async ({ page }) => {
    // A desk's bar has no menu for the quorum.
    await open(page, { viewport: opener === 'quorum-more' ? 'phone' : 'desk' });
    await (await reveal(page, opener)).filter({ visible: true }).first().click();
    const boxes = await page.locator(':popover-open').evaluate((menu) => {
      if (!(menu instanceof HTMLElement)) throw new Error('a menu is an HTML element');
      const clicked = JSON.stringify(menu.getBoundingClientRect());
      // A script's popover has no implicit anchor, like any before Chrome 133.
      menu.hidePopover();
      menu.showPopover();
      return [clicked, JSON.stringify(menu.getBoundingClientRect())];
    });
    expect(boxes[1]).toBe(boxes[0]);
  });
}
