// Marks on the stage are readable, and everything that looks clickable opens its detail card.

import { LINK_CHANGE, requestIs } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { choose, finish, press, primaries, siblings } from './runs.mjs';
import { says } from './sentences.mjs';
import { opened } from './states.mjs';

const inspector = (page) => page.getByTestId('node-inspector');
const held = (page) => page.locator('.node').evaluateAll((all) => all.map((one) => [...one.querySelectorAll('.value')].map((text) => text.textContent)));

for (const viewport of sample(['desk', 'projector', 'phone'], 'projector')) {
  test(`what a node holds is read on it, at the size of a ${viewport}`, async ({ page }) => {
    await open(page, { viewport });
    await press(page, 'put-0');
    await finish(page);
    const [first] = await primaries(page);
    expect((await held(page))[first]).toEqual(['milk']);
    await expect(page.locator('.node .letter'), 'a version without siblings shows no clock').toHaveCount(0);
    await press(page, 'put-1');
    await finish(page);
    expect((await held(page))[first], 'a chip a sibling').toEqual(['milk', 'bread']);
    await press(page, 'get-0');
    await finish(page);
    await press(page, 'delete-0');
    await finish(page);
    await expect((await reveal(page, 'replicas')).locator(`[data-holder="${first}"] .version-chip`)).toContainClass('is-tombstone');
    await says(page.locator('.node').nth(first).locator('.value'), `stage: a deleted cart on a ${viewport}`);
    await expect(page.locator('.node .letter'), 'the version that replaced the siblings shows its clock').toHaveCount(3);
  });
}

test('tokens and nodes on cards lead to the node', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  for (const mark of [page.locator('.spot[data-leads-to^=node]').first(), page.locator('.spot[data-leads-to^=node]').last()]) {
    await mark.dispatchEvent('click');
    await expect(inspector(page)).toBeInViewport();
    await page.keyboard.press('Escape');
    await expect(inspector(page)).toHaveCount(0);
  }
  await (await reveal(page, 'request')).locator('.pip-button').first().click();
  await expect(inspector(page)).toBeInViewport();
  await (await reveal(page, 'replicas')).locator('.pip-button').last().click();
  await expect(inspector(page)).toBeInViewport({ ratio: 0.5 });
});

test('a step, the key, a client and the system lead to their panels', async ({ page }) => {
  await open(page, { viewport: 'projector' });
  await siblings(page);
  await requestIs(page, 'get');
  await (await reveal(page, 'step')).first().locator('.step-row').click();
  await press(page, 'step-details');
  await requestIs(page, 'put');
  await page.locator('.spot[data-leads-to=key]').last().click();
  await expect(page.getByTestId('replicas').locator('.card-title')).toBeInViewport();
  await press(page, 'open-rules');
  await expect(page.getByTestId('setup')).toBeVisible();
  await page.locator('.client-name').last().click();
  await expect(page.getByTestId('client-1')).toBeInViewport({ ratio: 0.5 });
});

test('long names are cut within what they name, and still differ', async ({ page }) => {
  const nodes = ['cassandra-eu-west-1a', 'cassandra-eu-west-1b', 'node-three', 'Sx'];
  const clients = ['Alice of Wonderland', 'the-payment-service'];
  const script = [{ put: { client: clients[0], key: 'customer/4711/shopping-cart/2024', value: ['semi-skimmed milk', 'eggs'], via: 'Sx' } }];
  await open(page, { viewport: 'projector', fragment: opened({ cluster: { nodes }, clients, script }, 100_000) });
  await finish(page);
  const names = await page.locator('.node .name').allTextContents();
  expect(new Set(names).size, names.join(', ')).toBe(nodes.length);
  const over = await page.evaluate(() => {
    const wider = (text, around) => {
      const [inner, outer] = [text.getBoundingClientRect(), around.getBoundingClientRect()];
      return inner.left < outer.left - 1 || inner.right > outer.right + 1;
    };
    const texts = [
      ...[...document.querySelectorAll('.stage-picture .node')].map((node) => [node.querySelector('.name'), node.querySelector('.disc')]),
      ...[...document.querySelectorAll('.stage-picture .client')].flatMap((client) => [...client.querySelectorAll(':scope > text')].map((text) => [text, client.querySelector('rect')])),
    ];
    return texts.filter(([text, around]) => wider(text, around)).map(([text]) => text.textContent);
  });
  expect(over, 'texts that reach out of their boxes').toEqual([]);
});

test('links with rules of their own are seen in words and patterns, and lead to their card', async ({ page }) => {
  const link = (from, to, rule) => ({ link: { from, to, ...rule } });
  const script = [
    link('A', 'D', { drop: true }), link('D', 'A', { hold: true }), link('B', 'C', { delay: '1s' }),
    link('Alice', 'E', { loss: '1/5' }), link('F', 'C', { duplicate: '1/5' }),
  ];
  await open(page, { fragment: opened({ cluster: { nodes: 6 }, clients: ['Alice', 'Bob'], script }, 1_000) });
  await expect(page.locator('.links-drawn .link')).toContainClass(['is-silent', 'is-held', 'is-slow', 'is-lossy', 'is-twice']);
  await says(page.locator('.link-text'), 'stage: links with rules');
  const patterns = await page.locator('.link-arrow').evaluateAll((all) => all.map((one) => getComputedStyle(one).strokeDasharray));
  expect(new Set(patterns).size, 'no two look alike in gray').toBe(5);
  const boxes = await page.locator('.link-word').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  for (const [at, one] of boxes.entries()) {
    for (const other of boxes.slice(at + 1)) {
      const apart = one.right <= other.left || other.right <= one.left || one.bottom <= other.top || other.bottom <= one.top;
      expect(apart, 'words do not cover each other').toBe(true);
    }
  }
  await page.locator('.link-text').first().click();
  await expect(page.getByTestId('link-rule').first()).toBeInViewport();
  await axe(page);
});

test('what was chosen for a link stays while its card is hidden', async ({ page }) => {
  await open(page);
  await choose(page, 'link-change', LINK_CHANGE.drop);
  await press(page, 'group-node-3-2');
  await page.getByTestId('close-panel').click();
  await expect(page.getByTestId('actions')).toHaveCount(0);
  await expect(await reveal(page, 'link-change')).toHaveValue(LINK_CHANGE.drop);
  await expect((await reveal(page, 'group-node-3-2')).getByRole('radio')).toBeChecked();
});
