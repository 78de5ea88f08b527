// A short tour that `cargo xtask test` takes in WebKit. It looks for faults of the engine, such as a freeze.

import { expect, named, test } from './reader.mjs';

/** One size for each layout, from the widest down. */
const LAYOUTS = {
  desk: { width: 1440, height: 900 },
  'narrow window': { width: 900, height: 900 },
  projector: { width: 1024, height: 618 },
  tablet: { width: 768, height: 900 },
  sideways: { width: 750, height: 342 },
  phone: { width: 500, height: 800 },
};

/**
 * Makes requests, and plays each to its end.
 * @param {object} reader
 * @param {...string} buttons
 */
async function ask(reader, ...buttons) {
  for (const button of buttons) {
    await reader.click(button);
    await reader.finish();
  }
}

/**
 * Returns a selector for each menu's first usable button. Runs in the page.
 * @param {string | null} parent the id of the open menu to look in
 * @returns {{ id: string, button: string }[]}
 */
function menusIn(parent) {
  return [...document.querySelectorAll('[popover]')].flatMap(({ id }) => {
    const opens = `[popovertarget="${id}"]:not([popovertargetaction=hide], :disabled)`;
    const isUsable = (it) => it.checkVisibility({ visibilityProperty: true }) && (it.closest('[popover]')?.id ?? null) === parent;
    const button = [...document.querySelectorAll(opens)].find(isUsable);
    if (!button) return [];
    button.dataset.opens = id;
    return [{ id, button: `[data-opens="${id}"]` }];
  });
}

/**
 * Opens and closes each menu on the screen that isn't in `opened`, and the menus inside it.
 * @param {object} reader
 * @param {Set<string>} opened gains their ids
 * @param {string | null} parent
 */
async function openMenus(reader, opened, parent = null) {
  for (const { id, button } of await reader.visit.read(menusIn, parent)) {
    if (opened.has(id)) continue;
    opened.add(id);
    await test.step(`the menu ${id}`, async () => {
      await reader.clickOn(button);
      await reader.counts(`[id="${id}"]:popover-open`, 1);
      await openMenus(reader, opened, id);
      await reader.press('Escape');
      await reader.counts(`[id="${id}"]:popover-open`, 0);
    });
  }
}

/**
 * Resizes through each layout and back, and opens each menu in the first layout that offers it.
 * @param {object} reader
 * @param {Set<string>} opened the menus that the test has opened before
 */
async function tourLayouts(reader, opened = new Set()) {
  const present = new Set();
  for (const [layout, size] of [...Object.entries(LAYOUTS), ['desk again', LAYOUTS.desk]]) {
    await test.step(layout, async () => {
      await reader.resize(size);
      await reader.sees('.stage-picture');
      await openMenus(reader, opened);
      for (const id of await reader.visit.read(() => Array.from(document.querySelectorAll('[popover]'), (it) => it.id))) present.add(id);
    });
  }
  expect(opened.size).toBeGreaterThan(4);
  expect([...present].filter((id) => !opened.has(id)), 'the tour should reach every menu').toEqual([]);
}

/**
 * Makes a second branch and siblings, because each has a menu.
 * @param {object} reader
 */
async function branchAndConflict(reader) {
  await ask(reader, 'put-1');
  await reader.press('Home');
  await ask(reader, 'put-0', 'put-1', 'get-0');
  await reader.sees(named('pick-0'));
}

// A new layout can resize the stage again in the same frame. The browser says so, and reports that size a frame later.
test.beforeEach(({ reader }) => {
  reader.allowed.push(/^ResizeObserver loop completed/);
});

test("the README's three steps work @readme", async ({ reader }) => {
  await reader.open();
  await reader.click('power-2');
  await reader.sees('.node.state-down');
  await ask(reader, 'put-0');
  await reader.isSaved();
  await ask(reader, 'put-1', 'get-0');
  await reader.click('open-client-0');
  await reader.counts(`${named('siblings-0')} .sibling-cart`, 2);
  await reader.hasVersions(2);
  await ask(reader, 'merge-0');
  await reader.hasVersions(1);
});

test('a removed step and a change in Setup replay the story', async ({ reader }) => {
  await reader.open('values=numbers');
  await ask(reader, 'put-0', 'put-0', 'get-0');
  await reader.clickOn('.step:nth-child(2) .step-row');
  await reader.click('step-remove');
  await reader.counts(named('step'), 2);
  await reader.sees(named('step-old-result'));
  await reader.click('open-rules');
  await reader.click('setup-r-more');
  await reader.sees(named('side-by-side'));
  await reader.click('close-panel');
  await reader.sees(named('open-rules'), 'R\u00a0=\u00a03');
  await reader.counts(named('step'), 2);
});

test("the workbench's menus open and close, in a window that takes each layout", async ({ reader }) => {
  await reader.open('values=numbers');
  // Only a phone's bar has the quorum's menu, and there the open timeline takes that row's place.
  await reader.click('unfold-timeline');
  await reader.resize(LAYOUTS.phone);
  await reader.sees(named('quorum-more'));
  const onPhone = new Set();
  await openMenus(reader, onPhone);
  await reader.resize(LAYOUTS.desk);
  await reader.click('unfold-timeline');
  await branchAndConflict(reader);
  await tourLayouts(reader, onPhone.has('quorum-menu') ? new Set(['quorum-menu']) : new Set());
});

test("the presenter view's menus open and close, in a window that takes each layout", async ({ reader }) => {
  await reader.open('values=numbers&present=1');
  for (const count of [1, 0]) {
    await reader.click('more');
    await reader.counts(':popover-open', count);
  }
  await branchAndConflict(reader);
  await tourLayouts(reader);
});

/**
 * Returns each arrowhead's center, and the classes of what takes a press there and just beside it. Runs in the page.
 * @returns {{ x: number, y: number, hits: string[] }[]}
 */
function arrowheads() {
  const heads = document.querySelector('.change-heads');
  return [...heads.getAttribute('d').matchAll(/M ?([-\d.]+)[ ,]([-\d.]+)/g)].map(([, left, top]) => {
    const center = new DOMPoint(Number(left), Number(top)).matrixTransform(heads.getScreenCTM());
    const [x, y] = [center.x, center.y].map(Math.round);
    return { x, y, hits: [-6, 0, 6].map((down) => document.elementFromPoint(x, y + down).getAttribute('class')) };
  });
}

test("in the Sequence view, every arrowhead takes a press, and both clients can pick a sibling", async ({ reader }) => {
  await reader.open('values=numbers&view=sequence', 'put-0');
  await ask(reader, 'put-0');
  const heads = await reader.visit.read(arrowheads);
  expect(heads.length).toBeGreaterThan(3);
  expect(heads.filter(({ hits }) => hits.some((hit) => hit !== 'change-heads'))).toEqual([]);
  await reader.visit.clickAt(heads[0]);
  await reader.sees(named('change-menu'));
  await reader.press('Escape');
  await reader.counts(named('change-menu'), 0);

  await ask(reader, 'put-1');
  await ask(reader, 'get-0');
  await reader.sees(named('pick-0'));
  await ask(reader, 'get-1');
  await reader.sees(named('pick-1'));
});
