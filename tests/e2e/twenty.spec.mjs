// Regression tests for twenty usability problems on a first visit.

import {
  captionText, clientIs, hasLiveVersions, hintedCopies, isPaused, logLines, logOutcomes, messageIs, nodeIs, requestIs,
} from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { handOf, story, storyEveryWay, WAYS } from './hand.mjs';
import { open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, hintForDown } from './runs.mjs';
import { notifies, says } from './sentences.mjs';
import { OPERATIONS, opened, STALE } from './states.mjs';

const [ALICE, BOB] = [0, 1];
const request = (page) => page.getByTestId('request');
const now = (page) => page.getByTestId('now');

/** Sends a client's request without waiting for the answer. */
async function begin(hand, page, client, what) {
  await hand.show(`client-${client}`);
  await hand.press(`${what}-${client}`);
}

/** Sends a client's request and runs it to completion. */
async function ask(hand, page, client, what) {
  await begin(hand, page, client, what);
  await hand.finish();
}

story('two simultaneous puts have concurrent clocks', async (hand, page) => {
  await hand.open();
  await ask(hand, page, ALICE, 'put');
  await hand.choose('coordinator-0', { label: 'C' });
  await begin(hand, page, ALICE, 'put');
  await ask(hand, page, ALICE, 'put');
  await hasLiveVersions(page, 2);
  await hand.show('inspect');
  await expect(page.locator('.version-chip .is-dotted').first()).toHaveText(/C:2.*B:1$/);
});

storyEveryWay('touch', 'a stale read says so, and leads to the write that it missed', async (hand, page) => {
  await hand.open({ fragment: opened(STALE, 160_000) });
  await hand.finish();
  await hand.show('request');
  await says(page.locator('.caption.is-warning .caption-text'), 'clients: a stale read', 'Alice', 'milk, eggs', '5 ms');
  await hand.press('show-missed');
  await requestIs(page, 'put');
  await expect(request(page).getByRole('heading')).toBeInViewport();
});

story('back at the start nothing has happened, a put goes first, and Start over forgets everything', async (hand, page) => {
  await hand.open();
  await ask(hand, page, ALICE, 'put');
  while (await page.getByTestId('step-back').isEnabled()) await hand.press('step-back');
  await hand.show('account');
  const account = page.getByTestId('account');
  await expect(logOutcomes(page)).toHaveCount(0);
  await ask(hand, page, BOB, 'put');
  await hand.show('account');
  await expect(logOutcomes(page)).toContainText(['Bob', 'Alice']);
  await hand.press('start-over');
  await hand.show('account');
  await expect(logLines(page)).toHaveCount(0);
  await says(account.locator('.empty:visible'), 'log: empty');
});

storyEveryWay('pointer', 'a node shows what it holds: a cart, two siblings, or that it was deleted', async (hand, page) => {
  await hand.open();
  const held = page.locator('.node:has(.value)').first().locator('.value');
  await ask(hand, page, ALICE, 'put');
  await expect(held).toHaveText(['milk']);
  await ask(hand, page, BOB, 'put');
  await expect(held).toHaveText(['milk', 'bread']);
  await ask(hand, page, BOB, 'get');
  await ask(hand, page, BOB, 'delete');
  await hand.show('inspect');
  await expect(page.locator('.version-chip').first()).toContainClass('is-tombstone');
  await says(held, `stage: a deleted cart on a ${WAYS[hand.way].viewport}`);
});

storyEveryWay('touch', 'the notice of a file that does not open covers no story, and goes when one opens', async (hand, page) => {
  await hand.open();
  const openFile = async (text) => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), hand.press('open')]);
    await chooser.setFiles({ name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  };
  const notice = page.locator('.notice.is-error .notice-text');
  await openFile('no run');
  await expect(notice).toBeVisible();
  const [told, said] = [await page.getByTestId('caption').boundingBox(), await notice.boundingBox()];
  expect(said.y).toBeGreaterThan(told.y + told.height);
  await openFile('{ "version": 1, "clients": ["Carol"] }');
  await expect(page.locator('.client-name')).toHaveText(['Carol']);
  await expect(notice).toHaveCount(0);
});

story('dropping a message or killing a node keeps the run paused', async (hand, page) => {
  await hand.open();
  await begin(hand, page, ALICE, 'put');
  for (let steps = 0; steps < 3; steps += 1) await hand.press('step-forward');
  const time = await now(page).innerText();
  await hand.show('flights');
  await hand.press(page.getByTestId('flights').locator('.flight-row').first());
  await hand.press('drop');
  await messageIs(page, 'lost', 'dropped');
  await expect(page.getByTestId('deliver')).toBeHidden();
  await hand.toNode(0, 'kill');
  await nodeIs(page, 0, 'down');
  await isPaused(page);
  await expect(now(page)).toHaveText(time);
});

story('in a long run the timeline shows the messages of one request alone', async (hand, page) => {
  await hand.open({ fragment: opened(OPERATIONS, 1_200_000), lanes: true });
  await hand.press('fit');
  const shown = await page.getByTestId('overview').getAttribute('aria-valuetext');
  expect(shown).toMatch(/1\.1\d\d s\D+1\.2\d\d s\D+2\.\d+ s/);
});

storyEveryWay('pointer', 'a lesson that was chosen says its title, waits for Play, and outlives a reload', async (hand, page) => {
  await hand.open();
  await hand.press('tab-lessons');
  const link = page.getByTestId('lesson-row').locator('a[href="#lesson=siblings"]');
  const title = page.getByTestId('lesson').getByRole('heading', { name: await link.textContent() });
  await hand.press(link);
  await expect(title).toBeVisible();
  await expect(page.getByTestId('lesson-onward')).toBeFocused();
  await isPaused(page);
  await reload(page);
  await expect(title).toBeVisible();
});

