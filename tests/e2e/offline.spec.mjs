// The service worker. browsers/offline.story.mjs repeats the main cases in Firefox. See docs/using/deploy.md.

import { sample } from './effort.mjs';
import { expect, failedLoad, test } from './fixtures.mjs';
import { axe, open, reload, started } from './helpers.mjs';
import { Host, SECOND_RELEASE } from './own_host.mjs';

test.use({ serviceWorkers: 'allow' });

/** Matches the reports of what only fills the wait for a download, and of the checks for a newer release. */
const NOT_STORED = failedLoad(/\/(card-|poster-|service-worker\.js)|(\/|\.html|\.svg|\.webmanifest|\.json)(\?\S+)?(#\S*)? net::/);

const FRAME = '<iframe src="./#workbench" width="1000" height="640"></iframe>';

const isStored = (page) => expect(page.locator('html')).toHaveAttribute('data-offline');
const cacheNames = (page) => page.evaluate(() => caches.keys());
const registrations = (page) => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
const storedFiles = (page) =>
  page.evaluate(async () => {
    const [name] = await caches.keys();
    return name ? (await (await caches.open(name)).keys()).map(({ url }) => url.split('/').at(-1)) : [];
  });

/** Opens a link in a new document. */
async function go(page, address) {
  await page.goto('about:blank');
  await page.goto(address);
  await started(page);
}

async function visitOnce(page, fragment = 'workbench') {
  const host = await Host.start();
  await open(page, { address: host.address, fragment, bare: !fragment, calm: true });
  await isStored(page);
  return host;
}

/** Opens a lesson without loading the page again, and returns all its text. */
async function lessonText(page, name) {
  await page.evaluate((lesson) => location.assign(`#lesson=${lesson}`), name);
  await expect(page.getByTestId('lesson-onward')).toBeVisible();
  return page.locator('#app').textContent();
}

for (const [visit, fragment, parts] of sample([['a scene', 'scene=1', 2], ['the first minute', '', 3], ['a lesson', 'lesson=ring', 3]], 'a scene', 'the first minute')) {
  test(`after one visit to ${visit}, everything opens without the host @split`, async ({ page, pageErrors }) => {
    const host = await visitOnce(page, fragment);
    expect(host.sent, 'nothing is downloaded twice').toEqual([...new Set(host.sent)]);
    expect(host.sent.filter((path) => path.endsWith('.wasm'))).toHaveLength(parts);
    const lastPart = host.sent.findLastIndex((path) => path.endsWith('.wasm'));
    expect(host.sent.findIndex((path) => path.includes('offline-')), 'storing starts after the program').toBeGreaterThan(lastPart);
    pageErrors.allow(NOT_STORED);
    host.stop();
    await reload(page);
    await go(page, `${host.address}#workbench`);
    await page.getByTestId('put-0').click();
    await page.getByTestId('more').click();
    await expect(page.getByTestId('available-offline')).toBeVisible();
    await axe(page);
    await go(page, `${host.address}#lesson=cap`);
    await expect(page.getByTestId('lesson-onward')).toBeVisible();
    await go(page, `${host.address}?from=chat#story=Kill B; Alice puts 1`);
    await expect(page.getByTestId('step')).toHaveCount(2);
    await page.goto(`${host.address}guide.html`);
    await expect(page.locator('figure svg').first()).toBeVisible();
  });
}

test('a host that hangs, before or after its headers, gives way to the stored release @split', async ({ page, pageErrors }) => {
  const host = await visitOnce(page);
  pageErrors.allow(NOT_STORED);
  host.hasSecondRelease = true;
  host.halfway = () => new Promise(() => {});
  for (const hangs of [true, false]) {
    host.hangs = hangs;
    await reload(page);
    await expect(page.getByTestId('put-0')).toBeVisible();
  }
  host.stop();
});

test("a page is requested while the worker starts, and only once, even another site's @split", async ({ page }) => {
  const host = await visitOnce(page);
  host.sent = [];
  host.hasSecondRelease = true;
  await page.goto(`${host.address}guide.html`);
  expect(host.preloaded).toEqual([expect.stringMatching(/guide\.html$/)]);
  await page.goto(`${host.address}course/`);
  expect(host.sent.filter((path) => /(guide\.html|course\/)$/.test(path))).toHaveLength(2);
});

test('an open tab keeps its release, a new tab gets the next, and only unused caches go @split', async ({ page, context }) => {
  const host = await visitOnce(page);
  await page.getByTestId('put-0').click();
  await expect.poll(() => page.evaluate(() => localStorage.getItem('quorumscope.run'))).toContain('"put"');
  const [first] = await cacheNames(page);
  const neighbors = ['another site', first.replace('/below/', '/below/course/')];
  await page.evaluate((names) => Promise.all(names.map((name) => caches.open(name))), neighbors);
  host.hasSecondRelease = true;

  const newer = await context.newPage();
  await go(newer, `${host.address}#workbench`);
  await isStored(newer);
  expect(await lessonText(newer, 'quorum')).toContain(SECOND_RELEASE);
  expect(await lessonText(page, 'quorum')).not.toContain(SECOND_RELEASE);
  expect(await cacheNames(page)).toHaveLength(4);
  await newer.close();

  await reload(page);
  await expect(page.locator('#app')).toContainText(SECOND_RELEASE);
  await expect.poll(() => cacheNames(page)).not.toContain(first);
  expect(await cacheNames(page)).toEqual([...neighbors, expect.any(String)]);
  await go(page, `${host.address}#workbench`);
  await expect(page.getByTestId('step')).toHaveCount(1);
});

test('a release that is replaced while the page stores it gets none of the next one @split', async ({ page }) => {
  const host = await Host.start();
  host.halfway = (path) => {
    host.hasSecondRelease ||= path.endsWith('/cap.json');
  };
  const gaveUp = page.waitForEvent('console', (message) => message.type() === 'warning');
  await open(page, { address: host.address });
  await gaveUp;
  expect((await storedFiles(page)).filter((file) => ['index.html', 'quorum.json'].includes(file))).toEqual([]);
  await expect(page.getByTestId('available-offline')).toHaveCSS('display', 'none');
});

test('with Save-Data, only what was used is stored @split', async ({ page, pageErrors }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  const host = await Host.start();
  await open(page, { address: host.address });
  await expect.poll(() => storedFiles(page)).toContain('index.html');
  await lessonText(page, 'ring');
  await expect.poll(() => storedFiles(page)).toContain('ring.json');
  expect(host.sent.filter((path) => /guide|\/lessons\//.test(path))).toEqual([expect.stringContaining('ring.json')]);
  await expect(page.locator('html')).not.toHaveAttribute('data-offline');
  pageErrors.allow(NOT_STORED);
  host.stop();
  await reload(page);
  await expect(page.getByTestId('lesson-onward')).toBeVisible();
});

test('a host removes the worker by deleting its file @split', async ({ page, pageErrors }) => {
  const host = await visitOnce(page);
  pageErrors.allow(failedLoad(/service-worker\.js/), /404/);
  host.missing = /service-worker\.js$/;
  await reload(page);
  await expect.poll(() => cacheNames(page)).toEqual([]);
  expect(await registrations(page)).toBe(0);
});

test('a figure and a frame register no worker @split', async ({ page }) => {
  // Storing would start in an idle callback.
  await page.addInitScript(() => {
    window.requestIdleCallback = () => {
      throw new Error('the page wants to store itself');
    };
  });
  const host = await Host.start();
  await open(page, { address: host.address, fragment: 'embed=1&scene=1' });
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body: FRAME }));
  await page.goto(`${host.address}course.html`);
  await page.frameLocator('iframe').getByTestId('put-0').click();
  expect(host.sent.filter((path) => /offline-|service-worker/.test(path))).toEqual([]);
});
