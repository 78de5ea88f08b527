// Navigating lessons by clicker, keyboard, touch and link.

import { readdirSync, readFileSync } from 'node:fs';
import { ROOMS } from './browser.mjs';
import { isPlaying } from './checks.mjs';
import { sample, THOROUGH } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { reveal } from './places.mjs';

const LESSONS = readdirSync(new URL('../../lessons', import.meta.url)).flatMap((file) => file.match(/^(.*)\.json$/)?.[1] ?? []);
/** Enough presses to finish any lesson. */
const PRESSES_MAX = 80;

const card = (page) => page.getByTestId('lesson');
const onward = (page) => page.getByTestId('lesson-onward');
const part = (page) => card(page).getAttribute('data-part');
const step = (page) => card(page).getAttribute('data-step');
const was = (page) => page.getByTestId('lesson-was').locator('dd');

const isRight = (page) => expect(page.getByTestId('lesson-reveal')).toHaveClass(/is-same/);

/** Measures the page in one call. `hidden` is the lesson text's overflow in pixels. */
const measured = (page) =>
  card(page).evaluate((words) => {
    window.scrollTo(0, 0);
    const box = (selector) => document.querySelector(selector)?.getBoundingClientRect().toJSON();
    const hidden = Math.round(box('.lesson-part').bottom - box('.lesson-nav').top);
    // An answer about the traffic is in the Load view's chart, and one about a history has its rung.
    const [hasAnswer, hasHalo] = ['.told.is-over', '.halo, .stage[data-view=load], .stage[data-view=history] [aria-pressed=true]'].map((one) => document.querySelector(one) !== null);
    // A closing table takes the stage's place.
    const view = document.querySelector('.stage')?.dataset.view;
    return { ...words.dataset, view, stage: box('.stage-room'), onward: box('.lesson-onward'), hidden, hasAnswer, hasHalo };
  });

/** Skips to a question's result without answering. */
async function seeAtOnce(page) {
  // The three presses prompt for an answer, start playback and skip to its end.
  for (let press = 0; press < 3; press += 1) await page.keyboard.press('PageDown');
  await expect(page.getByTestId('lesson-reveal')).toHaveClass(/is-over/);
}

/** Finds the first answer button of any kind of question. */
const firstAnswer = (page) => card(page).locator('.answers button:enabled').first();

/** Advances the lesson by one press, for each input method. */
const WAYS = {
  clicker: (page) => page.keyboard.press('PageDown'),
  async keyboard(page, asks) {
    if (asks && (await firstAnswer(page).count())) {
      await page.keyboard.press('Shift+Tab');
      while (!(await card(page).locator('.answers :focus').count())) await page.keyboard.press('Shift+Tab');
      await page.keyboard.press('Enter');
      while ((await part(page)) === 'asks' && !(await page.locator('.lesson-onward:focus').count())) await page.keyboard.press('Tab');
    }
    await expect(onward(page)).toBeFocused();
    await page.keyboard.press('Enter');
  },
  async touch(page, asks) {
    if (asks && (await firstAnswer(page).count())) await firstAnswer(page).tap();
    const { x, y, width, height } = await onward(page).boundingBox();
    await page.touchscreen.tap(x + width / 2, y + height / 2);
  },
};

/** A screen, an input method, and the lessons of an ordinary run. Together, those lessons show every view that lessons use. */
const SEATS = [
  ['projector', 'keyboard', 'gossip', 'merging-cart'],
  ['hall', 'clicker', 'merkle'],
  ['classroom', 'clicker', 'hot-cart'],
  ['phone', 'touch', 'how-consistent', 'virtual-nodes'],
  ['sideways', 'touch', 'deleted-item', 'stale-read'],
];

for (const [viewport, way, ...usual] of SEATS) {
  test.describe(viewport, () => {
    test.use({ hasTouch: way === 'touch' });
    test(`lessons work by ${way}: the words fit, the answer is lit, and nothing moves`, async ({ page }) => {
      test.setTimeout(test.info().timeout * LESSONS.length);
      await open(page, { viewport, fragment: ROOMS.includes(viewport) ? 'present=1' : '' });
      const judged = new Set();
      for (const lesson of sample(LESSONS, ...usual)) {
        await page.evaluate((name) => window.location.replace(`#lesson=${name}`), lesson);
        await expect(card(page)).toHaveAttribute('data-step', '1');
        await expect(page.locator('.stage-room')).toBeInViewport({ ratio: 0.99 });
        let before = await measured(page);
        for (let press = 0; press < PRESSES_MAX && before.part !== 'ends'; press += 1) {
          await WAYS[way](page, before.part === 'asks');
          const now = await measured(page);
          const here = `${lesson}, step ${now.step}, ${now.part}`;
          expect.soft(now.onward, here).toEqual(before.onward);
          expect.soft(now.hidden, here).toBeLessThanOrEqual(0);
          if (now.step === before.step) expect.soft(now.stage, here).toEqual(before.stage);
          if (now.hasAnswer) expect.soft(now.hasHalo, here).toBe(true);
          // axe is slow, so check each kind of step once per screen size (for the keyboard, once per view).
          const kind = [now.part, now.hasAnswer, way === 'keyboard' && now.view].join();
          if (!judged.has(kind)) await axe(page);
          judged.add(kind);
          before = now;
        }
        expect(before.part, lesson).toBe('ends');
        await page.keyboard.press('PageUp');
        expect(await part(page)).not.toBe('ends');
      }
    });
  });
}

