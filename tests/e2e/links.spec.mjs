// A link opens the same run, paused at the same moment. A broken link shows one notice.

import { readFileSync } from 'node:fs';
import { isPaused, outcomeIs, quorumIs } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open, ownClock, reload, started, unfold } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, moment, openFile, press, siblings, step } from './runs.mjs';
import { notifies, says } from './sentences.mjs';

const notices = (page) => page.getByTestId('notices').locator('.notice');

test('a shared link opens the same run at the same moment, paused', async ({ page, context, browser }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page);
  await (await reveal(page, 'account')).getByRole('checkbox').click();
  await siblings(page);
  // A link names a time, so stop at the last event of one instant.
  for (let count = 0; count < 5; count += 1) await page.keyboard.press('ArrowLeft');
  await page.getByTestId('share').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('#');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link, 'a chat must not cut the link').toMatch(/^[!-~]+$/);
  await page.keyboard.press('Escape');
  const here = await moment(page);

  const other = await (await browser.newContext({ locale: 'en-GB', timezoneId: 'UTC' })).newPage();
  await other.setViewportSize(page.viewportSize());
  await unfold(other);
  await other.goto(link);
  await started(other);
  await (await reveal(other, 'account')).getByRole('checkbox').click();
  await isPaused(other);
  const paused = await other.getByTestId('now').innerText();
  await other.waitForTimeout(400);
  await expect(other.getByTestId('now')).toHaveText(paused);
  expect(await moment(other)).toEqual(here);
  // Both runs stay identical to the end.
  await finish(page);
  await finish(other);
  expect(await moment(other)).toEqual(await moment(page));
  await other.close();
});

test('a packed link, as the program prints it, opens as the same run', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const fragment = readFileSync(new URL('../shared/link.txt', import.meta.url), 'utf8').trim();
  const [, fingerprint] = /^at=230000&fp=([0-9a-f]{16})&z=/.exec(fragment);
  await open(page, { fragment });
  // A fingerprint mismatch would show a notice.
  await expect(notices(page)).toHaveCount(0);
  await expect(page.getByTestId('now')).toHaveText('0.230 s');
  await isPaused(page);
  await page.getByTestId('share').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('#');
  const shared = await page.evaluate(() => navigator.clipboard.readText());
  expect(shared).toContain(`#at=230000&fp=${fingerprint}&`);
});

