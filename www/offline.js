// Stores this release for service-worker.js, and deletes the others. www/boot.js imports it once the program has
// loaded and the page is idle. See docs/using/deploy.md.

const WORKER = 'service-worker.js';
/** It's stored last, so a cache that has it can open the page. */
const INDEX = 'index.html';

/**
 * The list that xtask/src/offline.rs writes. A hashed file never changes, and the others may with any release.
 * @typedef {{ hashed: string[], unhashed: string[] }} Files
 */

/**
 * @typedef {object} Release
 * @property {string} prefix of the names of this site's caches
 * @property {string} list the name of the file that lists the others. Its hash identifies the release.
 * @property {string[]} program the parts that this visit has loaded
 */

/** Asks the host whether the browser's copy is current, and downloads the file only if it isn't. */
const REVALIDATE = /** @type {const} */ ({ cache: 'no-cache', mode: 'same-origin', priority: 'low' });
const REUSE = /** @type {const} */ ({ cache: 'force-cache', priority: 'low' });

/**
 * @param {string} file
 * @param {RequestInit} options
 * @returns {Promise<Response>}
 */
async function download(file, options) {
  const response = await fetch(file === INDEX ? './' : file, options);
  if (!response.ok) throw new Error(`${response.status} for ${file}`);
  return response;
}

/**
 * Adds the missing files to the release's cache, one at a time.
 * @param {Release} release
 * @param {Files} files
 * @returns {Promise<void>}
 */
async function store({ prefix, list }, { hashed, unhashed }) {
  const cache = await caches.open(prefix + list);
  /** @type {(file: string) => Promise<boolean>} */
  const lacks = async (file) => !(await cache.match(file, { ignoreVary: true }));
  for (const file of hashed) {
    if (await lacks(file)) await cache.put(file, await download(file, REUSE));
  }
  /** @type {Map<string, Response>} */
  const fresh = new Map();
  for (const file of unhashed) {
    if (!(await lacks(file))) continue;
    const response = await download(file, REVALIDATE);
    await response.clone().arrayBuffer();
    fresh.set(file, response);
  }
  if (fresh.size === 0 && !(await lacks(INDEX))) return;
  // The files are this release's only if the host still has its page afterward.
  const page = await download(INDEX, REVALIDATE);
  if (!(await page.clone().text()).includes(list)) throw new Error('the host has another release');
  for (const [file, response] of fresh) await cache.put(file, response);
  await cache.put(INDEX, page);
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
 * Unregisters the worker and deletes its caches if the host has removed it. Browsers would keep it forever.
 * @param {string} prefix
 * @returns {Promise<boolean>} true if the host has removed it
 */
async function removeIfGone(prefix) {
  const { status } = await fetch(WORKER, { ...REVALIDATE, method: 'HEAD' });
  if (status !== 404 && status !== 410) return false;
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration?.scope === new URL('.', location.href).href) await registration.unregister();
  await deleteCaches(prefix, []);
  return true;
}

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
 * @returns {Promise<Files>}
 */
async function readList({ list }) {
  return (await download(list, REUSE)).json();
}

/**
 * @param {Release} release
 * @returns {Promise<boolean>}
 */
async function isComplete(release) {
  const { prefix, list, program } = release;
  const { hashed, unhashed } = await readList(release);
  const wanted = [list, ...program, ...hashed, ...unhashed, INDEX];
  const copies = await Promise.all(wanted.map((file) => caches.match(file, { cacheName: prefix + list, ignoreVary: true })));
  return copies.every(Boolean);
}

/**
 * Stores the release, or with Save-Data the files that it uses.
 * @param {Release} release
 * @returns {Promise<void>}
 */
export async function storeRelease(release) {
  const { prefix, list, program } = release;
  if (navigator.serviceWorker.controller) showAvailable(await isComplete(release));
  if (!navigator.onLine) return;
  if (await removeIfGone(prefix)) {
    showAvailable(false);
    return;
  }
  await navigator.serviceWorker.register(WORKER);
  await navigator.serviceWorker.ready;
  const { hashed, unhashed } = await readList(release);
  const needed = [list, ...program];
  if (/** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData) {
    const storeUsed = () => store(release, { hashed: [...needed, ...usedOf(hashed)], unhashed: usedOf(unhashed) });
    let storing = storeUsed();
    new PerformanceObserver(() => {
      storing = storing.then(storeUsed).catch(console.warn);
    }).observe({ type: 'resource' });
    await storing;
  } else {
    await store(release, { hashed: [...needed, ...hashed], unhashed });
  }
  // Each open tab holds a lock with the name of its cache.
  const { held = [] } = await navigator.locks.query();
  await deleteCaches(prefix, [prefix + list, ...held.map(({ name }) => name)]);
  showAvailable(await isComplete(release));
}
