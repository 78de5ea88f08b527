// Checks the controls' roles and accessible names. Other specs use test ids and don't depend on labels.

import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { branches, openMenu, part, press, showSystem, siblings, step } from './runs.mjs';
import { hold } from './sentences.mjs';

/** Checks the controls and headings that `area` exposes to screen readers. */
async function offers(page, name, area = page.getByTestId(name)) {
  await expect(area).toBeVisible();
  const lines = (await area.ariaSnapshot()).matchAll(/^ *- '?(\w+ "(?:\\.|[^"\\])*")/gm);
  hold(`controls: ${name}`, [...new Set([...lines].map(([, line]) => line))].join('\n'));
}

test('the bars and menus name their controls', async ({ page }) => {
  await open(page);
  await branches(page);
  for (const bar of ['top-bar', 'bar-time', 'transport', 'timeline', 'fold-buttons', 'quorum-bar']) await offers(page, bar, page.locator(`.${bar}`));
  for (const menu of ['branches', 'scenes', 'more', 'share', 'wait']) {
    await openMenu(page, menu);
    await offers(page, `${menu}-menu`);
    await page.keyboard.press('Escape');
  }
  await page.keyboard.press('b');
  await offers(page, 'blank');
});

test('clients, nodes and messages name their controls', async ({ page }) => {
  await open(page);
  await siblings(page);
  for (const card of ['controls-0', 'client-0', 'risks', 'replicas']) await offers(page, card, await reveal(page, card));
  await press(page, 'put-0');
  await offers(page, 'put-choice');
  await press(page, 'choose-put-keep-mine');
  await step(page, 3);
  await offers(page, 'flights', await reveal(page, 'flights'));
  await page.keyboard.press('m');
  await offers(page, 'message-inspector');
  await page.getByTestId('hold').click();
  await offers(page, 'waiting', await reveal(page, 'waiting'));
  await page.getByTestId('node-3').click();
  await offers(page, 'node-menu');
  await page.getByTestId('node-menu').getByTestId('kill-3').click();
  await page.getByTestId('node-3').click();
  await offers(page, 'node-menu of a dead node', page.getByTestId('node-menu'));
});

test('Setup and Add a step name their controls', async ({ page }) => {
  await open(page);
  await showSystem(page);
  for (const fold of ['setup-names', 'rare-rules']) await press(page, fold);
  await offers(page, 'setup');
  await offers(page, 'actions', await reveal(page, 'actions'));
  await part(page, [4, 2]);
  await offers(page, 'partition-card', await reveal(page, 'partition-card'));
  for (const form of ['link', 'network']) {
    await press(page, `action-${form}`);
    await offers(page, `the form for the ${form}`, page.locator('.action-body'));
  }
});

test('a phone names its panels', async ({ page }) => {
  await open(page, { viewport: 'phone' });
  await offers(page, 'steps on a phone', page.getByTestId('steps'));
  await press(page, 'sheet-less');
  await offers(page, 'bar on a phone', page.getByTestId('bar'));
  await press(page, 'node-1');
  await offers(page, 'node-menu on a phone', page.getByTestId('node-menu'));
  await press(page, 'quorum-more');
  await offers(page, 'quorum-menu');
});
