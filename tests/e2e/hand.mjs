// Runs the same test by pointer, by keyboard, or by touch on a phone. Controls are found by test id;
// labels.spec.mjs checks their roles and names.

import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open as openPage } from './helpers.mjs';
import { reveal } from './places.mjs';

/** Browser options and viewport for each input method. */
export const WAYS = {
  pointer: { title: 'with a pointer', use: {}, viewport: 'desk' },
  keys: { title: 'by keyboard alone', use: {}, viewport: 'desk' },
  touch: { title: 'by touch on a phone', use: { hasTouch: true, isMobile: true }, viewport: 'phone' },
};

/** Maps a part name that `show` accepts to a test id inside that part. */
const INSIDE = { inspect: 'replicas', system: 'setup' };

/** Tests a story by pointer only. Use it if another story covers the same controls by keyboard and touch. */
export const story = (title, live) => storyBy(['pointer'], title, live);

/** Tests a story whose controls or layout differ by pointer, keyboard and touch. An ordinary run takes only `usual`. */
export const storyEveryWay = (usual, title, live) => storyBy(sample(Object.keys(WAYS), usual), title, live);

function storyBy(ways, title, live) {
  for (const way of ways) {
    const { title: how, use } = WAYS[way];
    test.describe(how, () => {
      test.use(use);
      test(title, async ({ page }) => {
        await live(handOf(page, way), page);
      });
    });
  }
}

/** An upper bound on the tab stops between any two controls. */
const MOST_STOPS = 250;

/** Returns a driver for an input method: 'pointer', 'keys' or 'touch'. */
export function handOf(page, way) {
  /** Resolves a test id to the first visible match. Returns locators unchanged. */
  const find = (target, within = page) =>
    typeof target === 'string' ? within.getByTestId(target).filter({ visible: true }).first() : target;

  /** Focuses a control with Tab, or with the arrow keys inside a radio group. */
  const reach = async (control) => {
    await expect(control).toBeVisible();
    // Resolve the locator once. Doing so at every tab stop is slow.
    const element = await control.elementHandle();
    const tab = (await element.evaluate(isAhead)) ? 'Tab' : 'Shift+Tab';
    for (let stops = 0; stops < MOST_STOPS; stops += 1) {
      const key = await element.evaluate(nextKey, tab);
      if (key === null) return;
      await page.keyboard.press(key);
    }
    await expect(control, 'the keyboard should reach it').toBeFocused();
  };

  const touch = async (control) => {
    if (way === 'keys') return reach(control);
    // If a label wraps the radio button or checkbox, the user sees and presses the label.
    const isChoice = await control.evaluate((element) => element.matches('label :is([type=radio], [type=checkbox])'));
    const seen = isChoice ? control.locator('xpath=ancestor::label') : control;
    return way === 'touch' ? seen.tap() : seen.click();
  };

  /** Finds a control, after opening its panel if needed. */
  const bring = async (target, within) => {
    if (typeof target === 'string') await reveal(page, target, hand.press);
    return find(target, within);
  };

  const hand = {
    way,
    find,
    reach,

    /** Opens the page in this input method's viewport. */
    open: (options = {}) => openPage(page, { viewport: WAYS[way].viewport, ...options }),

    /** Presses a button, link, tab or checkbox, given as a test id or a locator. */
    async press(target, within) {
      const control = await bring(target, within);
      await touch(control);
      if (way !== 'keys') return;
      // Checkboxes respond only to Space.
      const isField = await control.evaluate((element) => element.matches('input'));
      await page.keyboard.press(isField ? 'Space' : 'Enter');
    },

    /** Replaces a field's text and confirms it with Enter. */
    async type(target, text, within) {
      const field = await bring(target, within);
      await touch(field);
      await page.keyboard.press('ControlOrMeta+a');
      await page.keyboard.type(text);
      await page.keyboard.press('Enter');
    },

    /** Chooses an option by `value`, or by `label` if the label is data such as a node's name. */
    async choose(target, { value, label }) {
      const list = await bring(target);
      const option = label ?? (await list.locator(`option[value="${value}"]`).textContent());
      if (way === 'keys') {
        await reach(list);
        await page.keyboard.type(option);
      } else {
        // Tests can't click inside a native dropdown.
        await list.selectOption({ label: option });
      }
      await expect(list.locator('option:checked')).toHaveText(option);
    },

    /** Reveals a part of the page: system, inspect, or a test id such as client-0 or account. */
    async show(part) {
      await reveal(page, INSIDE[part] ?? part, hand.press);
    },

    /** Opens all of a node's actions, and returns them. */
    async menuOf(node) {
      await hand.press(`node-${node}`);
      if (way === 'touch' && (await page.locator('.workbench').count())) await hand.press('node-details');
      const menu = page.getByTestId('node-menu');
      await expect(menu).toBeVisible();
      return menu;
    },

    /** Chooses an action, such as kill or pause, from a node's menu. */
    async toNode(node, action) {
      await hand.press(`${action}-${node}`, await hand.menuOf(node));
    },

    /** Advances until the run is idle. */
    async finish() {
      const end = page.getByTestId('to-end');
      for (let count = 0; count < 8 && (await end.isEnabled()); count += 1) await hand.press(end);
      await expect(end).toBeDisabled();
    },
  };
  return hand;
}

/** Returns true if the element comes after the focused one. Runs in the page. */
function isAhead(element) {
  return Boolean(document.activeElement.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING);
}

/**
 * Returns the key that moves focus toward the element, or null if it has focus. Runs in the page. Tab
 * reaches one radio button per group, and the arrow keys reach the rest.
 */
function nextKey(element, tab) {
  const active = document.activeElement;
  if (active === element) return null;
  if (element.type !== 'radio' || active.type !== 'radio' || active.name !== element.name) return tab;
  return active.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING ? 'ArrowDown' : 'ArrowUp';
}
