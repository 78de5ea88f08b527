// The service worker. browsers/offline.story.mjs repeats the main cases in Firefox. See docs/using/deploy.md.

import { sample } from './effort.mjs';
import { expect, failedLoad, test } from './fixtures.mjs';
import { axe, open, reload, started } from './helpers.mjs';
import { Host, SECOND_RELEASE } from './own_host.mjs';

test.use({ serviceWorkers: 'allow' });

/** Matches the reports of what only fills the wait for a download, and of the checks for a newer release. */
const NOT_STORED = failedLoad(/\/(card-|poster-|service-worker\.js)|(\/|\.html|\.svg|\.webmanifest|\.json)(\?\S+)?(#\S*)? net::/);

const FRAMES = '<iframe src="./#workbench" width="1000" height="640"></iframe><iframe src="guide.html"></iframe>';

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

/** Empties the browser's own cache, which would hide a file that the worker lacks. It forgets redirects too. */
async function clearHttpCache(page) {
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
}

const givesUp = (page) => page.waitForEvent('console', (message) => message.type() === 'warning' && /^\w*Error: /.test(message.text()));
const startHost = async (habits) => Object.assign(await Host.start(), habits);
const programSent = (host) => host.sent.filter((path) => path.endsWith('.wasm'));

async function visitOnce(page, fragment = 'workbench', habits = {}) {
  const host = await startHost(habits);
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
    expect(programSent(host)).toHaveLength(parts);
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
  // The guide would go on to store its release.
  await page.addInitScript(() => {
    window.requestIdleCallback = () => {};
  });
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
  const gaveUp = givesUp(page);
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

for (const whenMissing of sample([404, 410, 'home page', 'redirect'], 404, 'home page')) {
  test(`a host removes the worker by deleting its file, if its answer is then: ${whenMissing} @split`, async ({ page, pageErrors }) => {
    const host = await visitOnce(page);
    pageErrors.allow(failedLoad(/service-worker\.js/), /404|410|MIME type|behind a redirect/);
    Object.assign(host, { missing: /service-worker\.js$/, whenMissing });
    await reload(page);
    await expect.poll(() => cacheNames(page)).toEqual([]);
    expect(await registrations(page)).toBe(0);
  });
}

test('a sign-in page at every address removes nothing @split', async ({ page, pageErrors }) => {
  const host = await visitOnce(page);
  pageErrors.allow(/MIME type/);
  host.notice = 200;
  await page.evaluate(async () => {
    const [script, list] = document.querySelector('meta[name=offline]').content.split(' ');
    const [name] = await caches.keys();
    const { storeFromApp } = await import(new URL(script, location.href));
    await storeFromApp({ prefix: name.replace(list, ''), list }, []);
  });
  expect(await storedFiles(page)).toContain('index.html');
  expect(await registrations(page)).toBe(1);
});

test('on a host that drops ".html", each page opens offline under both names @split', async ({ page, pageErrors }) => {
  const host = await visitOnce(page, 'workbench', { dropsHtml: true });
  await page.goto(`${host.address}guide.html`);
  await expect(page).toHaveURL(`${host.address}guide`);
  pageErrors.allow(NOT_STORED, failedLoad(/\/(guide|systems|licenses)(#\S*)? net::/));
  host.stop();
  for (const [address, shown] of [['guide.html#term-quorum', '#term-quorum:target'], ['systems.html', '.systems'], ['guide', '.guide'], ['licenses', 'pre']]) {
    await page.goto(host.address + address);
    await expect(page.locator(shown)).toBeVisible();
  }
  await go(page, `${host.address}index.html#lesson=cap`);
  await expect(page.getByTestId('lesson-onward')).toBeVisible();
});

test('an overloaded host gives way to the stored release, and one that refuses is shown @split', async ({ page, pageErrors }) => {
  const host = await visitOnce(page);
  pageErrors.allow(NOT_STORED, /\b(40[1348]|429|503)\b/);
  for (const status of [429, 408, 503]) {
    host.notice = status;
    await go(page, `${host.address}#workbench`);
    await expect(page.getByTestId('put-0')).toBeVisible();
    await isStored(page);
    await page.goto(`${host.address}guide.html`);
    await expect(page.locator('body.guide')).toBeVisible();
  }
  host.notice = 403;
  await page.goto(host.address);
  await expect(page.getByRole('heading')).toHaveText('Notice 403');
});

const GAPS = {
  'a style sheet that was an error': { missing: /guide-\w+\.css/ },
  'a style sheet that was the home page': { missing: /guide-\w+\.css/, whenMissing: 'home page', cachesMissing: true },
  'a guide that was the home page': { missing: /guide\.html/, whenMissing: 'home page' },
  'a lesson that was a redirect': { missing: /cap\.json/, whenMissing: 'redirect' },
  'a list that was an error': { missing: /offline-\w+\.json/, cachesMissing: true },
};

for (const [gap, habits] of Object.entries(GAPS)) {
  test(`${gap} isn't stored, and the next visit gets the real one @split`, async ({ page, pageErrors }) => {
    const host = await startHost(habits);
    pageErrors.allow(failedLoad(habits.missing));
    const gaveUp = givesUp(page);
    await open(page, { address: host.address, calm: true });
    await gaveUp;
    await expect(page.locator('html')).not.toHaveAttribute('data-offline');
    expect((await storedFiles(page)).filter((file) => habits.missing.test(file))).toEqual([]);
    host.missing = /^$/;
    await reload(page);
    await isStored(page);
    pageErrors.allow(NOT_STORED);
    host.stop();
    await clearHttpCache(page);
    expect(await lessonText(page, 'cap')).toContain('CAP');
    await page.goto(`${host.address}guide.html`);
    await expect(page.locator('body.guide')).toHaveCSS('font-family', /Inter/);
  });
}

test('an error that was cached for the storing script is replaced on the next visit @split', async ({ page, pageErrors }) => {
  const missing = /offline-\w+\.js\b/;
  const host = await startHost({ missing, cachesMissing: true });
  pageErrors.allow(failedLoad(missing));
  const gaveUp = givesUp(page);
  await open(page, { address: host.address, calm: true });
  await gaveUp;
  host.missing = /^$/;
  await reload(page);
  await isStored(page);
});

test('a page that an older release stored as a style sheet is ignored @split', async ({ page }) => {
  const host = await visitOnce(page);
  const sheet = (await storedFiles(page)).find((file) => /^guide-\w+\.css$/.test(file));
  await page.evaluate(async (file) => {
    const [name] = await caches.keys();
    await (await caches.open(name)).put(file, await fetch('./'));
  }, sheet);
  await page.goto(`${host.address}guide.html`);
  await expect(page.locator('body.guide')).toHaveCSS('font-family', /Inter/);
});

test('files that the host wrongly calls HTML are stored @split', async ({ page, pageErrors }) => {
  const host = await visitOnce(page, 'workbench', { untyped: /\.(wasm|webmanifest)$/ });
  pageErrors.allow(NOT_STORED);
  host.stop();
  await clearHttpCache(page);
  await reload(page);
  await expect(page.getByTestId('put-0')).toBeVisible();
});

for (const [visit, fragment] of [['the first minute', ''], ['a lesson', '#lesson=ring']]) {
  test(`${visit} starts from the stored program only once every part is linked @split`, async ({ page, pageErrors }) => {
    const host = await visitOnce(page, '');
    pageErrors.allow(NOT_STORED);
    host.stop();
    await clearHttpCache(page);
    await page.addInitScript(() => {
      if (!location.host) return;
      // Only a visitor without stored data could start early.
      localStorage.clear();
      sessionStorage.clear();
      let linked = 0;
      WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
        construct(Instance, values) {
          linked += 1;
          return new Instance(...values);
        },
      });
      new MutationObserver(() => {
        if (document.querySelector('#app .page')) window.linkedAtFirstDraw ??= linked;
      }).observe(document, { childList: true, subtree: true });
    });
    await go(page, host.address + fragment);
    expect(await page.evaluate(() => window.linkedAtFirstDraw)).toBe(2);
  });
}

for (const [article, habits] of sample([['guide', {}], ['systems', { dropsHtml: true }]], 'guide')) {
  test(`after one visit to ${article}.html alone, everything opens without the host @split`, async ({ page, pageErrors }) => {
    const host = await startHost(habits);
    await page.goto(`${host.address}${article}.html`);
    await expect.poll(() => storedFiles(page)).toContain('index.html');
    expect(programSent(host)).toHaveLength(3);
    pageErrors.allow(NOT_STORED, failedLoad(/\/(guide|systems) net::/));
    host.stop();
    await clearHttpCache(page);
    await page.reload();
    await expect(page.locator(`body.${article}`)).toBeVisible();
    await page.goto(`${host.address}guide.html`);
    await page.locator('figure .onward a').first().click();
    await expect(page.getByTestId('stage')).toBeVisible();
    await isStored(page);
  });
}

test('the guide stores the form of the program that the app has loaded @split', async ({ page, context }) => {
  // The app is left before it's idle.
  await page.addInitScript(() => {
    window.requestIdleCallback = () => {};
  });
  const host = await Host.start();
  await open(page, { address: host.address, fragment: 'scene=1' });
  const guide = await context.newPage();
  await guide.goto(`${host.address}guide.html`);
  await expect.poll(() => storedFiles(guide)).toContain('index.html');
  expect(programSent(host)).toHaveLength(2);
});

test('with Save-Data, the guide stores only itself @split', async ({ page, pageErrors }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  const host = await Host.start();
  await page.goto(`${host.address}guide.html`);
  await expect.poll(() => storedFiles(page)).toContain('guide.html');
  expect(host.sent.filter((path) => /\.wasm|\/lessons\/|\/$/.test(path))).toEqual([]);
  pageErrors.allow(NOT_STORED);
  host.stop();
  await clearHttpCache(page);
  await page.reload();
  await expect(page.locator('body.guide')).toHaveCSS('font-family', /Inter/);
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
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body: FRAMES }));
  await page.goto(`${host.address}course.html`);
  await page.locator('iframe').first().contentFrame().getByTestId('put-0').click();
  expect(host.sent.filter((path) => /offline-|service-worker/.test(path))).toEqual([]);
});
