// Stores this release for service-worker.js, and deletes the others. www/boot.js and www/article.js import it once
// their page has loaded and is idle. See docs/using/deploy.md.

const WORKER = 'service-worker.js';
/** It's stored last, so a cache that has it can open the page. */
const INDEX = 'index.html';

/**
 * The list that xtask/src/offline.rs writes. A hashed file never changes, and the others may with any release.
 * @typedef {{ hashed: string[], unhashed: string[] }} Files
 * @typedef {Files & { parts: string[], two_parts: string[] }} List adds the program's two forms
 */

/**
 * @typedef {object} Release
 * @property {string} prefix of the names of this site's caches
 * @property {string} list the name of the file that lists the others. Its hash identifies the release.
 */

/** Asks the host whether the browser's copy is current, and downloads the file only if it isn't. */
const REVALIDATE = /** @type {const} */ ({ cache: 'no-cache', mode: 'same-origin', priority: 'low' });
const REUSE = /** @type {const} */ ({ cache: 'force-cache', priority: 'low' });
/** Replaces the browser's copy, which may be an error that it has cached. */
const RELOAD = /** @type {const} */ ({ ...REVALIDATE, cache: 'reload' });

/** @type {(response: Response) => boolean} */
const isHtml = ({ headers }) => /^text\/html/i.test(headers.get('Content-Type') ?? '');

/**
 * Returns true if the host has sent this release's file. Many hosts answer a missing file with some page, and status 200.
 * @param {Release} release
 * @param {string} file
 * @param {Response} response
 * @returns {Promise<boolean>}
 */
async function isFile({ list }, file, response) {
  if (!response.ok) return false;
  // Each of our pages has a tag that names its release and itself.
  if (file.endsWith('.html')) return (await response.clone().text()).includes(`${list} ${file}`);
  // The type isn't enough, because some hosts give it to any file that they don't know.
  return !(isHtml(response) && /^\s*</.test(await response.clone().text()));
}

/**
 * @param {Release} release
 * @param {string} file
 * @param {RequestInit} options
 * @returns {Promise<Response>}
 */
async function download(release, file, options) {
  for (const attempt of [options, RELOAD]) {
    const response = await fetch(file === INDEX ? './' : file, attempt);
    if (await isFile(release, file, response)) return response;
  }
  throw new Error(`the host didn't send this release's ${file}`);
}

/**
 * Adds the missing files to the release's cache, one at a time, and then `page`.
 * @param {Release} release
 * @param {Files} files
 * @param {string} page
 * @returns {Promise<void>}
 */
async function store(release, { hashed, unhashed }, page) {
  const { prefix, list } = release;
  const cache = await caches.open(prefix + list);
  /** @type {(file: string) => Promise<boolean>} */
  const lacks = async (file) => !(await cache.match(file, { ignoreVary: true }));
  for (const file of hashed) {
    if (await lacks(file)) await cache.put(file, await download(release, file, REUSE));
  }
  /** @type {Map<string, Response>} */
  const fresh = new Map();
  for (const file of unhashed) {
    if (!(await lacks(file))) continue;
    const response = await download(release, file, REVALIDATE);
    await response.clone().arrayBuffer();
    fresh.set(file, response);
  }
  if (fresh.size === 0 && !(await lacks(page))) return;
  // The files are this release's only if the host still has its page afterward.
  fresh.set(page, await download(release, page, REVALIDATE));
  for (const [file, response] of fresh) await cache.put(file, response);
}

/**
 * Deletes this site's caches, except those in `kept`.
 * @param {string} prefix
 * @param {(string | undefined)[]} kept
 * @returns {Promise<void>}
 */
async function deleteCaches(prefix, kept) {
  for (const name of await caches.keys()) {
    if (name.startsWith(prefix) && !kept.includes(name)) await caches.delete(name);
  }
}

/**
 * Returns true if the host has removed the worker.
 * @param {Release} release
 * @returns {Promise<boolean>}
 */
async function isWorkerGone(release) {
  const response = await fetch(WORKER, { ...REVALIDATE, method: 'HEAD' });
  if (!response.ok) return response.status === 404 || response.status === 410;
  // A page in its place means the same, unless a sign-in or maintenance page has replaced the whole site.
  return isHtml(response) && isFile(release, INDEX, await fetch('./', REVALIDATE));
}

/**
 * Registers the worker. If the host has removed it, unregisters it and deletes its caches, because browsers would keep
 * it forever.
 * @param {Release} release
 * @returns {Promise<boolean>} true if the worker is ready
 */
