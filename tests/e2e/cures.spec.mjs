// The cures for a lost update: conditional puts, self-merging carts and counters.

import { readFileSync } from 'node:fs';
import { clientIs } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { choose, finish, press } from './runs.mjs';

/** Presses each button, and then plays until the requests have ended. */
async function send(page, ...buttons) {
  for (const button of buttons) await press(page, button);
  await finish(page);
}

for (const preset of sample(['cassandra', 'dynamodb', 'mysql'], 'cassandra')) {
  test(`with ${preset}, a failed condition offers to try again from the current value`, async ({ page }) => {
    await open(page, { fragment: `preset=${preset}` });
    await press(page, 'conditional-0');
    await send(page, 'put-0');
    await clientIs(page, 0, 'ok');
    await press(page, 'conditional-1');
    await send(page, 'put-1');
    await clientIs(page, 1, 'refused');
    await send(page, 'try-again-1');
    await clientIs(page, 1, 'ok');
  });
}

test('a condition needs the other region, until LOCAL_SERIAL is chosen', async ({ page }) => {
  const run = JSON.parse(readFileSync(new URL('../scenarios/local-serial-sells-a-seat-in-each-region.json', import.meta.url), 'utf8'));
  const [partition] = run.script;
  await open(page, { fragment: `run=${encodeURIComponent(JSON.stringify({ ...run, script: [partition] }))}` });
  await finish(page);
  await press(page, 'conditional-0');
  await expect(page.getByTestId('local-serial-0')).not.toBeChecked();
  await send(page, 'put-0');
  await clientIs(page, 0, 'unknown');
  await press(page, 'local-serial-0');
  await send(page, 'put-0');
  await clientIs(page, 0, 'ok');
});

test("two clients' increments at the same moment both count", async ({ page }) => {
  await open(page, { fragment: 'preset=riak' });
  for (const client of [0, 1]) await choose(page, `key-type-${client}`, 'counter');
  await send(page, 'increment-0', 'increment-1');
  await send(page, 'get-0');
  await expect(page.getByTestId('last-seen-0').first()).toContainText('2');
});

test('an item leaves a self-merging cart by its own button', async ({ page }) => {
  await open(page, { fragment: 'preset=riak' });
  await choose(page, 'key-type-0', 'set');
  await page.getByTestId('item-0').first().fill('tea');
  await send(page, 'add-0');
  await send(page, 'get-1');
  await page.getByTestId('controls-1').getByRole('button', { name: /tea/ }).click();
  await finish(page);
  await send(page, 'get-0');
  await expect(page.getByTestId('controls-0').locator('.chip-text')).toHaveCount(0);
});
