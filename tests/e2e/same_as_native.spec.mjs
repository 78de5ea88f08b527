// The shipped page computes what the native engine does. `tests/browser` checks the same in a thorough run.

import { readFileSync } from 'node:fs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';
import { reveal } from './places.mjs';

/** @param {string} name */
const shared = (name) => readFileSync(new URL(`../shared/${name}`, import.meta.url), 'utf8');

/** @param {object} run */
const encoded = (run) => encodeURIComponent(JSON.stringify(run));

test('runs have the same fingerprints as natively', async ({ page }) => {
  const busy = JSON.parse(shared('busy.json'));
  const rows = shared('fingerprints.txt').trim().split('\n').map((line) => line.split(' '));
  const notices = page.getByTestId('notices').locator('.notice');
  let opened = 0;
  /** @type {(seed: string, fingerprint: string) => Promise<void>} */
  const follow = async (seed, fingerprint) => {
    // Each link has its own time, which shows when it has opened.
    opened += 1;
    const fragment = `at=${opened * 1000}&fp=${fingerprint}&run=${encoded({ ...busy, seed: Number(seed) })}`;
    await page.evaluate((hash) => { location.hash = hash; }, fragment);
    await expect(page.getByTestId('now')).toHaveText(`${(opened / 1000).toFixed(3)} s`);
  };
  await open(page, { calm: true });
  for (const [seed, , fingerprint] of rows) {
    await follow(seed, fingerprint);
    await expect(notices, `seed ${seed}`).toHaveCount(0);
  }
  await follow(rows[0][0], rows[1][2]);
  await expect(notices, 'the fingerprint of another run should show a notice').toHaveCount(1);
});

test('a name with an accent is the same in both of its Unicode forms', async ({ page }) => {
  const run = { version: 1, clients: ['Zoe\u0308'], script: [{ put: { client: 'Zo\u00eb', key: 'cart', value: ['milk'] } }] };
  await open(page, { fragment: `run=${encoded(run)}`, calm: true });
  await expect(page.getByTestId('stage')).toContainText('Zo\u00eb');
  await expect(page.getByTestId('notices').locator('.notice')).toHaveCount(0);
});

test('a number in quotes may have an exponent, but no other base', async ({ page }) => {
  await open(page, { fragment: `run=${encoded({ version: 1, seed: '0.4e1', clients: ['Zed'], script: [] })}`, calm: true });
  await expect(page.getByTestId('stage')).toContainText('Zed');
  await expect(await reveal(page, 'seed')).toHaveValue('4');
  await open(page, { fragment: `run=${encoded({ version: 1, seed: '0x4', script: [] })}`, calm: true });
  await expect(page.locator('.notice.is-error')).toHaveCount(1);
});
