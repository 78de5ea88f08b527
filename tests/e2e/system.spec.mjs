// Cluster settings: presets, rules, names and starting over.

import { clientIs, logLines, logOutcomes, quorumIs } from './checks.mjs';
import { sample, THOROUGH } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open, ownClock, reload } from './helpers.mjs';
import { choose, chooseSystem, finish, press, showSystem } from './runs.mjs';
import { notifies, says } from './sentences.mjs';
import { reveal } from './places.mjs';

const rule = (page, name) => page.getByTestId(`knob-${name}`);
const now = (page) => page.getByTestId('now');

/** Asserts the preset, its N/R/W, and how many rules differ from the preset. */
async function systemIs(page, preset, quorum, changes = 0) {
  await showSystem(page);
  await expect(page.getByTestId('rules')).toHaveAttribute('data-changes', String(changes));
  await expect(page.getByTestId('setup-system').locator('option:checked')).toHaveText(preset);
  await quorumIs(page, ...quorum.split(' · ').map((part) => part.slice(2)));
}

test('a system is one choice, and its name stands above the steps', async ({ page }) => {
  await open(page);
  await showSystem(page);
  await systemIs(page, 'Dynamo', 'N 3 · R 2 · W 2');
  for (const [name, title, quorum] of [
    ['riak', 'Riak', 'N 3 · R 2 · W 2'],
    ['cassandra', 'Cassandra', 'N 3 · R QUORUM · W QUORUM'],
    ['dynamodb', 'DynamoDB', 'N 3 · R 1 · W 2'],
    ['mysql', 'MySQL', 'N 6 · R 1 · W 1'],
    ['dynamo', 'Dynamo', 'N 3 · R 2 · W 2'],
  ]) {
    await chooseSystem(page, name);
    await systemIs(page, title, quorum);
    await says(await reveal(page, 'open-rules'), `system: ${title} ${quorum}`, title);
    if (!THOROUGH && name !== 'mysql') continue;
    // With a single leader, the other nodes refuse writes.
    await (await reveal(page, 'coordinator-0')).selectOption({ value: name === 'mysql' ? '0' : '' });
    await press(page, 'put-0');
    await finish(page);
    await clientIs(page, 0, 'ok');
    await press(page, 'start-over');
  }
});

test('a rule is changed while the cluster runs, is marked, and is logged', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await press(page, 'action-rule');
  await says(rule(page, 'read_repair').locator('.knob-about'), 'system: about read repair');
  await choose(page, 'choose-read_repair', { label: 'none' });
  await says(rule(page, 'read_repair').locator('.knob-usual'), 'system: a rule differs', 'Dynamo', 'async');
  await reveal(page, 'account');
  await says(logLines(page).last(), 'log: a rule changes', 'none');
  await systemIs(page, 'Dynamo', 'N 3 · R 2 · W 2');
});

test('the rules of Setup are counted, reset, and brought back by Undo', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await press(page, 'switch-read_repair');
  await systemIs(page, 'Dynamo', 'N 3 · R 2 · W 2', 1);
  await expect(rule(page, 'tombstone_grace')).toBeHidden();
  await choose(page, 'choose-tombstone_grace', { label: await rule(page, 'tombstone_grace').locator('option', { hasText: '10' }).textContent() });
  await systemIs(page, 'Dynamo', 'N 3 · R 2 · W 2', 2);
  await page.getByTestId('reset-knobs').click();
  await systemIs(page, 'Dynamo', 'N 3 · R 2 · W 2');
  await expect(page.getByTestId('reset-knobs')).toHaveCount(0);
  await press(page, 'undo');
  await systemIs(page, 'Dynamo', 'N 3 · R 2 · W 2', 2);
});

test("what a running cluster cannot change begins a new run if the steps can't be replayed, and says so", async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await press(page, 'hold-all');
  await says((await reveal(page, 'knob-hash')).getByTestId('begins-anew'), 'system: a rule needs a new run');
  await choose(page, 'choose-hash', { label: 'murmur3' });
  await notifies(page, 'information', 'a rule starts a new run');
  await expect(now(page)).toHaveText('0.000 s');
  await systemIs(page, 'Dynamo', 'N 3 · R 2 · W 2', 1);
});

test('nodes and clients take the names of the paper', async ({ page }) => {
  await open(page);
  await (await reveal(page, 'node-names')).fill('Sx, Sy, Sz');
  await page.getByTestId('client-names').fill('Ann, Ben, Cy');
  await page.getByTestId('build-cluster').click();
  await expect(page.locator('.node-button')).toHaveCount(3);
  await expect(page.getByTestId('node-0')).toHaveAccessibleName(/\bSx\b/);
  await page.getByTestId('close-panel').click();
  await expect(page.getByTestId('controls-2')).toContainText('Cy');
  await press(page, 'put-2');
  await finish(page);
  await clientIs(page, 2, 'ok');
  await reveal(page, 'account');
  await expect(logOutcomes(page).last()).toContainText('Cy');
  // Duplicate names show an error and change nothing.
  await (await reveal(page, 'node-names')).fill('Sx, Sx');
  await page.getByTestId('build-cluster').click();
  await notifies(page, 'error', 'both nodes have one name', 'Sx');
  await expect(page.locator('.node-button')).toHaveCount(3);
});

