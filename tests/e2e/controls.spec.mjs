// The bar, a phone's sheet, the menu at a node, and the presenter's controls.

import { hasLiveVersions, quorumIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, nextFrame, open, targets } from './helpers.mjs';
import { reveal } from './places.mjs';
import { chooseSystem, finish, press, siblings } from './runs.mjs';
import { says } from './sentences.mjs';
import { MOMENTS } from './states.mjs';

const calm = true;
const STEPPERS = ['stepper-N', 'stepper-W', 'stepper-R'];
const stageBox = (page) => page.locator('.stage-room').boundingBox();

async function inSight(page, ...names) {
  for (const name of names) await expect(page.getByTestId(name)).toBeInViewport({ ratio: 0.99 });
}

test('the bar sets the quorum, shows its arithmetic, and moves nothing', async ({ page }) => {
  await open(page, { calm, viewport: 'projector' });
  const arithmetic = page.getByTestId('arithmetic');
  const before = await stageBox(page);
  await says(arithmetic, 'system: the arithmetic of a sloppy quorum');
  for (const [classic, r, w, verdict] of [[1, 1, 1, 'gap'], [2, 1, 3, 'overlap'], [0, 2, 2, 'overlap']]) {
    await press(page, `classic-${classic}`);
    await quorumIs(page, 3, r, w);
    await expect(arithmetic).toHaveAttribute('data-verdict', verdict);
    await says(arithmetic, `system: the arithmetic of a strict ${verdict}`);
    expect(await stageBox(page)).toEqual(before);
  }
  await press(page, 'shop-switch');
  for (const view of await page.locator('.view-switch [aria-pressed]').all()) {
    await press(page, await view.getAttribute('data-testid'));
    await inSight(page, ...STEPPERS, 'sloppy', 'arithmetic', 'open-risks');
  }
  await page.getByTestId('stepper-W').getByRole('button').last().click();
  await quorumIs(page, 3, 2, 3);
});

for (const [viewport, fragment] of [['desk', ''], ['phone', ''], ['hall', '&present=1']]) {
  test(`Put stays at the same pixel in every view: ${viewport}`, async ({ page }) => {
    await open(page, { calm, viewport, fragment: `workbench${fragment}` });
    const before = await page.getByTestId('put-0').boundingBox();
    await siblings(page);
    for (const view of ['sequence', 'quorum', 'versions', 'keys', 'repair', 'gossip', 'history', 'ring']) {
      await press(page, `view-${view}`);
      await expect(page.getByTestId('stage')).toHaveAttribute('data-view', view);
      const { x, y } = await page.getByTestId('put-0').boundingBox();
      expect([x, y], view).toEqual([before.x, before.y]);
    }
  });
}

test('the bar proposes a new item, and a switch makes every put blind', async ({ page }) => {
  await open(page);
  await press(page, 'blind-0');
  const field = page.getByTestId('add-item-0');
  for (const count of [1, 2, 3]) {
    const proposal = (await field.getAttribute('placeholder')).replace('+ ', '');
    await press(page, 'put-0');
    await finish(page);
    await hasLiveVersions(page, count);
    if (count > 1) await expect(page.locator('.replica-row').first()).toContainText(proposal);
    await press(page, 'open-client-0');
    await expect(page.getByTestId('replaces-0')).toHaveAttribute('data-replaces', 'nothing');
  }
});

test('a switch without an effect is dimmed, and says why', async ({ page }) => {
  await open(page, { calm, fragment: 'preset=cassandra' });
  await press(page, 'open-client-0');
  for (const name of ['sloppy', 'blind-0']) {
    await expect(page.getByTestId(name)).toContainClass('is-idle');
    await says(page.getByTestId(name).locator('.muted:visible'), `controls: why ${name} is dimmed`);
  }
  await axe(page);
});

test('a large figure has the bar', async ({ page }) => {
  await open(page, { calm, viewport: 'projector', fragment: 'embed=1' });
  await press(page, 'put-1');
  await press(page, 'to-end');
  await expect(page.locator('.node.is-keeper').first()).toContainText('bread');
  await press(page, 'key-1');
  await axe(page);
});

test('the bar offers what each system has, once', async ({ page }) => {
  await open(page, { calm });
  const bar = page.getByTestId('quorum-bar');
  const before = await bar.boundingBox();
  for (const [preset, controls, verdict] of [
    ['riak', [...STEPPERS, 'sloppy'], 'sloppy-overlap'],
    ['dynamodb', STEPPERS, 'follower-reads'],
    ['mysql', ['fixed-N', 'stepper-W', 'stepper-R'], 'follower-reads'],
    ['cassandra', ['stepper-N', 'count-W', 'count-R', 'sloppy'], 'overlap'],
  ]) {
    await chooseSystem(page, preset);
    await inSight(page, ...controls);
    await expect(bar.getByTestId(/^(stepper|fixed|count|sloppy)/)).toHaveCount(controls.length);
    await expect(page.getByTestId('arithmetic')).toHaveAttribute('data-verdict', verdict);
    expect(await bar.boundingBox()).toEqual(before);
  }
  await page.getByTestId('count-W').selectOption({ label: 'ANY' });
  await page.getByTestId('count-R').selectOption({ label: 'ALL' });
  await expect(page.getByTestId('arithmetic'), 'a hint meets no get').toBeEmpty();
  await press(page, 'classic-1');
  await quorumIs(page, 3, 'ONE', 'ONE');
});