async function updateWorker(release) {
  if (await isWorkerGone(release)) {
    const registration = await navigator.serviceWorker.getRegistration();
    if (registration?.scope === new URL('.', location.href).href) await registration.unregister();
    await deleteCaches(release.prefix, []);
    return false;
  }
  await navigator.serviceWorker.register(WORKER);
  await navigator.serviceWorker.ready;
  return true;
}

/**
 * Deletes the other releases, except those that a tab runs. Each open tab holds a lock with the name of its cache.
 * @param {Release} release
 * @returns {Promise<void>}
 */
async function deleteUnused({ prefix, list }) {
  const { held = [] } = await navigator.locks.query();
  await deleteCaches(prefix, [prefix + list, ...held.map(({ name }) => name)]);
}

const savesData = () => /** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData;

/**
 * Returns those of the files that this visit has loaded.
 * @param {string[]} files
 * @returns {string[]}
 */
function usedOf(files) {
  const used = performance.getEntriesByType('resource').map(({ name }) => name.split('#')[0]);
  return files.filter((file) => used.includes(new URL(file, location.href).href));
}

/**
 * Shows or hides "Available offline" in the menu.
 * @param {boolean} isAvailable
 * @returns {void}
 */
function showAvailable(isAvailable) {
  document.documentElement.toggleAttribute('data-offline', isAvailable);
}

/**
 * @param {Release} release
 * @returns {Promise<List>}
 */
async function readList(release) {
  return (await download(release, release.list, REUSE)).json();
}

/**
 * Returns the stored copy of each file, if the release's cache has one.
 * @param {Release} release
 * @param {string[]} files
 * @returns {Promise<(Response | undefined)[]>}
 */
function copiesOf({ prefix, list }, files) {
  return Promise.all(files.map((file) => caches.match(file, { cacheName: prefix + list, ignoreVary: true })));
}

/**
 * @param {Release} release
 * @param {string[]} program
 * @returns {Promise<boolean>}
 */
async function isComplete(release, program) {
  const { hashed, unhashed } = await readList(release);
  return (await copiesOf(release, [release.list, ...program, ...hashed, ...unhashed, INDEX])).every(Boolean);
}

/**
 * Stores the release from the app, or with Save-Data the files that it uses.
 * @param {Release} release
 * @param {string[]} program the parts that this visit has loaded
 * @returns {Promise<void>}
 */
export async function storeFromApp(release, program) {
  if (navigator.serviceWorker.controller) showAvailable(await isComplete(release, program));
  if (!navigator.onLine) return;
  if (!(await updateWorker(release))) {
    showAvailable(false);
    return;
  }
  const { hashed, unhashed } = await readList(release);
  const needed = [release.list, ...program];
  if (savesData()) {
    const storeUsed = () => store(release, { hashed: [...needed, ...usedOf(hashed)], unhashed: usedOf(unhashed) }, INDEX);
    let storing = storeUsed();
    new PerformanceObserver(() => {
      storing = storing.then(storeUsed).catch(console.warn);
    }).observe({ type: 'resource' });
    await storing;
  } else {
    await store(release, { hashed: [...needed, ...hashed], unhashed }, INDEX);
  }
  await deleteUnused(release);
  showAvailable(await isComplete(release, program));
}

/**
 * Returns the form of the program that `takesTwoParts` in www/boot.js will choose, so that only one is downloaded.
 * @param {Release} release
 * @param {List} list
 * @returns {Promise<string[]>}
 */
async function chooseProgram(release, { parts, two_parts: twoParts }) {
  for (const form of [twoParts, parts]) {
    if ((await copiesOf(release, form)).some(Boolean)) return form;
  }
  return twoParts.includes(localStorage.getItem('quorumscope-two-parts') ?? '') ? twoParts : parts;
}

/**
 * Stores the release from an article, whose links open the app. With Save-Data, stores only the article.
 * @param {Release} release
 * @param {string} article the name of its file
 * @returns {Promise<void>}
 */
export async function storeFromArticle(release, article) {
  if (!navigator.onLine || !(await updateWorker(release))) return;
  const list = await readList(release);
  const { hashed, unhashed } = list;
  if (savesData()) {
    // An older release stays, since it may have the only copy of the app.
    await store(release, { hashed: usedOf(hashed), unhashed: usedOf(unhashed) }, article);
    return;
  }
  await store(release, { hashed: [release.list, ...(await chooseProgram(release, list)), ...hashed], unhashed }, INDEX);
  await deleteUnused(release);
}
