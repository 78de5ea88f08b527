// Browser storage from the releases still loads. `tests/it/released` checks the same files without a
// browser.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from './fixtures.mjs';
import { open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { press } from './runs.mjs';

const FIXTURES = new URL('../released/', import.meta.url);
const FILES = ['storage/', '0.2.0/storage/', '0.3.0/storage/', '0.5.0/storage/'].flatMap((folder) => readdirSync(new URL(folder, FIXTURES)).map((file) => folder + file));

/** Returns the action names in a run's script. */
function actions(run) {
  const names = run.script.flatMap((step) => Object.keys(step));
  return names.filter((name) => !['at', 'after', 'run_until'].includes(name));
}

/** Saves the current run and reads the file back. */
async function savedRun(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'save-file')]);
  return JSON.parse(readFileSync(await download.path(), 'utf8'));
}

/** Undoes every action and returns the count. */
async function takeBackAll(page) {
  const isAll = async () => (await page.getByTestId('undo').getAttribute('aria-disabled')) === 'true';
  let count = 0;
  for (; !(await isAll()) && count < 100; count += 1) await page.keyboard.press('Control+z');
  return count;
}

for (const file of FILES) {
  test(`stored state is restored: ${file}`, async ({ page }) => {
    const { local, session, shows } = JSON.parse(readFileSync(new URL(file, FIXTURES), 'utf8'));
    await page.addInitScript(
      ([ofBrowser, ofTab]) => {
        for (const [key, text] of Object.entries(ofBrowser)) localStorage.setItem(key, text);
        for (const [key, text] of Object.entries(ofTab)) sessionStorage.setItem(key, text);
      },
      [local, session],
    );
    await open(page, { bare: true });
    // Session storage takes effect on a reload.
    await reload(page);

    const root = page.locator('html');
    if (session['quorumscope.presents'] === 'on') {
      await expect(root).toHaveAttribute('data-size', 'projector');
      await page.keyboard.press('v');
    }
    await expect(root).toHaveAttribute('data-theme', local['quorumscope.theme'] ?? 'system');
    await expect(root).toHaveAttribute('data-size', local['quorumscope.size'] ?? '');
    // Of the cards that a release could unfold together, the replicas take the column.
    const hasReplicas = session['quorumscope.unfolded']?.includes('replicas');
    await expect(page.locator('.page')).toHaveAttribute('data-panel', hasReplicas ? 'key' : 'steps');
    await press(page, 'help');
    await expect(page.getByTestId('dots-step')).toBeChecked({ checked: shows.dots_step });
    await page.keyboard.press('Escape');

    await expect(page.getByTestId('notices').locator('.notice')).toHaveCount(0);
    expect(Number.parseFloat(await page.getByTestId('now').innerText())).toBeCloseTo(shows.at_us / 1_000_000, 2);
    if (shows.view) await expect(page.getByTestId('stage')).toHaveAttribute('data-view', shows.view);
    for (const [client, [key, items]] of shows.drafts.entries()) {
      await expect(await reveal(page, `key-${client}`)).toHaveValue(key);
      // A key that holds text has a field instead of a cart.
      const field = page.getByTestId(`value-${client}`);
      if (await field.count()) {
        await expect(field).toHaveValue(items.join(', '));
        continue;
      }
      for (const item of items) await expect(page.getByTestId(`client-${client}`).locator('.cart')).toContainText(item);
    }
    // Disabled shortcuts do nothing.
    for (const key of shows.keys_off) await page.keyboard.press(key.toLowerCase());
    const run = local['quorumscope.run'];
    expect(actions(await savedRun(page))).toEqual(actions(JSON.parse(run.slice(run.indexOf('{')))));
    expect(await takeBackAll(page)).toBe(shows.undone);

    await page.getByTestId('tab-lessons').click();
    const rows = page.getByTestId('lesson-row');
    await expect(rows.first()).toBeVisible();
    await expect(rows.locator('.tag:visible')).toHaveCount(Object.keys(shows.progress).length);
    for (const lesson of Object.keys(shows.progress)) {
      const row = rows.filter({ has: page.locator(`a[href^="#lesson=${lesson}"]`) });
      await expect(row.locator('.tag')).toBeVisible();
    }
  });
}

const read = (name) => readFileSync(new URL(`0.5.0/${name}`, FIXTURES), 'utf8');
const store = (page, entries) => page.addInitScript((all) => Object.assign(localStorage, all), entries);

test('a displaced run is still offered', async ({ page }) => {
  await store(page, JSON.parse(read('storage/a-crash-and-an-earlier-run.json')).local);
  await open(page, { bare: true });
  await page.getByTestId('more').click();
  await page.getByTestId('earlier-run').click();
  await expect.poll(() => page.evaluate(() => localStorage['quorumscope.run'])).toContain('"riak"');
});

test('a lesson that was under way resumes with its solution', async ({ page }) => {
  await store(page, JSON.parse(read('lesson-under-way.json')));
  await open(page, { bare: true });
  await page.getByTestId('earlier-attempt').click();
  await expect(page.getByTestId('puzzle-solved')).toBeVisible();
});

test('an unfinished text returns after a reload, and an earlier run with its rows', async ({ page }) => {
  const { local, session, text, earlier_rows: rows } = JSON.parse(readFileSync(new URL('0.8.0/an-earlier-run-and-a-text.json', FIXTURES), 'utf8'));
  await store(page, local);
  await page.addInitScript((all) => Object.assign(sessionStorage, all), session);
  await open(page, { bare: true });
  await reload(page);
  // The stored run has no anti-entropy, which a story has to say.
  const setup = '\nDynamo, 3 nodes, N = 3, W = 2, R = 2, anti-entropy off\n';
  await expect(page.getByTestId('story-text')).toHaveValue(`${text.replace('\n', setup)}\n`);
  await page.getByTestId('close-text').click();
  await page.getByTestId('more').click();
  await page.getByTestId('earlier-run').click();
  await expect(page.getByTestId('step-words')).toContainText(rows.map((row) => row.words));
});
