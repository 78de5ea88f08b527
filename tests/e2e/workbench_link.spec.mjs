// A link to a scene or a run while the rest of the program loads. See docs/contributing/performance.md.
/* global visitor */

import { pageAddress, SCREENS } from './browser.mjs';
import { isPaused } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, failedLoad, test } from './fixtures.mjs';
import { axe, open, started } from './helpers.mjs';
import { Host } from './own_host.mjs';
import { installClock } from './rehearsal_page.mjs';
import { says } from './sentences.mjs';
import { blockedCalls } from './slow_host.mjs';
import { addVisitor, PRESETS, scenesOf } from './workbench_visitor.mjs';

const status = (page) => page.locator('.loading-status');
const click = (page, name) => page.getByTestId(name).click();

/** Holds back the page's own request for the rest until `window.release` is called. A blocking request gets through. */
function withholdRest() {
  const [fetchNow, { promise, resolve }] = [window.fetch, Promise.withResolvers()];
  window.release = resolve;
  window.fetch = async (address, ...options) => {
    if (String(address).includes('rest-part')) await promise;
    return fetchNow(address, ...options);
  };
  // Stored data would tell the page that the program is cached.
  for (const storage of [localStorage, sessionStorage]) {
    for (const name of Object.keys(storage).filter((key) => key.startsWith('quorumscope.'))) storage.removeItem(name);
  }
}

let visits = 0;

/** Opens a link in a new document, on the rehearsal's clock. */
async function load(page, fragment) {
  visits += 1;
  await page.goto(`${pageAddress()}?${visits}#${fragment}`);
  await page.locator('[data-boot]').waitFor({ state: 'detached' });
  await page.evaluate(() => window.advance(1));
}

async function addScripts(page, ...scripts) {
  for (const script of [installClock, ...scripts]) await page.addInitScript(script);
  await addVisitor(page);
}

test.describe('without the rest @split', () => {
  for (const [screen, options] of sample([['phone', ''], ['projector', ''], ['classroom', '&present=1']], 'phone')) {
    test(`every scene plays to its end: ${screen}`, async ({ page }) => {
      await addScripts(page, withholdRest);
      await page.setViewportSize(SCREENS[screen]);
      await load(page, 'workbench');
      const scenes = await scenesOf(page);
      expect(scenes.length).toBeGreaterThan(18);
      for (const scene of scenes) {
        await load(page, `scene=${scene}${options}`);
        expect(await page.evaluate(() => visitor.playScene(300)), `scene ${scene}`).toBe('over');
        expect(await page.evaluate(blockedCalls), `scene ${scene}`).toEqual([]);
        await expect(status(page)).toBeEmpty();
      }
    });
  }

  test("the README's steps work", async ({ page }) => {
    await addScripts(page, withholdRest);
    await load(page, 'workbench');
    for (const [place, name] of ['power-2', 'put-0', 'put-1', 'get-0', 'merge-0'].entries()) {
      await click(page, name);
      await expect(page.getByTestId('step')).toHaveCount(place + 1);
      await page.evaluate(() => visitor.watch(600, 5));
      await isPaused(page);
    }
    await expect(page.getByTestId('step-result')).toHaveCount(4);
    await expect(status(page)).toBeEmpty();
    expect(await page.evaluate(blockedCalls)).toEqual([]);
  });

  test('at least 95 of 100 runs from the bar open and play', async ({ page, browser }) => {
    const builder = await browser.newPage();
    await addScripts(builder);
    await load(builder, 'workbench');
    await expect(status(builder)).toHaveCount(0);
    const links = await builder.evaluate(async (presets) => {
      const built = [];
      for (let seed = 1_000_001; seed <= 1_000_100; seed += 1) {
        visitor.seed(seed);
        await visitor.follow(`preset=${presets[seed % presets.length]}`);
        await visitor.build(10);
        built.push(await visitor.share());
      }
      return built;
    }, PRESETS);
    await builder.close();
    expect(new Set(links).size).toBe(100);
    await addScripts(page, withholdRest);
    await page.setViewportSize(SCREENS.phone);
    const blocked = [];
    for (const link of links) {
      await load(page, link);
      await page.evaluate(() => visitor.playRun(100));
      await expect(page.getByTestId('step').first()).toBeAttached();
      await expect(status(page).filter({ hasText: /./ })).toHaveCount(0);
      if ((await page.evaluate(blockedCalls)).length > 0) blocked.push(link);
    }
    console.log(`${blocked.length} of 100 runs made a blocking call`);
    expect(blocked.length, blocked.join('\n')).toBeLessThanOrEqual(5);
  });

  test('a press that needs the rest waits and says so, while the bar goes on', async ({ page }) => {
    await page.addInitScript(withholdRest);
    await open(page, { early: true, calm: true });
    await click(page, 'open-risks');
    await says(status(page), 'boot: input waits');
    await click(page, 'put-0');
    await page.keyboard.press('End');
    await expect(page.getByTestId('step-result')).toHaveCount(1);
    await expect(page.getByTestId('risks')).toHaveCount(0);
    await axe(page);
    await page.evaluate(() => window.release());
    await expect(page.getByTestId('risks')).toBeVisible();
    await expect(status(page)).toHaveCount(0);
    expect(await page.evaluate(blockedCalls)).toEqual([]);
  });

  test('a choice in a field that needs the rest is kept', async ({ page }) => {
    await page.addInitScript(withholdRest);
    await open(page, { early: true, calm: true });
    await click(page, 'open-rules');
    const [chosen] = await page.getByTestId('setup-network').selectOption({ index: 2 });
    await click(page, 'setup-sloppy');
    await page.evaluate(() => window.release());
    await expect(status(page)).toHaveCount(0);
    await click(page, 'close-panel');
    await click(page, 'open-rules');
    await expect(page.getByTestId('setup-network')).toHaveValue(chosen);
  });

  test('a link to another page waits, whether it is opened or followed', async ({ page }) => {
    await page.addInitScript(withholdRest);
    await open(page, { early: true, calm: true });
    await page.evaluate(() => location.assign('#homework'));
    await expect(status(page)).not.toBeEmpty();
    await page.reload();
    await expect(page.getByRole('progressbar')).not.toHaveJSProperty('position', 0);
    await expect(page.locator('[data-boot]')).toBeVisible();
    await page.evaluate(() => window.release());
    await started(page);
    expect(await page.evaluate(blockedCalls)).toEqual([]);
  });
});

