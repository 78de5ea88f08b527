// Manual failover in a single-leader cluster.

import { stores } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { chooseSystem, finish, press } from './runs.mjs';
import { says } from './sentences.mjs';
import { reveal } from './places.mjs';

test('after a promotion every server has both carts, and the old leader waits for a rebuild', async ({ page }) => {
  const onNode = async (action, node) => {
    await press(page, `node-${node}`);
    await page.getByTestId('node-menu').getByTestId(`${action}-${node}`).click();
    await finish(page);
  };
  await open(page);
  await chooseSystem(page, 'mysql');
  await (await reveal(page, 'key-1')).fill('cart:7');
  for (const control of ['put-0', 'put-1', 'action-join', 'action-join']) {
    await press(page, control);
    await finish(page);
  }
  await expect(page.getByTestId('fixed-N').locator('output')).toHaveText('8');
  await onNode('kill', 0);
  await onNode('promote', 7);
  await onNode('restart', 0);
  await says(page.locator('.node').first().locator('.status'), 'stage: a fenced leader');
  for (const [key, cart] of [['cart:42', 'milk'], ['cart:7', 'bread']]) {
    await (await reveal(page, 'key-1')).fill(key);
    await page.getByTestId('unfold-replicas').press('Enter');
    for (let node = 0; node < 8; node += 1) await stores(page, node, [cart]);
  }
});
