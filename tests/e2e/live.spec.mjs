// A live demo: each client's node, Restart all, and runs that another has displaced.

import { isPaused, nodeIs, outcomeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, reload, targets } from './helpers.mjs';

async function put(page, client = 0) {
  await page.getByTestId(`put-${client}`).click();
  await page.getByTestId('to-end').click();
}

async function kill(page, node) {
  await page.getByTestId(`node-${node}`).click();
  await page.getByTestId(`kill-${node}`).click();
}

const storedRun = (page) => page.evaluate(() => localStorage['quorumscope.run']);

test('a client fails over and stays, another node can be chosen, and Restart all brings the quorum back', async ({ page }) => {
  await open(page, { fragment: 'sloppy=off' });
  const via = page.getByTestId('coordinator-0');
  await expect(via).toHaveValue('1');
  await expect(page.getByTestId('restart-all')).toBeHidden();
  for (const node of [1, 2]) await kill(page, node);
  await put(page);
  await outcomeIs(page, 'unknown');
  await expect(via).toHaveValue('3');
  await targets(page);
  await axe(page);

  await page.getByTestId('restart-all').click();
  await page.getByTestId('to-end').click();
  await nodeIs(page, 1, 'up');
  await isPaused(page);
  await put(page);
  await outcomeIs(page, 'ok');
  await via.selectOption('4');
  await expect(via).toHaveValue('4');
  await via.selectOption('');
  await expect(via).toHaveValue('');
});

test('acting in a link keeps the stored run, which the menu offers after a reload', async ({ page, context }) => {
  await open(page);
  await put(page);
  await expect.poll(() => storedRun(page)).toContain('milk');
  await page.close();

  const other = await context.newPage();
  await open(other, { fragment: 'preset=riak' });
  const own = await storedRun(other);
  expect(own).toContain('"put"');
  await kill(other, 2);
  await expect.poll(() => storedRun(other)).toContain('riak');
  await expect(other.getByTestId('notices')).not.toBeEmpty();
  await reload(other);
  await other.getByTestId('more').click();
  await axe(other);
  await other.getByTestId('earlier-run').click();
  await expect.poll(() => storedRun(other)).toBe(own);
  await nodeIs(other, 2, 'up');
  await expect(other.getByTestId('earlier-run')).toHaveCount(1);
});

test('a note typed in a second tab shows in the first', async ({ page, context }) => {
  await open(page, { fragment: 'teach' });
  await page.getByTestId('edit-ours').click();
  const other = await context.newPage();
  await open(other, { fragment: new URL(page.url()).hash.slice(1) });
  const note = (tab) => tab.getByTestId('part-note').first();
  await note(other).fill('Ask the last row');
  await expect(note(page)).toHaveValue('Ask the last row');
  await note(page).fill('Ask the first row');
  await expect(note(other)).toHaveValue('Ask the first row');
});
