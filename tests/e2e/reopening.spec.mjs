// A run comes back as the user left it: in a new tab, from a link, after an example, and during a what-if.

import { deflateRawSync } from 'node:zlib';
import { captionText, clientIs, quorumIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, press } from './runs.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const calm = true;

const bobsCart = (page) => page.getByTestId('controls-1').locator('.chip-text');

/**
 * Returns what the page shows of its run: rows, results, carts, view, picture and playhead.
 * @param {Page} page
 */
async function screen(page) {
  return {
    rows: await page.getByTestId('step-words').allTextContents(),
    results: await page.getByTestId('step-result').allTextContents(),
    carts: await page.getByTestId('bar').locator('.chip-text').allTextContents(),
    view: await page.getByTestId('stage').getAttribute('data-view'),
    copies: await page.locator('.nodes .node').allTextContents(),
    now: await page.getByTestId('now').textContent(),
  };
}

const shows = (page, expected) => expect.poll(() => screen(page)).toEqual(expected);

/**
 * Saves Alice's cart twice, and leaves Bob's get on its way.
 * @param {Page} page
 */
async function startRead(page) {
  await open(page, { calm });
  for (let puts = 0; puts < 2; puts += 1) {
    await press(page, 'put-0');
    await finish(page);
  }
  await press(page, 'get-1');
  await clientIs(page, 1, 'waiting');
}

/**
 * Plays two puts and a get, and returns the screen.
 * @param {Page} page
 */
async function playRead(page) {
  await startRead(page);
  await finish(page);
  await expect(bobsCart(page)).toHaveText(['milk', 'eggs']);
  return screen(page);
}

/**
 * Asserts that Bob's next put adds to the cart that he read, and replaces it on the replicas.
 * @param {Page} page
 */
async function putKeepsItems(page) {
  await expect(bobsCart(page)).toHaveText(['milk', 'eggs']);
  await page.getByTestId('add-item-1').fill('figs');
  await press(page, 'put-1');
  await finish(page);
  await clientIs(page, 1, 'ok');
  await expect(page.getByTestId('step')).toHaveCount(4);
  await expect((await reveal(page, 'replicas')).locator('.sibling-items')).toHaveText(Array(3).fill('milk, eggs, figs'));
}

/**
 * Closes the tab, and returns a new one with the workbench.
 * @param {Page} page
 */
async function closeAndReopen(page) {
  await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
  const tab = await page.context().newPage();
  // A tab starts empty while another holds the page's lock, and the browser releases that shortly after the close.
  await tab.route('**/blank.html', (route) => route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }));
  await tab.goto('blank.html');
  await expect.poll(() => tab.evaluate(async () => (await navigator.locks.query()).held)).toEqual([]);
  await open(tab, { calm });
  return tab;
}

test.describe('a run keeps its last result, and the next put keeps the items that were read', () => {
  test('in a new tab', async ({ page }) => {
    const left = await playRead(page);
    const tab = await closeAndReopen(page);
    await shows(tab, left);
    await putKeepsItems(tab);
  });

  test('in a new tab, if the old one closed during the get', async ({ page }) => {
    await startRead(page);
    const left = await screen(page);
    const tab = await closeAndReopen(page);
    await shows(tab, left);
    await finish(tab);
    await putKeepsItems(tab);
  });

  test('under Earlier runs', async ({ page }) => {
    const left = await playRead(page);
    await press(page, 'start-over');
    await press(page, 'put-1');
    await reload(page);
    await expect(page.getByTestId('step')).toHaveCount(1);
    await press(page, 'more');
    await press(page, 'earlier-run');
    await shows(page, left);
    await putKeepsItems(page);
  });

  test('after Undo from a link', async ({ page }) => {
    const left = await playRead(page);
    await page.goto('about:blank');
    await open(page, { calm, fragment: 'story=Alice puts 1' });
    await expect(page.getByTestId('step')).toHaveCount(1);
    await press(page, 'undo');
    await shows(page, left);
    await putKeepsItems(page);
  });

  test('in a link that was shared during the get', async ({ page, browser }) => {
    await startRead(page);
    await press(page, 'share');
    await expect(page).toHaveURL(/run=/);
    const other = await browser.newPage();
    await open(other, { calm, fragment: new URL(page.url()).hash.slice(1) });
    await finish(other);
    await putKeepsItems(other);
    await other.close();
  });
});