test('R starts over, and keeps the rules and what was typed', async ({ page }) => {
  await open(page);
  await (await reveal(page, 'stepper-W')).getByRole('button').first().click();
  await press(page, 'put-0');
  await finish(page);
  await expect(now(page)).not.toHaveText('0.000 s');
  await page.keyboard.press('r');
  await expect(now(page)).toHaveText('0.000 s');
  await says(page.getByTestId('open-rules'), 'system: Dynamo 3/2/1', 'Dynamo');
  await quorumIs(page, 3, 2, 1);
  await expect(page.locator('.notice.is-information')).toHaveCount(1);
  await press(page, 'put-0');
  await finish(page);
  await press(page, 'start-over');
  await expect(now(page)).toHaveText('0.000 s');
});

test('by keyboard alone: Cassandra, and a rule of it', async ({ page }) => {
  await open(page, { viewport: 'projector' });
  await page.getByTestId('open-rules').focus();
  await page.keyboard.press('Enter');
  await expect(page.locator('#setup-title')).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('C');
  await systemIs(page, 'Cassandra', 'N 3 · R QUORUM · W QUORUM');
  await page.getByTestId('rare-rules').press('Enter');
  await page.getByTestId('choose-digest_reads').focus();
  await page.keyboard.press('ArrowDown');
  await systemIs(page, 'Cassandra', 'N 3 · R QUORUM · W QUORUM', 1);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true });

  test('the system is a panel, and a tap explains it', async ({ page }) => {
    await open(page, { viewport: 'phone' });
    await page.getByTestId('open-rules').tap();
    await chooseSystem(page, 'riak');
    await systemIs(page, 'Riak', 'N 3 · R 2 · W 2');
    await page.getByTestId('setup-explain').tap();
    await says(page.locator('.setup-about:visible').first(), 'system: about Riak');
    const height = (await page.getByTestId('setup-system').boundingBox()).height;
    expect(height).toBeGreaterThanOrEqual(44);
    const more = await page.getByTestId('more').boundingBox();
    expect(more.x + more.width).toBeLessThanOrEqual(390);
  });
});

for (const [name, width, height] of sample([
  ['at 200 % of a laptop', 640, 450],
  ['at 200 % of a small projector', 512, 309],
  ['on the narrowest phone', 320, 640],
], 'at 200 % of a small projector')) {
  test(`${name} every control can be reached`, async ({ page }) => {
    await open(page, { calm: true, viewport: 'phone' });
    await page.setViewportSize({ width, height });
    const sideways = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    expect(sideways, 'nothing is scrolled sideways').toBeLessThanOrEqual(0);
    for (const control of ['put-0', 'get-0', 'play', 'open-rules', 'open-network', 'help']) {
      const target = await reveal(page, control);
      await target.scrollIntoViewIfNeeded();
      await expect(target).toBeInViewport({ ratio: 1 });
      await target.click({ trial: true });
    }
    await page.keyboard.press('Escape');
    const panel = await (await reveal(page, 'client-0')).boundingBox();
    expect(panel.height, 'the card is not squeezed').toBeGreaterThan(120);
  });
}

test('a notice does not cover the caption, and leaves by itself', async ({ page }) => {
  await ownClock(page);
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  await page.getByTestId('share').click();
  const notice = page.locator('.notice');
  await expect(notice).toHaveCount(1);
  const [above, below] = [await page.getByTestId('caption').boundingBox(), await notice.boundingBox()];
  expect(below.y).toBeGreaterThan(above.y + above.height);
  // A notice stays 0.1 s for each letter.
  await page.clock.runFor(11_000);
  await expect(notice).toHaveCount(0);
});

test('an example brings its title, and is found again', async ({ page }) => {
  await open(page, { fragment: 'example=two-carts', plays: true });
  await expect(page.getByTestId('title')).toHaveText('Two carts, one key');
  await page.keyboard.press('Space');
  await expect(now(page)).not.toHaveText('0.000 s');
  await press(page, 'get-0');
  // The page stores the run after a short idle time.
  await expect
    .poll(() => page.evaluate(() => Object.values(localStorage).join().includes('Two carts, one key')))
    .toBe(true);
  await reload(page);
  await expect(page.getByTestId('title')).toHaveText('Two carts, one key');
});
