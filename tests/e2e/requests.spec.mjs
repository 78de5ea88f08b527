// How requests and their messages are shown: routes, waits, quorum counts and lost messages. Also checks that
// the stage is never half drawn.

import { hasInFlight, logLines, messageIs, outcomeIs, quorumCount, routes } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { addNode, choose, finish, kill, press, primaries, step } from './runs.mjs';
import { says } from './sentences.mjs';
import { reveal } from './places.mjs';

const outcome = (page) => page.getByTestId('request-outcome');
const path = (page) => page.getByTestId('request-path');
const waits = (page) => page.getByTestId('request-waits');
const count = (page) => page.locator('.flight-count');
const letter = (node) => String.fromCharCode('A'.charCodeAt(0) + node);

/** Returns a node that isn't a replica of the key. */
async function outsider(page) {
  const replicas = await primaries(page);
  return [0, 1, 2, 3, 4, 5].find((node) => !replicas.includes(node));
}

/** Chooses an action from a node's menu. */
async function toNode(page, node, what) {
  await page.getByTestId(`node-${node}`).click();
  await page.getByTestId('node-menu').getByTestId(`${what}-${node}`).click();
  await page.keyboard.press('Escape');
}

test('a forwarded request shows its route', async ({ page }) => {
  await open(page, { panel: 'request' });
  const [first] = await primaries(page);
  const node = await outsider(page);
  await choose(page, 'coordinator-0', String(node));
  await press(page, 'put-0');
  expect(await routes(page)).toEqual([`Alice > ${letter(node)}:under-way`]);
  await says(path(page).locator('.way-word:visible'), 'requests: a hop under way');
  await finish(page);
  expect(await routes(page)).toEqual([`Alice > ${letter(node)} > ${letter(first)}*`]);
  await says(path(page).locator('.way-word:visible'), 'requests: the coordinator');
  await outcomeIs(page, 'ok');
  await expect(waits(page).locator('li')).toHaveCount(0);
});

for (const [place, which] of sample([...['first', 'second', 'third'].entries()], 0)) {
  test(`with the ${which} replica dead a put through each of the other five is ok, and shows how it got through`, async ({ page }) => {
    await open(page, { panel: 'request' });
    const replicas = await primaries(page);
    const dead = replicas[place];
    const [first] = replicas.filter((node) => node !== dead);
    await kill(page, dead);
    await page.keyboard.press('Escape');
    const standIns = [];
    for (const node of [0, 1, 2, 3, 4, 5].filter((other) => other !== dead)) {
      await choose(page, 'coordinator-0', String(node));
      await press(page, 'put-0');
      await finish(page);
      await expect(outcome(page), `through ${letter(node)}`).toHaveAttribute('data-outcome', 'ok');
      const [asked, other] = [`Alice > ${letter(node)}`, `${letter(node)} > ${letter(first)}*`];
      const seen = await routes(page);
      if (replicas.includes(node)) {
        expect(seen).toEqual([`${asked}*`]);
      } else if (place > 0) {
        expect(seen).toEqual([`Alice > ${other}`]);
      } else {
        // Each node tries the dead replica once. Its stand-in then coordinates without forwarding.
        expect(seen[0]).toBe(`${asked} > ${letter(dead)}:no-connection`);
        await says(path(page).locator('.is-lost .way-word'), 'requests: no connection');
        if (seen[1] !== other) standIns.push(`${letter(node)}*`);
        expect(seen.slice(1)).toEqual([seen[1] === other ? other : standIns.at(-1)]);
      }
    }
    expect(standIns.length, 'one stands in').toBe(place > 0 ? 0 : 1);
  });
}

