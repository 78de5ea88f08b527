// The page under the browser's translation. Each test does the same in a translated page and a plain one.

import { hasLiveVersions, nodeIs, outcomeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, kill, press, step } from './runs.mjs';

/**
 * Swaps every text node for two nested font elements, as Chrome does. It "translates" by adding «», and goes on
 * with new texts. With `isPolite`, it skips what has translate="no". Runs in the page.
 */
function translate(isPolite) {
  const swap = () => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) texts.push(walker.currentNode);
    const skipped = `font, script, style${isPolite ? ', [translate=no]' : ''}`;
    for (const text of texts.filter((one) => one.data.trim() && !one.parentElement.closest(skipped))) {
      const font = document.createElement('font');
      font.appendChild(document.createElement('font')).textContent = `«${text.data}»`;
      text.before(font);
      text.remove();
    }
  };
  swap();
  new MutationObserver(swap).observe(document.body, { childList: true, characterData: true, subtree: true });
}

/** Returns the page's texts without the marks of translation. Notices and announcements follow timers. */
const textsOf = (page) =>
  page.locator('.page').evaluate((shown) => {
    const copy = shown.cloneNode(true);
    for (const timed of copy.querySelectorAll('.notices, [data-testid=announcer]')) timed.remove();
    return copy.textContent.replaceAll(/[«»]/g, '');
  });

/** Performs the actions in both pages, and compares all their texts after each. */
async function followsTheRun(browser, fragment, actions) {
  const pages = [await browser.newPage(), await browser.newPage()];
  const [translated, plain] = pages;
  for (const page of pages) await open(page, { fragment, lanes: false });
  await translated.evaluate(translate, false);
  for (const [name, act] of Object.entries(actions)) {
    const before = await textsOf(plain);
    for (const page of pages) await act(page);
    await expect(async () => {
      const expected = await textsOf(plain);
      expect(expected, `${name} should change a text`).not.toBe(before);
      expect(await textsOf(translated), name).toBe(expected);
    }).toPass();
  }
  expect(await translated.locator('font > font').count()).toBeGreaterThan(20);
  for (const page of pages) await page.close();
}

const pressAndFinish = async (page, ...names) => {
  for (const name of names) await press(page, name);
  await finish(page);
};

test('every text follows puts, a kill and a merge', async ({ browser }) => {
  await followsTheRun(browser, 'workbench', {
    async 'two puts on their way'(page) {
      await press(page, 'put-0');
      await press(page, 'put-1');
      await step(page, 5);
    },
    async siblings(page) {
      await finish(page);
      await hasLiveVersions(page, 2);
    },
    async 'a kill'(page) {
      await kill(page, 3);
      await page.keyboard.press('Escape');
      await nodeIs(page, 3, 'down');
    },
    'a get': (page) => pressAndFinish(page, 'get-0'),
    async 'a merge'(page) {
      await pressAndFinish(page, 'merge-0');
      await hasLiveVersions(page, 1);
    },
    'a rewind': (page) => page.keyboard.press('Home'),
  });
});

test('every text follows the steps of a lesson', async ({ browser }) => {
  const onward = async (page) => {
    const card = page.getByTestId('lesson');
    const from = await card.getAttribute('data-step');
    await expect(async () => {
      await page.keyboard.press('PageDown');
      expect(await card.getAttribute('data-step')).not.toBe(from);
    }).toPass({ intervals: [0] });
  };
  await followsTheRun(browser, 'lesson=siblings', { 'step 2': onward, 'step 3': onward, 'step 4': onward });
});

test('names, keys, values and the clock stay untranslated', async ({ page }) => {
  await open(page);
  await page.evaluate(translate, true);
  await pressAndFinish(page, 'put-0');
  await outcomeIs(page, 'ok');
  await expect(page.getByTestId('caption')).toContainText('«');
  await reveal(page, 'replicas');
  for (const kept of ['.now', '.pip', '.mono', '.chip-text', '.sibling-items', '.clock-entry', '.client-name', '.value']) {
    await expect(page.locator(kept).first(), kept).toBeAttached();
    await expect(page.locator(`${kept} font`), kept).toHaveCount(0);
  }
});

test('showing the original again leaves each text once, and live', async ({ page }) => {
  await open(page);
  const before = await textsOf(page);
  await page.getByTestId('now').evaluate(async (clock) => {
    const font = document.createElement('font');
    font.textContent = clock.textContent;
    clock.firstChild.replaceWith(font);
    await new Promise((done) => setTimeout(done));
    font.replaceWith(font.textContent);
  });
  expect(await textsOf(page)).toBe(before);
  await pressAndFinish(page, 'put-0');
  await expect(page.getByTestId('now')).toHaveText(/^0\.(?!000)\d{3} s$/);
});
