// How the page shows versions, clocks, timestamps, contexts and stale reads.

import { readFileSync } from 'node:fs';
import { clientIs, hasLiveVersions, logOutcomes, outcomeIs, requestIs, viewsVersions } from './checks.mjs';
import { sample, share } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { finish, press, threePuts } from './runs.mjs';
import { isLabeled, says } from './sentences.mjs';
import { FAST_CLOCK, opened, SHARED_CLOCK, STALE, STATES } from './states.mjs';
import { reveal } from './places.mjs';

/** Parses a drawn version into its dot, if shown separately, and its context. */
function clockOf({ clock, event }) {
  expect(clock + event).not.toBe('');
  const entries = (text) => [...text.matchAll(/(\w+):(\d+)/g)].map(([, actor, count]) => [actor, Number(count)]);
  return { dot: entries(event)[0], seen: Object.fromEntries(entries(clock)) };
}

/** Returns true if `one` descends from `other`, judging only by the displayed clocks. */
function descends(one, other) {
  const knows = (actor, count) => (one.seen[actor] ?? 0) >= count;
  if (other.dot) return knows(...other.dot);
  return Object.entries(other.seen).every(([actor, count]) => knows(actor, count));
}

for (const places of share([[0, 1, 2], [1, 0, 1], [4, 5, 4]], 1, 3)) {
  test(`Alice, Bob, Alice put through nodes ${places.join(', ')}: two siblings, and no ancestor among them`, async ({ page }) => {
    await open(page);
    await threePuts(page, places);
    await hasLiveVersions(page, 2);
    await press(page, 'get-1');
    await finish(page);
    const carts = (await reveal(page, 'siblings-1')).locator('.sibling-cart');
    await expect(carts).toHaveCount(2);
    const shown = (await listed(page)).filter((version) => version.live);
    const [one, other] = shown.map(clockOf);
    expect(descends(one, other), JSON.stringify(shown)).toBe(false);
    expect(descends(other, one), JSON.stringify(shown)).toBe(false);
    expect(shown).toHaveLength(2);
    await says(page.getByTestId('siblings-1').locator('.siblings-title'), 'clients: two siblings', '2');
  });
}

/** Bob has seen C:1 but not B:1, and his put gets the dot B:2. */
const APART = {
  cluster: { preset: 'dynamo', nodes: ['A', 'B', 'C'], preference: { '*': ['A', 'B', 'C'] } },
  clients: ['Alice', 'Bob'],
  script: [
    { put: { client: 'Alice', key: 'cart:42', value: ['milk'], via: 'C' } },
    { at: '200ms', get: { client: 'Bob', key: 'cart:42', via: 'A' } },
    { at: '400ms', put: { client: 'Alice', key: 'cart:42', value: ['bread'], via: 'B', context: 'none' } },
    { at: '600ms', put: { client: 'Bob', key: 'cart:42', value: ['jam'], via: 'B' } },
  ],
};

/** Opens the Versions view and returns its versions. A dotted clock's `clock` is what its writer saw. */
async function listed(page) {
  await viewsVersions(page);
  const labels = await page.locator('.stage-button').evaluateAll((all) => all.map((one) => one.ariaLabel));
  return labels.map((label) => {
    const [counters, seen] = label.match(/\w+:\d+(?: \w+:\d+)*/g);
    const event = seen ? counters.split(' ').find((entry) => !seen.split(' ').includes(entry)) : '';
    return { clock: seen ?? counters, event, live: label.endsWith('sibling') };
  });
}

test('a clock that skipped a number also shows what its writer saw', async ({ page }) => {
  await open(page, { fragment: opened(APART, 0) });
  await finish(page);
  await hasLiveVersions(page, 2);
  expect(await listed(page)).toEqual([
    { clock: 'C:1', event: '', live: false },
    { clock: 'B:1', event: '', live: true },
    { clock: 'C:1', event: 'B:2', live: true },
  ]);
  await isLabeled(page.locator('.stage-button'), 'versions: an event apart, spoken', 'C:1', 'B:1', 'jam', 'Bob', 'B:2');
  await says(page.locator('.view-drawing text', { hasText: /[BC]:\d/ }), 'versions: an event apart, drawn', 'B:2', 'C:1');
  const row = (await reveal(page, 'replicas')).locator('.replica-row').first();
  await says(row.locator('.version-chip', { hasText: 'jam' }), 'versions: an event apart, on a replica', 'B:2', 'C:1');
  await says(await viewsVersions(page), 'versions: dots decide', 'jam', 'bread', 'B:1');
});

test('siblings without dots share one clock, shown once', async ({ page }) => {
  await open(page, { fragment: opened(SHARED_CLOCK, 0) });
  await finish(page);
  await hasLiveVersions(page, 2);
  const card = (await reveal(page, 'replicas')).locator('.replica-row').first();
  await expect(card.locator('.shared-clock')).toContainText(/A:1\s*D:1/);
  await expect(card.locator('.version-chip .clock-entry')).toHaveCount(0);
  await expect((await reveal(page, 'siblings-1')).locator('.sibling-cart')).toHaveCount(2);
  await expect(page.getByTestId('siblings-1').locator('.clock-entry')).toHaveCount(0);
  await says(await viewsVersions(page), 'versions: a shared clock', 'A:1', 'D:1');
});