test('a client that meets a dead node tries another, and both tries are shown', async ({ page }) => {
  const run = {
    version: 1,
    cluster: { preset: 'dynamo', nodes: ['A', 'B', 'C'] },
    network: { latency: { fixed: '5ms' } },
    clients: ['Alice'],
    script: [{ crash: ['A', 'B'] }, { put: { id: 'p', client: 'Alice', key: 'k', value: ['milk'] } }, { run_until: { op: 'p' } }],
  };
  await open(page, { fragment: `at=0&run=${encodeURIComponent(JSON.stringify(run))}`, panel: 'request' });
  await page.keyboard.press('End');
  const seen = await routes(page);
  expect(seen.at(-1)).toBe('Alice > C*');
  for (const one of seen.slice(0, -1)) expect(one).toMatch(/^Alice > [AB]:no-connection$/);
});

test('a put that waits in a paused node says for whom, and until when', async ({ page }) => {
  await open(page, { panel: 'request' });
  const [first] = await primaries(page);
  await toNode(page, first, 'pause');
  await choose(page, 'coordinator-0', String(first));
  await press(page, 'put-0');
  await step(page, 1);
  expect(await routes(page)).toEqual([`Alice > ${letter(first)}:waits`]);
  await says(path(page).locator('.way-word:visible'), 'requests: unread at a paused node');
  await says(waits(page), 'requests: waiting for a paused node', 'Alice', letter(first));
  await says(count(page), 'requests: waiting, in short', 'Alice');
  for (const said of [waits(page), count(page)]) await expect(said).toContainText(/\d\.\d{3} s/);
  await expect(page.locator('.flight.fate-waiting')).toHaveCount(1);
  await says(page.locator('.node.state-paused .status'), 'stage: the status of a paused node', '1');
  await toNode(page, first, 'resume');
  await finish(page);
  await outcomeIs(page, 'ok');
  await hasInFlight(page, 0);
});

test('a dropped message never arrives, is logged, and is no more in flight', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await step(page, 3);
  const inFlight = async () => Number(await (await reveal(page, 'flights')).getAttribute('data-in-flight'));
  const before = await inFlight();
  await page.keyboard.press('m');
  await expect(page.getByTestId('message-inspector')).toBeVisible();
  await expect(page.getByTestId('message-end')).toHaveText(/^\d+\.\d{3} s$/);
  await page.getByTestId('drop').click();
  await page.keyboard.press('ArrowRight');
  await messageIs(page, 'lost', 'dropped');
  await expect(page.getByTestId('drop')).toBeHidden();
  await expect(page.getByTestId('deliver')).toBeHidden();
  await reveal(page, 'account');
  await says(logLines(page), 'log: a message is dropped');
  expect(before).toBeGreaterThan(1);
  const after = await inFlight();
  const rows = page.getByTestId('flights').locator('.flight-row:not([data-status=lost])');
  expect(after, 'one that was dropped is not counted').toBe(await rows.count());
  expect(after).toBe(before - 1);
});

test('what a partition will stop is not in flight', async ({ page }) => {
  await open(page);
  const [first, second] = await primaries(page);
  await choose(page, 'coordinator-0', String(first));
  await toNode(page, second, 'cut-off');
  await press(page, 'put-0');
  await step(page, 1);
  const doomed = page.locator('.flight.fate-doomed');
  await expect(doomed).toHaveCount(1);
  const row = (await reveal(page, 'flights')).locator('[data-status=doomed]');
  await says(row.locator('.flight-fate'), 'messages: doomed');
  await hasInFlight(page, 1);
  await row.click();
  await messageIs(page, 'doomed', 'partition');
  await says(page.getByTestId('message-end'), 'messages: a partition is in the way');
  await expect(page.getByTestId('drop')).toBeHidden();
});

/** A read that got two of three replies, including one from a stand-in. */
const SLOPPY = {
  version: 1,
  cluster: {
    preset: 'dynamo',
    nodes: ['A', 'B', 'C', 'D', 'E'],
    preference: { '*': ['A', 'B', 'C', 'D', 'E'] },
    quorum: { n: 3, r: 3, w: 1 },
  },
  network: { latency: { fixed: '5ms' } },
  clients: ['Alice'],
  script: [
    { crash: ['A'] },
    { suspect: { node: 'C', peer: 'A' } },
    { link: { from: 'C', to: 'B', drop: true } },
    { link: { from: 'C', to: 'E', drop: true } },
    { get: { id: 'g', client: 'Alice', key: 'cart:42', via: 'C' } },
    { run_until: { op: 'g' } },
  ],
};