test('the slider rewinds, the timeline unfolds, and a message opens without resizing the stage', async ({ page }) => {
  await open(page, { viewport: 'projector', fragment: 'lesson=hinted-handoff&step=2' });
  const { stage } = await measured(page);
  await page.getByTestId('seek').fill('50');
  await expect(page.locator('.flight').first()).toBeAttached();
  await page.keyboard.press('k');
  await isPlaying(page);
  await page.locator('.flight').first().dispatchEvent('click');
  await expect(page.getByTestId('lesson-panel')).toBeVisible();
  expect((await measured(page)).stage).toEqual(stage);
  await page.locator('.client').last().click();
  await expect(page.getByTestId('put-1')).toBeVisible();
  await page.getByTestId('unfold-timeline').click();
  await expect(page.getByTestId('timeline')).toBeVisible();
  await axe(page);
});

/** Panels and menus that may be open when a lesson starts, as viewport and opening button. */
const PARTS = [
  ['desk', 'open-rules'],
  ['desk', 'open-network'],
  ['desk', 'node-2'],
  ['phone', 'open-client-0'],
  ['phone', 'open-rules'],
  ['phone', 'open-risks'],
  ['phone', 'open-network'],
];

/** Needs a panel both for a step and for its puzzle, so it's tried after every tested part. The others take turns in a thorough run. */
const NEEDS_PANELS = 'siblings';
/** The moves that have a panel. The others are in the nodes' menus. */
const PANEL_MOVES = ['put', 'get', 'delete', 'merge', 'skew', 'set', 'join', 'partition', 'heal', 'network', 'link'];

function puzzleHasPanel(name) {
  const { lesson } = JSON.parse(readFileSync(new URL(`../../lessons/${name}.json`, import.meta.url)));
  return lesson.puzzle.allow.some((move) => PANEL_MOVES.includes(move));
}

for (const [turn, [viewport, opens]] of sample([...PARTS.entries()], 5)) {
  const lessons = LESSONS.filter((lesson, at) => lesson === NEEDS_PANELS || (THOROUGH && at % PARTS.length === turn));
  test(`lessons can be finished on a ${viewport} after ${opens} was open`, async ({ page }) => {
    test.setTimeout(test.info().timeout * lessons.length);
    await open(page, { viewport });
    for (const lesson of lessons) {
      await (await reveal(page, opens)).click();
      await page.evaluate((name) => window.location.assign(`#lesson=${name}`), lesson);
      await expect(card(page)).toBeVisible();
      for (let press = 0, here = await part(page); press < PRESSES_MAX && here !== 'ends'; press += 1, here = await part(page)) {
        if (here === 'puzzles' && puzzleHasPanel(lesson)) await expect(page.getByTestId('lesson-panel').locator('button:visible, select:visible').first()).toBeVisible();
        const merge = page.getByTestId('merge-0');
        if (here === 'acts' && (await merge.count())) {
          await merge.click();
          await page.keyboard.press('End');
          await expect(page.getByTestId('lesson-after')).toBeVisible();
        }
        await page.keyboard.press('PageDown');
      }
      expect(await part(page), lesson).toBe('ends');
      await page.getByTestId('tab-sandbox').click();
    }
  });
}

test('a choice works by keyboard, and the prediction is shown next to the result', async ({ page }) => {
  await open(page, { fragment: 'lesson=siblings&step=2' });
  await seeAtOnce(page);
  const right = await was(page).innerText();
  await page.keyboard.press('r');
  await expect(page.getByTestId('answer').first()).toBeVisible();
  const answers = page.getByTestId('answer');
  const place = (await answers.allInnerTexts()).indexOf(right);
  expect(place, 'what comes is among the answers').toBeGreaterThanOrEqual(0);
  for (let tabs = await answers.count(); tabs > place; tabs -= 1) await page.keyboard.press('Shift+Tab');
  await expect(answers.nth(place)).toBeFocused();
  await page.keyboard.press('Space');
  // The clicker continues from there.
  await page.keyboard.press('PageDown');
  await isRight(page);
  await expect(was(page)).toHaveText(right);
  await page.getByTestId('lesson-why').click();
  await expect(page.locator('.cause-mark').first()).toBeVisible();
  await expect(page.getByTestId('causes').getByRole('listitem').first()).toBeVisible();
});