test('the side column shows the steps, and the clocks only when asked', async ({ page }) => {
  await open(page, { calm, fragment: MOMENTS.siblings });
  await inSight(page, 'steps');
  await expect(page.locator('.side .card:visible')).toHaveCount(0);
  await page.locator('.spot[data-leads-to=key]').last().click();
  await inSight(page, 'replicas');
  await expect(page.getByTestId('steps')).toHaveCount(0);
});

test('the request lists a replica that it skipped', async ({ page }) => {
  await open(page, { calm });
  await chooseSystem(page, 'cassandra');
  await press(page, 'get-0');
  await finish(page);
  await reveal(page, 'request');
  await expect(page.locator('.asked-row')).toHaveCount(2);
  await expect(page.locator('.skipped-row')).toHaveCount(1);
});

for (const viewport of ['hall', 'desk']) {
  test(`the presenter view has the controls and no rare actions: ${viewport}`, async ({ page }) => {
    await open(page, { calm, viewport, fragment: 'present=1' });
    await press(page, 'node-1');
    await press(page, 'kill-1');
    await press(page, 'node-1');
    await press(page, 'node-details');
    await inSight(page, ...STEPPERS, 'quorum-more', 'controls-0', 'controls-1', 'restart-1', 'undo', 'play');
    await expect(page.getByTestId(/^(leave|replace|wipe|restore)-/)).toHaveCount(0);
    expect((await stageBox(page)).height).toBeGreaterThan(0.8 * page.viewportSize().height);
    await axe(page);
  });
}

test('the keyboard works the short menu and the sheet, and keeps its place', async ({ page }) => {
  await open(page, { calm, viewport: 'phone' });
  const leadsTo = async (key, name) => {
    await page.keyboard.press(key);
    await expect(page.getByTestId(name)).toBeFocused();
  };
  await page.getByTestId('node-1').focus();
  await leadsTo('Enter', 'kill-1');
  await leadsTo('Enter', 'node-1');
  await leadsTo('Enter', 'restart-1');
  await leadsTo('End', 'node-details');
  await leadsTo('Enter', 'restart-1');
  await expect(page.getByTestId('node-inspector')).toBeVisible();
  await leadsTo('Escape', 'node-1');
  await page.getByTestId('sheet-more').focus();
  await leadsTo('Enter', 'sheet-less');
  await leadsTo('Enter', 'sheet-more');
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true });

  for (const [width, height, least, theme] of [[390, 664, 395, 'light'], [360, 560, 300, 'dark'], [750, 342, 245, 'light']]) {
    test(`the stage, the quorum and a merge fit ${width} x ${height}`, async ({ page }) => {
      await open(page, { calm, theme, viewport: 'phone' });
      await page.setViewportSize({ width, height });
      await nextFrame(page);
      const before = await stageBox(page);
      expect(before.height).toBeGreaterThanOrEqual(least);
      const fits = async (...names) => {
        await inSight(page, ...STEPPERS, 'turn-to-1', 'put-0', 'get-0', 'play', ...names);
        expect(await stageBox(page)).toEqual(before);
        expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(height);
        await targets(page, 44);
        await axe(page);
      };
      await fits('add-item-0');
      await siblings(page);
      await fits('merge-0', 'step-back');
      await page.getByTestId('merge-0').tap();
      await finish(page);
      await page.getByTestId('quorum-more').tap();
      await inSight(page, 'sloppy', 'arithmetic', 'open-risks');
      await page.keyboard.press('Escape');
      await page.getByTestId('open-client-0').tap();
      await inSight(page, 'coordinator-0');
      await expect(page.getByTestId('client-0').locator('.chip-text')).toHaveCount(2);
    });
  }

  test('a tap on a node opens a short menu, with Kill or Restart first', async ({ page }) => {
    await open(page, { calm, viewport: 'phone' });
    const first = page.getByTestId('node-menu').getByRole('button').first();
    for (const [node, name] of [...'ABCDEF'].entries()) {
      await page.getByTestId(`node-${node}`).tap();
      await inSight(page, 'node-menu');
      await expect(first).toHaveAccessibleName(`Kill ${name}`);
      await first.tap();
    }
    await page.getByTestId('node-1').tap();
    await expect(first).toHaveAccessibleName('Restart B');
    await axe(page);
    await page.getByTestId('node-details').tap();
    await expect(page.getByTestId('replace-1')).toBeVisible();
    await page.getByTestId('sheet-less').tap();
    await inSight(page, 'sheet-more');
  });
});