test('a run that calls something unrehearsed as it opens downloads the rest once @split', async ({ page }) => {
  const host = await Host.start();
  const run = { version: 1, view: 'gossip', cluster: { preset: 'cassandra', nodes: 4 }, script: [{ leave: 'B' }] };
  await open(page, { address: host.address, fragment: `run=${encodeURIComponent(JSON.stringify(run))}` });
  await expect(page.getByTestId('stage')).toHaveAttribute('data-view', 'gossip');
  expect(await page.evaluate(blockedCalls)).toHaveLength(1);
  expect(host.sent.filter((path) => path.endsWith('.wasm'))).toHaveLength(2);
});

test('an unrehearsed call joins the download that is under way @split', async ({ page }) => {
  const host = await Host.start();
  const isBlocked = page.waitForRequest((request) => request.resourceType() === 'xhr');
  host.halfway = (path) => path.includes('rest-part') && isBlocked;
  await open(page, { address: host.address, early: true, calm: true });
  await expect.poll(() => host.sent.join()).toContain('rest-part');
  // The gate goes by test ids.
  await page.getByTestId('open-risks').evaluate((button) => {
    button.dataset.testid = 'put-risks';
    button.click();
  });
  await expect(page.getByTestId('risks')).toBeVisible();
  expect(await page.evaluate(blockedCalls)).toHaveLength(1);
  expect(host.sent.filter((path) => path.endsWith('.wasm'))).toHaveLength(2);
});

test('a rest that fails is reported and fetched again @split', async ({ page, pageErrors }) => {
  pageErrors.allow(failedLoad(/rest-part-/));
  const host = await Host.start();
  host.missing = /rest-part/;
  host.cachesMissing = true;
  await open(page, { address: host.address, early: true, calm: true });
  await says(status(page), 'boot: the second part did not load');
  await click(page, 'put-0');
  await expect(page.getByTestId('step')).toHaveCount(1);
  host.missing = /^$/;
  await expect(status(page)).toHaveCount(0);
});