/**
 * Opens the example of a risk.
 * @param {Page} page
 * @param {string} risk
 */
async function showMe(page, risk) {
  await press(page, `show-${risk}`);
  await expect(page.getByTestId(`risk-${risk}`)).toHaveAttribute('aria-current', 'true');
}

test("a reload during Show me opens the user's run, with nothing of the example", async ({ page }) => {
  const own = await playRead(page);
  await showMe(page, 'stale-read');
  await reload(page);
  await reveal(page, 'steps');
  await shows(page, own);
  await putKeepsItems(page);
});

test('Back to my run passes an example that the user continued', async ({ page }) => {
  const own = await playRead(page);
  await showMe(page, 'stale-read');
  await press(page, 'get-1');
  await showMe(page, 'lost-update');
  await press(page, 'back-to-my-run');
  await reveal(page, 'steps');
  await shows(page, own);
  await putKeepsItems(page);
});

test("a shared example reloads whole, in front of the user's run", async ({ page }) => {
  const own = await playRead(page);
  await showMe(page, 'back-in-time');
  await finish(page);
  await reveal(page, 'steps');
  const example = await screen(page);
  await press(page, 'share');
  await expect(page).toHaveURL(/#at=/);
  await reload(page);
  await reveal(page, 'steps');
  await shows(page, example);
  await press(page, 'back-to-my-run');
  await reveal(page, 'steps');
  await shows(page, own);
  await putKeepsItems(page);
});

test.describe('a reload during a what-if', () => {
  test("keeps the scene's bar, and its way back", async ({ page }) => {
    await open(page, { calm, fragment: 'example=textbook' });
    const scene = page.getByTestId('scene');
    const original = await screen(page);
    await press(page, 'power-2');
    await expect(scene).toHaveAttribute('data-state', 'changed');
    await finish(page);
    const changed = await screen(page);
    await reload(page);
    await expect(scene).toHaveAttribute('data-scene', 'textbook');
    await expect(scene).toHaveAttribute('data-state', 'changed');
    await shows(page, changed);
    await press(page, 'scene-back');
    await expect(scene).toHaveAttribute('data-state', 'waiting');
    await shows(page, original);
  });

  test("keeps the scene's bar after the change has played", async ({ page }) => {
    await open(page, { calm, fragment: 'example=textbook' });
    const scene = page.getByTestId('scene');
    const original = await screen(page);
    await press(page, 'power-2');
    await expect(async () => {
      if ((await scene.getAttribute('data-state')) !== 'over') await press(page, 'cue');
      expect(await scene.getAttribute('data-state')).toBe('over');
    }).toPass({ intervals: [0] });
    const played = await screen(page);
    await reload(page);
    await expect(scene).toHaveAttribute('data-state', 'over');
    await shows(page, played);
    await press(page, 'cue');
    await shows(page, original);
  });

  test("keeps a lecture's change and its question, and waits before the answer", async ({ page }) => {
    const lecture = { version: 1, title: 'Week 3', lecture: [{ plays: { scene: 'quorum' } }, { plays: { scene: 'stale-read' } }] };
    await open(page, { calm, viewport: 'hall', fragment: `lecture=${deflateRawSync(JSON.stringify(lecture)).toString('base64url')}` });
    const scene = page.getByTestId('scene');
    // One press starts a cue, and a second skips to its end.
    const playCue = async () => {
      for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press('PageDown');
      await expect(scene).toHaveAttribute('data-state', 'over');
    };
    await playCue();
    await page.getByTestId('stepper-W').getByRole('button').last().click();
    await expect(captionText(page)).toHaveText(/W\s=\s3\?$/);
    const asked = await screen(page);
    await reload(page);
    await quorumIs(page, 3, 2, 3);
    await expect(captionText(page)).toHaveText(/W\s=\s3\?$/);
    await expect(scene).toHaveAttribute('data-state', 'waiting');
    await shows(page, asked);
    await playCue();
    await clientIs(page, 0, 'ok');
    await expect(page.locator('.nodes .node:has(.chip)')).toHaveCount(3);
    await page.keyboard.press('PageUp');
    await quorumIs(page, 3, 2, 2);
  });
});