test('a link that another version made says so once, and opens', async ({ page }) => {
  const fragment = readFileSync(new URL('../shared/link.txt', import.meta.url), 'utf8').trim();
  await open(page, { fragment: `theme=dark&${fragment.replace(/fp=[0-9a-f]+/, 'fp=1')}` });
  await expect(notices(page)).toHaveCount(1);
  await notifies(page, 'warning', 'a link from another version');
  await expect(page.getByTestId('now')).toHaveText('0.230 s');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('what is done after a link was opened is not lost by a reload', async ({ page }) => {
  await open(page, { fragment: `at=0&run=${encodeURIComponent(JSON.stringify({ version: 1, clients: ['Carol'] }))}`, panel: 'log' });
  await press(page, 'put-0');
  await finish(page);
  const lines = await page.locator('.log-text').count();
  expect(lines).toBeGreaterThan(0);
  // After a short idle time the run is stored and the link is cleared from the URL.
  await expect(page).not.toHaveURL(/#/);
  await reload(page);
  await page.keyboard.press('End');
  await expect(page.locator('.log-text')).toHaveCount(lines);
  await expect(page.getByTestId('controls-0')).toContainText('Carol');
});

test('a link that is followed right after a put opens, though the page stores the put meanwhile', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await page.evaluate((fragment) => {
    window.location.replace(`#${fragment}`);
    // Store the run and clear the URL before `hashchange` fires.
    window.dispatchEvent(new Event('pagehide'));
  }, `run=${encodeURIComponent(JSON.stringify({ version: 1, clients: ['Carol'] }))}`);
  await expect(page.getByTestId('controls-0')).toContainText('Carol');
});

for (const mark of sample(['#', '?'], '?')) {
  test(`a link written by hand opens its cluster after ${mark}`, async ({ page }) => {
    await open(page, { bare: true, address: `./${mark}preset=cassandra&nodes=5&n=3&r=1&w=1` });
    await expect(page.locator('.nodes .node')).toHaveCount(5);
    await expect(page.getByTestId('open-rules')).toContainText('Cassandra');
    await quorumIs(page, 3, 'ONE', 'ONE');
    await expect(notices(page)).toHaveCount(0);
  });
}

const RUN = { version: 1, clients: ['Alice', 'Bob'] };
const run = (value) => `run=${encodeURIComponent(typeof value === 'string' ? value : JSON.stringify(value))}`;
const BAD = [
  ['no run', 'at=5'],
  ['a run that is no JSON', run('{')],
  ['a run that is cut off', run(JSON.stringify(RUN).slice(0, -4))],
  ['an encoding that is none', 'run=%E0%A4%A'],
  ['a moment that is no number', `at=soon&${run(RUN)}`, 'soon'],
  ['a moment before the beginning', `at=-5&${run(RUN)}`, '-5'],
  ['a moment beyond what a clock holds', `at=99999999999999999999999&${run(RUN)}`, '99999999999999999999999'],
  ['a parameter that nobody knows', `speed=9&${run(RUN)}`, 'speed'],
  ['a packed run that was cut off', 'at=5&z=rVXbjtpADP2VkR'],
  ['a packed run in letters that it cannot have', 'z=no*run'],
  ['an example that is not there', 'example=nothing', 'nothing'],
  ['a theme that is none', `theme=pink&${run(RUN)}`, 'pink'],
  ['a fingerprint that is none', `fp=same&${run(RUN)}`, 'same'],
  ['a version that is not this one', run({ ...RUN, version: 7 }), 'version'],
  ['a field that nobody knows', run({ ...RUN, color: 'red' }), 'color'],
  ['a client that is not there', run({ ...RUN, script: [{ put: { client: 'Alcie', value: ['x'] } }] }), 'Alcie'],
  ['a quorum that cannot be', run({ ...RUN, cluster: { quorum: { n: 3, r: 2, w: 9 } } }), 'w'],
  ['more nodes than there may be', run({ ...RUN, cluster: { nodes: 100000 } }), 'nodes'],
  ['nothing where a name should be', run({ ...RUN, clients: [null] }), 'clients[0]'],
];

for (const [what, fragment, ...names] of sample(BAD, 'a run that is no JSON', 'a theme that is none')) {
  test(`a link with ${what} gives one notice that names it, and a page that works`, async ({ page }) => {
    await open(page, { fragment });
    await expect(notices(page)).toHaveCount(1);
    await says(notices(page), `notices: a link with ${what}`, ...names);
    // A link with no run fails to open, so the notice doesn't name a specific part.
    if (names.length === 0) await expect(notices(page)).toContainClass('is-error');
    await isPaused(page);
    await press(page, 'put-0');
    await step(page, 3);
    await finish(page);
    await outcomeIs(page, 'ok');
    await notices(page).getByRole('button').click();
    await expect(notices(page)).toHaveCount(0);
  });
}

test('a file opens as a link does', async ({ page }) => {
  await open(page);
  const file = (text) => ({ name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  const carol = JSON.stringify({ version: 1, clients: ['Carol'] });
  await page.getByTestId('open-field').setInputFiles(file(carol));
  await expect(page.getByTestId('controls-0')).toContainText('Carol');
  await page.getByTestId('open-field').setInputFiles(file('no run at all'));
  await expect(notices(page)).toHaveCount(1);
  await notifies(page, 'error', 'opening plain text');
  await expect(page.getByTestId('controls-0')).toContainText('Carol');
});

test('a saved run is a file that opens to the same run', async ({ page }) => {
  await open(page);
  await siblings(page);
  const before = await moment(page);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'save-file')]);
  const path = await download.path();
  await page.keyboard.press('Home');
  await press(page, 'delete-0');
  await openFile(page, path);
  await page.keyboard.press('End');
  await finish(page);
  expect((await moment(page)).account).toEqual(before.account);
});

test('sharing immediately keeps the link in the URL', async ({ page }) => {
  await ownClock(page);
  await open(page);
  await press(page, 'put-0');
  await page.getByTestId('share').click();
  expect(await page.evaluate(() => location.hash)).toContain('at=');
  // Wait until the run has been stored too.
  await page.clock.runFor(2_000);
  expect(await page.evaluate(() => location.hash)).toContain('at=');
});