test('by touch on a phone, nodes are pressed on the ring', async ({ browser }) => {
  const context = await browser.newContext({ hasTouch: true, locale: 'en-GB', timezoneId: 'UTC' });
  const page = await context.newPage();
  await open(page, { viewport: 'phone', fragment: 'lesson=any-node&step=2' });
  for (const node of [0, 1, 2]) await page.getByTestId(`node-${node}`).tap();
  await expect(page.getByTestId('answer-node-1')).toHaveAttribute('aria-pressed', 'true');
  await axe(page);
  await targets(page, 44);
  await onward(page).tap();
  await onward(page).tap();
  await isRight(page);
  await expect(was(page)).toHaveText(/A.*B.*C/);
  await context.close();
});

test('a puzzle is solved by hand, and its receipt shows the answers and replays the moves', async ({ page, context }) => {
  test.slow();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, { fragment: 'lesson=vector-clocks&step=2' });
  await page.getByTestId('counter-0').fill('1');
  await onward(page).click();
  await onward(page).click();
  await isRight(page);
  for (let press = 0; press < PRESSES_MAX && (await part(page)) !== 'puzzles'; press += 1) await page.keyboard.press('PageDown');
  for (const [client, request, via] of [[0, 'put', 'Sz'], [1, 'get', 'Sz'], [0, 'put', 'Sy'], [1, 'put', 'Sx']]) {
    const coordinator = page.getByTestId(`via-${client}`);
    while (!(await coordinator.innerText()).endsWith(via)) await coordinator.click();
    const button = page.getByTestId(`${request}-${client}`);
    const place = await button.boundingBox();
    await button.click();
    await page.keyboard.press('End');
    await expect(page.getByTestId('puzzle-still')).toBeVisible({ visible: via !== 'Sx' });
    expect(await button.boundingBox(), 'the verdict moves no button').toEqual(place);
  }
  await expect(page.getByTestId('puzzle-solved')).toBeVisible();
  await page.getByTestId('puzzle-undo').click();
  await expect(page.getByTestId('puzzle-solved')).toBeHidden();
  await page.getByTestId('put-1').click();
  await page.keyboard.press('End');
  await expect(page.getByTestId('puzzle-solved')).toBeVisible();
  await onward(page).click();
  await expect(card(page)).toHaveAttribute('data-part', 'ends');
  await page.getByTestId('receipt').click();
  const receipt = await page.evaluate(() => navigator.clipboard.readText());
  expect(receipt).toContain('#receipt=');
  await page.goto('about:blank');
  await open(page, { fragment: receipt.split('#')[1] });
  await expect(card(page)).toHaveAttribute('data-part', 'reviews');
  await expect(page.locator('.review-row.is-right')).toHaveCount(1);
  await axe(page);
  // The puzzle is shown next to the answers, with both writes.
  await page.keyboard.press('End');
  await expect(page.locator('[data-view=versions] .stage-button[aria-label$=sibling]')).toHaveCount(2);
  // The lesson continues with these answers.
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(page.getByTestId('counter-0')).toHaveValue('1');
});

test('the speaker has notes and counts hands', async ({ page }) => {
  await open(page, { fragment: 'lesson=siblings' });
  await expect(page.getByTestId('lesson-speak')).toHaveCount(0);
  await page.keyboard.press('v');
  const [notes] = await Promise.all([page.waitForEvent('popup'), page.getByTestId('lesson-speak').click()]);
  const first = await notes.getByTestId('notes-text').textContent();
  await expect(card(page)).not.toContainText(first);
  await notes.getByTestId('notes-on-page').check();
  await expect(page.getByTestId('lesson-note')).toContainText(first);
  // The clicker works in the speaker's window too.
  for (let press = 0; press < 9 && (await part(page)) !== 'asks'; press += 1) await notes.keyboard.press('PageDown');
  await expect(notes.getByTestId('notes-text')).not.toHaveText(first);
  await page.getByTestId('hands').first().getByRole('button').last().click();
  await axe(page);
  await onward(page).click();
  await onward(page).click();
  await expect(page.locator('.hands-count').first()).toContainText('1');
  await page.evaluate(() => window.location.assign('#lesson=siblings&step=8'));
  await expect(card(page)).toHaveAttribute('data-part', 'puzzles');
  await expect(page.getByTestId('lesson-speak')).toHaveCount(0);
});

