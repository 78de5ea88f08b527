// The core user flows, tested with pointer input against the production build.

import { clientIs, hasConverged, hasLiveVersions, hintedCopies, logLines, logOutcomes, outcomeIs, quorumCount, stores } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { reveal } from './places.mjs';
import {
  account, finish, hintForDown, kill, moment, press, primaries, restart, siblings, step, strictWithOneLeft,
} from './runs.mjs';
import { hold, isLabeled, notifies, says } from './sentences.mjs';

const outcome = (page) => page.getByTestId('request-outcome');

test.beforeEach(async ({ page }) => {
  await open(page, { panel: 'request' });
});

/** Steps to the end of the run and collects the results of `read`, skipping repeats. */
async function stepped(page, read) {
  const seen = [];
  for (let count = 0; count < 60 && (await page.getByTestId('to-end').isEnabled()); count += 1) {
    await step(page, 1);
    const now = await read();
    if (now !== seen.at(-1)) seen.push(now);
  }
  return seen;
}

test('a put fills its quorum, answer by answer', async ({ page }) => {
  await press(page, 'put-0');
  await step(page, 2);
  await expect(page.locator('.flight')).not.toHaveCount(0);
  const words = new Set();
  const seen = await stepped(page, async () => {
    words.add(await outcome(page).textContent());
    return `${await outcome(page).getAttribute('data-outcome')} ${(await quorumCount(page))[1]}`;
  });
  expect(seen.slice(-3)).toEqual(['pending 1', 'pending 2', 'ok 2']);
  hold('requests: a quorum fills', [...words].join('\n'));
  await reveal(page, 'account');
  await says(logOutcomes(page), 'log: a put is acknowledged', 'Alice', 'cart:42', '2');
  await hasConverged(page);
  await says(page.getByTestId('agreement'), 'cards: replicas agree');
  await clientIs(page, 0, 'ok');
  await says((await reveal(page, 'client-0')).getByTestId('activity-0'), 'clients: a put is ok');
});

test('a stand-in stores a hint for a dead replica and hands it off', async ({ page }) => {
  const [, second] = await primaries(page);
  const letter = 'ABCDEF'[second];
  await hintForDown(page);
  await outcomeIs(page, 'ok');
  await reveal(page, 'replicas');
  await expect(hintedCopies(page)).toHaveAttribute('data-stands-in-for', letter);
  const standIn = Number(await hintedCopies(page).getAttribute('data-holder'));
  await says(page.locator('.node').nth(standIn).locator('.status'), 'stage: the status of a stand-in', letter);
  await isLabeled(page.getByTestId(`node-${standIn}`), 'stage: a node with a hint');
  await expect(page.locator('.replica-row[data-state=down]')).toHaveAttribute('data-holder', String(second));
  await says(page.locator('.replica-note:visible'), 'cards: a dead replica and its stand-in', letter);
  await restart(page, second);
  await finish(page);
  await stores(page, second, ['milk']);
  await isLabeled(page.getByTestId(`node-${standIn}`), 'stage: a node without its hint');
  await expect(hintedCopies(page)).toHaveCount(0);
  await hasConverged(page);
  await reveal(page, 'account');
  await says(logLines(page), 'log: a hint is kept and delivered', letter, 'cart:42');
});

test('a strict quorum with two of three replicas down fails, and says what that means', async ({ page }) => {
  await strictWithOneLeft(page);
  await press(page, 'put-0');
  await finish(page);
  await outcomeIs(page, 'unknown');
  await says(outcome(page).or(page.locator('.request-meaning')), 'requests: an unknown put');
  await clientIs(page, 0, 'unknown');
  await says((await reveal(page, 'client-0')).getByTestId('activity-0'), 'clients: a put is unknown');
  await expect(await reveal(page, 'replicas')).toContainText('milk');
  // The coordinator now suspects both replicas, so it refuses without sending anything.
  await press(page, 'put-0');
  await finish(page);
  await outcomeIs(page, 'unavailable');
  await says(outcome(page).or(page.locator('.request-meaning')), 'requests: a refused put');
});