test('a timed-out request keeps its counted and missing answers after the policy and the quorum change', async ({ page }) => {
  await open(page, { fragment: `at=0&run=${encodeURIComponent(JSON.stringify(SLOPPY))}`, panel: 'request' });
  await page.keyboard.press('End');
  const answers = page.getByTestId('request').locator('.tag-good');
  const before = [await quorumCount(page), await answers.count(), await page.locator('.gauge-text').allInnerTexts()];
  expect(before[0]).toEqual([3, 2]);
  await press(page, 'sloppy');
  await expect(page.getByTestId('sloppy')).toHaveAttribute('aria-checked', 'false');
  expect([await quorumCount(page), await answers.count(), await page.locator('.gauge-text').allInnerTexts()]).toEqual(before);
  await expect(outcome(page)).toHaveAttribute('data-ending', 'too-few');
  await says(page.locator('.request-meaning'), 'requests: a get with too few answers');
  expect(await quorumCount(page)).toEqual([3, 2]);
  await (await reveal(page, 'stepper-R')).getByRole('button').first().click();
  await expect(page.getByTestId('stepper-R')).toContainText('2');
  expect(await quorumCount(page)).toEqual([3, 2]);
  await expect(outcome(page)).toHaveAttribute('data-ending', 'too-few');
});

test('a replica keeps the place that it had when it was asked', async ({ page }) => {
  await open(page, { panel: 'request' });
  await press(page, 'put-0');
  await finish(page);
  const places = () => page.locator('.asked-row').evaluateAll((rows) => rows.map((row) => row.dataset.place));
  const before = await places();
  expect(before.filter(Boolean).length).toBeGreaterThan(1);
  await (await reveal(page, 'stepper-N')).getByRole('button').first().click();
  expect(await places()).toEqual(before);
  await expect(page.locator('.asked-row[data-former]')).toHaveAttribute('data-place', '3');
  await says(page.locator('.asked-part'), 'requests: replicas after N shrinks');
  await addNode(page);
  await finish(page);
  await reveal(page, 'request');
  expect(await places()).toEqual(before);
});

test('a message is positioned correctly as soon as it is visible', async ({ page }) => {
  await page.addInitScript(() => {
    window.misplaced = [];
    const insert = Node.prototype.insertBefore;
    Node.prototype.insertBefore = function insertBefore(...parts) {
      for (const one of [parts[0], ...(parts[0].querySelectorAll?.('.flight') ?? [])]) {
        if (one.classList?.contains('flight') && !one.hasAttribute('transform')) window.misplaced.push(one.outerHTML);
      }
      return insert.apply(this, parts);
    };
  });
  await open(page);
  await press(page, 'put-0');
  let seen = 0;
  for (let steps = 0; steps < 12; steps += 1) {
    await step(page, 1);
    seen = Math.max(seen, await page.locator('.flight').count());
  }
  expect(seen).toBeGreaterThan(1);
  expect(await page.evaluate(() => window.misplaced)).toEqual([]);
});

test('a key press is fully rendered within its task', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await step(page, 2);
  // Press the keys and read the page in one task, which is only possible inside the page.
  const wrong = await page.evaluate(() => {
    const stage = () => document.querySelector('.stage-picture').innerHTML;
    const pressKey = (key) => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    const found = [];
    for (let round = 0; round < 4; round += 1) {
      const before = stage();
      pressKey('ArrowRight');
      const after = stage();
      pressKey('ArrowLeft');
      if (after === before) found.push('the step is not drawn');
      if (stage() !== before) found.push('the step back is not drawn');
      pressKey('ArrowRight');
      if (stage() !== after) found.push('the same step is another picture');
    }
    return found;
  });
  expect(wrong).toEqual([]);
});