test('if the browser blocks the window, notes reach the page only on request', async ({ page }) => {
  await page.addInitScript(() => (window.open = () => null));
  await open(page, { fragment: 'lesson=siblings&present=1' });
  await page.getByTestId('lesson-speak').click();
  await expect(page.getByTestId('lesson-note')).toHaveCount(0);
  await page.getByTestId('notes-here').click();
  await expect(page.getByTestId('lesson-note')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true });
  test('a tap opens the node under the finger, on the ring and in the list', async ({ page }) => {
    await open(page, { viewport: 'phone', fragment: 'lesson=virtual-nodes&step=7' });
    await expect(card(page)).toHaveAttribute('data-part', 'puzzles');
    for (const target of [page.locator('[data-leads-to=node-2]').last(), page.getByTestId('node-2')]) {
      const { x, y, width, height } = await target.boundingBox();
      await page.touchscreen.tap(x + width / 2, y + height - 2);
      await expect(page.getByTestId('kill-2')).toBeFocused();
      await page.keyboard.press('Escape');
      await expect(page.getByTestId('node-menu')).toHaveCount(0);
    }
  });
});

test('a lesson is left for the sandbox, and is found again as it was', async ({ page }) => {
  await open(page, { fragment: 'lesson=quorum&step=3' });
  const here = await step(page);
  await page.getByTestId('lesson-free').click();
  await expect(card(page)).toHaveCount(0);
  await page.getByTestId('put-0').click();
  await page.keyboard.press('End');
  await page.getByTestId('tab-lessons').click();
  await expect(card(page)).toHaveAttribute('data-step', here);
  const address = new URL(page.url());
  await page.goto('about:blank');
  await open(page, { fragment: address.hash.slice(1) });
  await expect(card(page)).toHaveAttribute('data-step', here);
});

test("a node's menu covers neither the node nor the time bar", async ({ page }) => {
  await open(page, { viewport: 'projector', fragment: 'lesson=vector-clocks&step=9' });
  const stage = await page.getByTestId('stage').boundingBox();
  for (const node of [0, 1, 2]) {
    const button = page.getByTestId(`node-${node}`);
    await button.click();
    const [own, menu] = [await button.boundingBox(), await page.getByTestId('node-menu').boundingBox()];
    expect(menu.x >= own.x + own.width || menu.x + menu.width <= own.x).toBe(true);
    expect(menu.x).toBeGreaterThanOrEqual(0);
    expect(menu.y + menu.height).toBeLessThanOrEqual(stage.y + stage.height);
    await page.keyboard.press('Escape');
  }
});

test('a puzzle shows only the controls of its moves', async ({ page }) => {
  await open(page, { fragment: 'lesson=ring&step=7' });
  await expect(page.getByTestId('get-0')).toBeVisible();
  for (const name of ['put-0', 'delete-0', 'add-item-0']) await expect(page.getByTestId(name)).toBeHidden();
  await page.getByTestId('node-1').click();
  const offered = await page.getByTestId('node-menu').getByRole('button').evaluateAll((all) => all.map((one) => one.dataset.testid));
  expect(offered).toEqual(['kill-1', 'leave-1', 'get-0-through-1']);
  await page.keyboard.press('Escape');
  const { x, y, width, height } = await page.getByTestId('stage').boundingBox();
  await page.mouse.move(x + width / 2, y + 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height - 2, { steps: 4 });
  await expect(page.getByTestId('cut-drawing')).toHaveCount(0);
  await page.mouse.up();
});

test('a puzzle offers its own rules, plays its test when asked, and leads out of a dead end', async ({ page }) => {
  await open(page, { viewport: 'phone', fragment: 'lesson=slow-node&step=5', plays: true });
  await expect(page.getByTestId('lesson-panel').locator('.stepper, .knob')).toHaveCount(2);
  await page.getByTestId('stepper-R').getByRole('button').last().click();
  await expect(page.getByTestId('lesson-onward')).toHaveAttribute('data-does', 'play');
  await expect(page.getByTestId('puzzle-test')).toBeHidden();
  await page.getByTestId('lesson-onward').click();
  await expect(page.getByTestId('puzzle-still')).toBeVisible();
  await axe(page);
  await page.getByTestId('puzzle-back').press('Enter');
  await expect(page.getByTestId('puzzle-test')).toBeHidden();
  await page.getByTestId('puzzle-again').click();
  await page.getByTestId('choose-read_contacts').selectOption({ label: 'all' });
  await expect(page.getByTestId('puzzle-solved')).toBeVisible();
  await page.getByTestId('lesson-onward').click();
  await expect(page.getByTestId('lesson-onward')).toHaveAttribute('data-does', 'next');
  await expect(page.getByTestId('puzzle-solved')).toBeInViewport({ ratio: 1 });
});

test('a node without an allowed move says so, and its menu closes', async ({ page }) => {
  await open(page, { fragment: 'lesson=tour&step=6' });
  await page.getByTestId('node-1').click();
  await expect(page.getByTestId('no-move')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('node-menu')).toHaveCount(0);
});
