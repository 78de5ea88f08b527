// Injecting faults (wiped disks, clock skew, partitions) by pointer, keyboard and touch.

import { captionText, logLines, stores } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open, targets } from './helpers.mjs';
import { reveal } from './places.mjs';
import { account, finish, part, press, primaries, showPartition } from './runs.mjs';
import { notifies, says } from './sentences.mjs';
import { IN_THREE, opened } from './states.mjs';

const CASSANDRA = opened({ cluster: { preset: 'cassandra', nodes: 5 }, clients: ['Alice', 'Bob'] }, 0);
const standing = (page) => page.locator('.standing-group');

async function refuses(page, problem) {
  await expect(page.getByTestId('partition-said')).toHaveAttribute('data-problem', problem);
  await says(page.getByTestId('partition-said'), `network: partition refused, ${problem}`);
}

async function menuOf(page, node) {
  await page.getByTestId(`node-${node}`).click();
  await page.getByTestId('node-menu').waitFor();
  const details = page.getByTestId('node-details');
  if (await details.isVisible()) await details.click();
  return page.getByTestId('node-menu');
}

/** Presses Tab until the control has focus. */
async function tabTo(page, control, most = 80) {
  for (let count = 0; count < most; count += 1) {
    if (await control.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  await expect(control).toBeFocused();
}

for (const viewport of sample(['projector', 'phone'], 'phone')) {
  test.describe(`on a ${viewport}`, () => {
    test.use(viewport === 'phone' ? { hasTouch: true, isMobile: true } : {});

    test('wiping a disk from the menu is logged', async ({ page }) => {
      await open(page, { viewport });
      await press(page, 'put-0');
      await finish(page);
      const [first] = await primaries(page);
      await (await menuOf(page, first)).getByTestId(`wipe-${first}`).click();
      await stores(page, first, []);
      await reveal(page, 'account');
      await says(logLines(page).last(), 'log: the first replica is wiped', 'ABCDEF'[first]);
      await says(captionText(page), 'log: the first replica is wiped');
    });

    test('a clock goes five seconds ahead by its buttons, in the menu that stays open', async ({ page }) => {
      await open(page, { viewport });
      const menu = await menuOf(page, 1);
      const field = menu.getByTestId('clock-node-1');
      await expect(field).toHaveValue('0 s');
      for (let count = 0; count < 6; count += 1) await menu.getByTestId('clock-faster-node-1').click();
      await menu.getByTestId('clock-slower-node-1').click();
      await expect(field).toHaveValue('+5 s');
      await expect(page.locator('.nodes .status')).toHaveText([/\+5 s/]);
      await page.keyboard.press('Escape');
      await expect(menu).toHaveCount(0);
    });

    test('the clock of a client is set on its card where time-stamps decide', async ({ page }) => {
      await open(page, { viewport });
      await expect(page.getByTestId('clock-client-0')).toHaveCount(0);
      await open(page, { viewport, fragment: CASSANDRA, address: `${new URL(page.url()).origin}/?cassandra` });
      const field = await reveal(page, 'clock-client-0');
      await field.fill('5 s');
      await field.press('Enter');
      await expect(field).toHaveValue('+5 s');
      await expect(page.locator('.clients .clock-offset')).toHaveText(/\+5 s/);
      await field.fill('soon');
      await field.press('Enter');
      await notifies(page, 'warning', 'an invalid clock offset', 'soon');
      await expect(page.locator('.clients .clock-offset')).toHaveText(/\+5 s/);
    });

    test('a partition in three is made by the form, healed in part, and as a whole', async ({ page }) => {
      await open(page, { viewport });
      await expect(await reveal(page, 'partition-apply')).toBeDisabled();
      await refuses(page, 'one-group');
      await part(page, [2, 2, 2]);
      await expect(standing(page)).toHaveCount(3);
      await expect(page.locator('.group-area')).toHaveCount(3);
      await expect(page.getByTestId('partition-tag')).toBeVisible();
      await refuses(page, 'apart-already');
      await expect(page.getByTestId('standing-2')).toContainText('C, D');
      await page.getByTestId('heal-group-2').click();
      await expect(standing(page)).toHaveCount(2);
      await reveal(page, 'account');
      await says(logLines(page).last(), 'log: one group is healed', 'C', 'D');
      await reveal(page, 'partition-card');
      await expect(standing(page)).toHaveCount(2);
      await page.getByTestId('heal-all').click();
      await expect(standing(page)).toHaveCount(0);
      await expect(page.locator('.group-area')).toHaveCount(0);
      await expect(page.getByTestId('heal-all')).toHaveCount(0);
    });

    test('one way: the first group does not reach the second, which reaches it', async ({ page }) => {
      await open(page, { viewport });
      await press(page, 'one-way');
      await press(page, 'group-node-4-2');
      await press(page, 'group-node-5-3');
      await refuses(page, 'one-way-of-many');
      await expect(page.getByTestId('partition-apply')).toBeDisabled();
      await press(page, 'group-node-5-2');
      await press(page, 'partition-apply');
      await says(page.getByTestId('standing-2').locator('.standing-reach'), 'network: a group that hears nothing', '1');
      await expect(page.locator('.cut-arrow[d^=M]').first()).toBeVisible();
    });

    test('the tag on the stage leads to where partitions are healed', async ({ page }) => {
      await open(page, { viewport, fragment: opened(IN_THREE, 1_106_000) });
      await showPartition(page);
      await expect(page.getByTestId('partition-heal-all')).toBeInViewport();
      await page.getByTestId('partition-heal-all').click();
      await expect(page.getByTestId('partition-tag')).toHaveCount(0);
    });

    test('targets are large enough', async ({ page }) => {
      await open(page, { viewport, fragment: opened(IN_THREE, 1_106_000) });
      await showPartition(page);
      await targets(page, viewport === 'phone' ? 44 : 24);
      await menuOf(page, 0);
      await targets(page, viewport === 'phone' ? 44 : 24);
    });
  });
}

test('faults can be injected by keyboard', async ({ page }) => {
  await open(page, { viewport: 'projector' });
  await tabTo(page, page.getByTestId('node-2'), 120);
  await page.keyboard.press('Enter');
  const field = page.getByTestId('node-menu').getByTestId('clock-node-2');
  await tabTo(page, field);
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('5 s');
  await page.keyboard.press('Enter');
  await expect(page.locator('.nodes .status')).toHaveText([/\+5 s/]);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('node-menu')).toHaveCount(0);
  await tabTo(page, page.getByTestId('open-network'), 160);
  await page.keyboard.press('Enter');
  await tabTo(page, page.getByTestId('action-partition'));
  await page.keyboard.press('Enter');
  for (const [node, moves] of [[2, 1], [3, 1], [4, 2], [5, 2]]) {
    const group = page.getByTestId(`group-node-${node}-1`).getByRole('radio');
    await tabTo(page, group, 120);
    for (let count = 0; count < moves; count += 1) await page.keyboard.press('ArrowRight');
  }
  await tabTo(page, page.getByTestId('partition-apply'));
  await page.keyboard.press('Enter');
  await expect(standing(page)).toHaveCount(3);
  await page.keyboard.press('h');
  await expect(standing(page)).toHaveCount(0);
});

for (const theme of sample(['light', 'dark'], 'dark')) {
  test(`forced colors keep the outlines of the sides, ${theme}`, async ({ page }) => {
    await open(page, { theme, fragment: opened(IN_THREE, 1_106_000) });
    await page.emulateMedia({ forcedColors: 'active' });
    // The fills must stay, because they hide the outlines within a side.
    await expect(page.locator('.group-area').first()).not.toHaveCSS('fill', 'none');
    const strokes = await page.locator('.group-outline').first().evaluate((outline) => getComputedStyle(outline).stroke);
    expect(strokes).not.toBe('none');
  });
}

for (const viewport of sample(['projector', 'phone'], 'projector')) {
  test(`a dead node gets back an old disk, or is replaced, at the size of a ${viewport}`, async ({ page }) => {
    await open(page, { viewport });
    await press(page, 'put-0');
    await finish(page);
    const node = (await primaries(page))[2];
    let menu = await menuOf(page, node);
    await expect(menu.getByTestId(`replace-${node}`)).toHaveCount(0);
    await menu.getByTestId(`kill-${node}`).click();
    menu = await menuOf(page, node);
    await menu.getByTestId(`disk-${node}`).fill('next year');
    await menu.getByTestId(`restore-disk-${node}`).click();
    await notifies(page, 'warning', 'an invalid time for a disk', 'next year');
    await menu.getByTestId(`disk-${node}`).fill('0 s');
    await menu.getByTestId(`restore-disk-${node}`).click();
    await reveal(page, 'account');
    await says(logLines(page).last(), 'log: a disk is restored', '0.000 s');
    const told = (await account(page)).length;
    await (await menuOf(page, node)).getByTestId(`replace-${node}`).click();
    await reveal(page, 'account');
    await says(logLines(page).nth(told), 'log: a dead node is replaced', 'ABCDEF'[node]);
  });
}