test("the lecture's walk has the lecture's clocks", async ({ page }) => {
  const walk = JSON.parse(readFileSync(new URL('../scenarios/the-walk-of-the-lecture.json', import.meta.url), 'utf8'));
  await open(page, { fragment: `at=0&run=${encodeURIComponent(JSON.stringify(walk))}` });
  await page.keyboard.press('End');
  const said = (await listed(page)).map(({ clock, live }) => [clock, live]);
  expect(said).toEqual([
    ['Sx:1', false],
    ['Sx:1 Sy:1', false],
    ['Sx:2 Sy:1', true],
    ['Sx:1 Sy:1 Sz:1', true],
  ]);
  const description = await viewsVersions(page);
  await says(description, 'versions: concurrent writers', 'Sx:2 Sy:1', 'Sx:1 Sy:1 Sz:1');
  const siblings = await description.textContent();
  const versions = page.locator('.stage-button');
  await expect(versions).toHaveCount(4);
  await versions.nth(0).click();
  await versions.nth(1).press('Enter');
  await expect(page.locator('.stage-button[aria-pressed=true]')).toHaveCount(2);
  await expect(description).not.toHaveText(siblings);
  await says(description, 'versions: two picked versions');
  await axe(page);
});

for (const [turn, viewport] of sample([...['desk', 'projector', 'phone'].entries()], 2)) {
  for (const name of share(['siblings', 'row', 'stale', 'fast-clock', 'shared-clock', 'three-puts'], 2 - turn, 6)) {
    test(`texts of the picture do not overlap and are not cut: ${name}, ${viewport}`, async ({ page }) => {
      const state = STATES.find((one) => one.name === name);
      await open(page, { viewport, fragment: state.fragment });
      await state.steps(page);
      const faults = () => page.evaluate(async () => {
        // Cards glide to their places when the view changes.
        await Promise.allSettled(document.getAnimations().map((one) => one.finished));
        const texts = [...document.querySelectorAll('.stage-picture text, .view-drawing text')];
        const boxes = texts.filter((text) => text.textContent && text.checkVisibility())
          .map((text) => ({ said: text.textContent, box: text.getBoundingClientRect(), of: text.closest('.view-drawing') }));
        const found = [];
        for (const [at, one] of boxes.entries()) {
          for (const other of boxes.slice(at + 1)) {
            const wide = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
            const high = Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top);
            // Line boxes extend above and below the glyphs.
            if (wide > 1 && high > 4) found.push(`"${one.said}" and "${other.said}" overlap`);
          }
          if (one.of && one.said.endsWith('…')) found.push(`"${one.said}" is cut`);
        }
        const caption = document.querySelector('.caption-text');
        if (caption.scrollHeight > caption.clientHeight + 1) found.push('the caption is cut');
        return found;
      });
      expect(await faults()).toEqual([]);
      await viewsVersions(page);
      await expect.poll(faults).toEqual([]);
    });
  }
}

async function isBlind(page) {
  await expect(page.getByTestId('replaces-0')).toHaveAttribute('data-replaces', 'nothing');
  await says(page.getByTestId('replaces-0'), 'clients: a blind put');
}

test('what a put replaces is said before it is sent', async ({ page }) => {
  await open(page);
  await reveal(page, 'client-0');
  await isBlind(page);
  await press(page, 'put-0');
  await finish(page);
  await says(page.getByTestId('replaces-0'), 'clients: a put replaces one cart', 'milk');
  await press(page, 'put-1');
  await finish(page);
  await press(page, 'get-0');
  await finish(page);
  await says(page.getByTestId('replaces-0'), 'clients: a put replaces siblings', 'milk', 'bread');
  await press(page, 'blind-0');
  await isBlind(page);
});

/** Leaves Bob with Alice's milk as a sibling, from a get after his own put. */
async function bobHoldsSiblings(page) {
  for (const button of ['put-0', 'put-1', 'get-1']) {
    await press(page, button);
    await finish(page);
  }
}

const WAYS_TO_PUT = {
  button: (page) => press(page, 'put-1'),
  shortcut: (page) => page.keyboard.press('Shift+U'),
  drag: (page) => page.getByTestId('put-1').dragTo(page.getByTestId('node-3')),
  'node menu': async (page) => {
    await press(page, 'node-3');
    await press(page, 'put-1-through-3');
  },
};
for (const [way, put] of sample(Object.entries(WAYS_TO_PUT), 'shortcut', 'node menu')) {
  test(`a put by ${way} asks before it drops a sibling`, async ({ page }) => {
    await open(page);
    await bobHoldsSiblings(page);
    await put(page);
    await expect(page.getByTestId('choose-put-merge')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('put-choice')).toHaveCount(0);
    await finish(page);
    await expect((await reveal(page, 'replicas')).locator('.sibling-items').first()).toHaveText('bread, milk');
  });
}