test('two clients conflict, and one merges both carts into one', async ({ page }) => {
  await siblings(page);
  const carts = page.getByTestId('siblings-0').locator('.sibling-cart');
  await reveal(page, 'siblings-0');
  await expect(carts).toHaveCount(2);
  const [one, other] = [await carts.nth(0).boundingBox(), await carts.nth(1).boundingBox()];
  expect(Math.abs(one.y - other.y), 'siblings stand side by side').toBeLessThan(1);
  expect(one.x + one.width, 'siblings stand side by side').toBeLessThanOrEqual(other.x);
  await expect(carts.filter({ hasText: 'Alice' })).toContainText('milk');
  await expect(carts.filter({ hasText: 'Bob' })).toContainText('bread');
  await hasLiveVersions(page, 2);
  await press(page, 'merge-0');
  await finish(page);
  await outcomeIs(page, 'ok');
  await hasLiveVersions(page, 1);
  await expect((await reveal(page, 'replicas')).locator('.sibling-items').first()).toHaveText('milk, bread');
  await hasConverged(page);
  await expect(await reveal(page, 'client-0')).toBeVisible();
  await expect(page.getByTestId('siblings-0')).toHaveCount(0);
  // The merge's context covered both siblings, so the next read returns a single cart.
  await press(page, 'get-1');
  await finish(page);
  await reveal(page, 'account');
  await says(logOutcomes(page).last(), 'log: a merged cart is read', 'Bob', 'cart:42', 'milk, bread');
  await expect((await reveal(page, 'client-1')).locator('.chip-text')).toHaveText(['milk', 'bread']);
});

test('a conflict is also ended by keeping one of the carts', async ({ page }) => {
  await siblings(page);
  await (await reveal(page, 'siblings-0')).locator('.sibling-cart', { hasText: 'Bob' }).getByRole('button').click();
  await finish(page);
  await hasLiveVersions(page, 1);
  await expect((await reveal(page, 'replicas')).locator('.sibling-items').first()).toHaveText('bread');
});

test('every step can be taken back, and forward again to the same picture', async ({ page }) => {
  await siblings(page);
  await (await reveal(page, 'account')).getByRole('checkbox').click();
  const seen = [];
  for (let count = 0; count < 12; count += 1) {
    seen.push(await moment(page));
    await page.keyboard.press('ArrowLeft');
  }
  while (seen.length > 0) {
    await page.keyboard.press('ArrowRight');
    expect(await moment(page)).toEqual(seen.pop());
  }
  await page.keyboard.press('Home');
  await expect(page.getByTestId('now')).toHaveText('0.000 s');
  await expect(page.getByTestId('step-back')).toBeDisabled();
});

test('acting in the past makes a branch, says so, and keeps the other future', async ({ page }) => {
  await press(page, 'put-0');
  await finish(page);
  const before = await account(page);
  await expect(page.getByTestId('past-note')).toBeHidden();
  await expect(page.getByTestId('branches')).toBeHidden();
  for (let count = 0; count < 5; count += 1) await page.keyboard.press('ArrowLeft');
  await expect(page.getByTestId('past-note')).toBeVisible();
  await says(page.getByTestId('past-note'), 'branches: in the past');
  const [, , third] = await primaries(page);
  await kill(page, third);
  await says(page.locator('.branches-name'), 'branches: the name after a kill', 'ABCDEF'[third]);
  await notifies(page, 'information', 'a replica is killed in the past', ...(await page.locator('.branch-name').allTextContents()));
  await finish(page);
  expect(await account(page)).not.toEqual(before);
  await page.getByTestId('branches').click();
  await page.getByTestId('branch-0').click();
  await finish(page);
  expect(await account(page)).toEqual(before);
});

test('the scrubber and log lines jump to their moments', async ({ page }) => {
  await siblings(page);
  const scrubber = page.getByTestId('seek');
  const box = await scrubber.boundingBox();
  await page.mouse.move(box.x + box.width - 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + 1, box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
  await expect(page.getByTestId('now')).toHaveText('0.000 s');
  await expect(page.getByTestId('past-note')).toBeVisible();
  await page.keyboard.press('End');
  const line = (await reveal(page, 'account')).locator('.log-line.is-outcome').first();
  const text = await line.locator('.log-text').innerText();
  await line.click();
  await expect(page.getByTestId('caption')).toContainText(text);
});