story('where the last write wins, the cart that was lost is named', async (hand, page) => {
  await hand.open();
  await hand.choose('setup-system', { label: 'Cassandra' });
  await hand.show('client-0');
  await hand.type('clock-client-0', '5 s');
  await ask(hand, page, ALICE, 'put');
  await ask(hand, page, BOB, 'put');
  await hand.show('steps');
  await hand.press(page.locator('.step-row:has([data-testid=finding])'));
  await says(page.getByTestId('finding-text'), 'versions: a lost write after a clock is set', 'Bob', 'bread');
});

story('another system, names for its nodes and a partition need no file', async (hand, page) => {
  await hand.open();
  await hand.choose('setup-system', { label: 'Riak' });
  await hand.type('node-names', 'Sx, Sy, Sz');
  await expect(page.getByTestId('node-2')).toHaveAccessibleName(/\bSz\b/);
  await nodeIs(page, 2, 'up');
  await hand.show('partition-card');
  await hand.press(page.getByTestId('group-node-2-2').getByRole('radio'));
  await hand.press('partition-apply');
  await expect(page.getByTestId('standing-2')).toContainText('Sz');
});

for (const way of sample(['pointer', 'keys'], 'keys')) {
  test(`in the presenter view names are larger and branches in reach, ${WAYS[way].title}`, async ({ page }) => {
    const hand = handOf(page, way);
    const width = async () => (await page.locator('.node .name').first().boundingBox()).width;
    await hand.open({ viewport: 'projector' });
    await ask(hand, page, ALICE, 'put');
    await hand.press('undo');
    await ask(hand, page, ALICE, 'get');
    const before = await width();
    await hand.press('more');
    await hand.press('present');
    await expect(page.getByTestId('steps')).toBeHidden();
    await expect.poll(width).toBeGreaterThan(before);
    await hand.press('branches');
    await expect(page.getByTestId('branch-0')).toBeVisible();
  });
}

const PRESS_AGAIN = {
  pointer: async (page) => {
    await page.mouse.down();
    await page.mouse.up();
  },
  keys: (page) => page.keyboard.press('Enter'),
};
for (const [way, pressAgain] of sample(Object.entries(PRESS_AGAIN), 'pointer')) {
  test(`a second press hits the same Get button after Merge appears, ${WAYS[way].title}`, async ({ page }) => {
    const hand = handOf(page, way);
    await hand.open({ viewport: 'projector' });
    await begin(hand, page, ALICE, 'put');
    await ask(hand, page, BOB, 'put');
    await begin(hand, page, ALICE, 'get');
    await begin(hand, page, BOB, 'get');
    await finish(page);
    await expect(page.getByTestId('merge-0')).toBeVisible();
    await pressAgain(page);
    await clientIs(page, BOB, 'waiting');
    await requestIs(page, 'get');
  });
}

storyEveryWay('pointer', 'a put works and is reported at double zoom or on a narrow phone', async (hand, page) => {
  await hand.open();
  await page.setViewportSize(hand.way === 'touch' ? { width: 320, height: 640 } : { width: 512, height: 309 });
  await hand.press('put-0');
  await hand.finish();
  await says(captionText(page), 'log: a put is acknowledged', 'Alice', 'cart:42');
});

story('Share says that the link is copied, and a reload keeps the cart and the moment', async (hand, page) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await hand.open();
  await hand.type('add-item-0', 'jam');
  await ask(hand, page, ALICE, 'put');
  await hand.press('step-back');
  const time = await now(page).innerText();
  await hand.press('share');
  await notifies(page, 'warning', 'a local link is copied');
  await reload(page);
  await expect(now(page)).toHaveText(time);
  await expect(page.getByTestId('controls-0').locator('.chip-text', { hasText: 'jam' })).toBeVisible();
});

storyEveryWay('pointer', 'the card of a node that was chosen comes into sight', async (hand, page) => {
  await hand.open();
  await hand.show('inspect');
  await hand.press(page.locator('.replica-row[data-holder="3"]').getByRole('button'));
  const head = page.getByTestId('node-inspector').locator('.card-head');
  await expect(head.getByRole('heading', { name: /\bD\b/ })).toBeInViewport({ ratio: 1 });
  await expect(head.getByRole('button')).toBeInViewport({ ratio: 1 });
});

/** Returns the pairs of stage labels that overlap. */
const overlaps = (page) =>
  page.locator('.stage-picture').evaluate((picture) => {
    const texts = [...picture.querySelectorAll('text')].filter((text) => text.textContent && text.checkVisibility());
    const boxes = texts.map((text) => [text.textContent, text.getBoundingClientRect()]);
    // Line boxes extend above and below the glyphs.
    const meet = ([, one], [, other]) =>
      one.left < other.right - 1 && other.left < one.right - 1 && one.top < other.bottom - 4 && other.top < one.bottom - 4;
    return boxes.flatMap((one, place) =>
      boxes.slice(place + 1).filter((other) => meet(one, other)).map(([text]) => `${one[0]} and ${text}`),
    );
  });

// The stage depends on the viewport, not the input method.
for (const viewport of sample(['projector', 'phone'], 'phone')) {
  test(`no text lies on another where a node is down and one keeps its hint, on a ${viewport}`, async ({ page }) => {
    await open(page, { viewport });
    await hintForDown(page);
    await reveal(page, 'replicas');
    await expect(hintedCopies(page)).toHaveCount(1);
    // The stand-in's card glides out of its token.
    await page.evaluate(() => document.getAnimations().forEach((animation) => animation.cancel()));
    expect(await overlaps(page)).toEqual([]);
  });
}