const LOOKS = [['desk', 'light'], ['projector', 'dark'], ['phone', 'dark'], ['sideways', 'light'], ['hall', 'light']];

for (const [viewport, theme] of sample(LOOKS, 'phone', 'hall')) {
  test(`the choice before a put fits, and Escape sends nothing: ${viewport}`, async ({ page }) => {
    await open(page, { viewport, theme, fragment: viewport === 'hall' ? 'workbench&present=1' : '' });
    await bobHoldsSiblings(page);
    await press(page, 'put-1');
    const dialog = page.getByTestId('put-choice');
    await expect(dialog).toBeInViewport({ ratio: 1 });
    expect(await dialog.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
    await says(page.getByTestId('choose-put-keep-mine').locator('.put-drops'), 'clients: a put drops a sibling', 'Alice', 'milk');
    await axe(page);
    await targets(page);
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
    await expect(page.getByTestId('put-1')).toBeFocused();
    await expect(page.getByTestId('to-end')).toBeDisabled();
    await page.keyboard.press('Enter');
    await press(page, 'choose-put-keep-mine');
    await expect(page.getByTestId('put-1')).toBeFocused();
    await finish(page);
    await hasLiveVersions(page, 1);
  });
}

test("one client's key leaves the other's card alone", async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await press(page, 'put-1');
  await finish(page);
  await press(page, 'get-1');
  await finish(page);
  const card = await reveal(page, 'client-1');
  await expect(page.getByTestId('siblings-1')).toBeVisible();
  const before = await card.textContent();
  await (await reveal(page, 'key-0')).fill('cart:7');
  await isBlind(page);
  await reveal(page, 'client-1');
  expect(await card.textContent()).toBe(before);
  await (await reveal(page, 'key-0')).fill('cart:42');
  await expect(page.getByTestId('replaces-0')).toHaveAttribute('data-replaces', /^seen/);
});

test('a stale read is marked, and leads to the write that it missed', async ({ page }) => {
  await open(page, { fragment: opened(STALE, 160_000) });
  await finish(page);
  const note = page.getByTestId('request').getByTestId('stale');
  await says(page.locator('.caption.is-warning .caption-text'), 'clients: a stale read', 'Alice', 'milk, eggs', '5 ms');
  await clientIs(page, 1, 'stale');
  await says((await reveal(page, 'client-1')).getByTestId('activity-1'), 'clients: a get is stale');
  await clientIs(page, 0, 'ok');
  await outcomeIs(page, 'stale');
  await says(page.getByTestId('request-outcome'), 'requests: a stale get');
  await expect(page.locator('.landmark [data-icon=stale]')).toHaveCount(1);
  await reveal(page, 'account');
  await says(logOutcomes(page).last(), 'log: a stale read', 'Alice', 'milk, eggs');
  await reveal(page, 'request');
  await note.locator('.pip-button', { hasText: 'B' }).click();
  await expect(page.getByTestId('node-inspector').locator('.card-head .pip')).toHaveText('B');
  await page.keyboard.press('Escape');
  await note.getByTestId('show-missed').click();
  await requestIs(page, 'put');
  await expect(page.getByTestId('request')).toContainText('Alice');
  await outcomeIs(page, 'ok');
});

test('a fast clock and what it loses are shown', async ({ page }) => {
  await open(page, { fragment: opened(FAST_CLOCK, 400_000) });
  await finish(page);
  await says((await reveal(page, 'client-0')).locator('.tag-clock'), 'clients: a fast clock', '+5 s');
  await says(page.locator('.clients .clock-offset'), 'stage: a fast clock', '+5 s');
  await expect(page.locator('.nodes .status').filter({ hasText: '−200 ms' })).toHaveCount(1);
  await (await reveal(page, 'finding')).and(page.locator('[data-kind=lost-write]')).click();
  await says(page.getByTestId('finding-text'), 'versions: a lost write', 'Bob', 'bread');
  await finish(page);
  await expect((await reveal(page, 'replicas')).locator('.version-chip').first()).toContainText(/milk.*5\.0/s);
  await expect(page.locator('.landmark.is-bad [data-icon=delete]')).toHaveCount(1);
  await reveal(page, 'client-1');
  await expect(page.getByTestId('replaces-1')).toHaveAttribute('data-replaces', 'older');
  await says(page.getByTestId('replaces-1'), 'clients: a put replaces older writes');
  await says(await viewsVersions(page), 'versions: a fast clock wins', 'milk', 'bread', '5.0');
  await isLabeled(page.locator('.stage-button[aria-label*=milk]'), 'versions: a time-stamp, spoken', '5.0');
  await expect(page.locator('.view-drawing text', { hasText: '+5 s' })).toHaveCount(1);
});
