// Answers from the caches that offline.js fills, one for each release. It's the same for every release, so a
// deployment never has to wait for it. See docs/using/deploy.md.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const { scope } = worker.registration;
/** Starts the names of this site's caches. www/boot.js and www/article.js build the same names. */
const PREFIX = `quorumscope ${scope} `;
/** Matches the paths of the site's own files. Other folders may belong to other sites. */
const OWN_PATH = /^(lessons\/)?[^/]*$/;
const HASHED = /-[0-9a-f]{12,}(_bg)?\.\w+$/;
/** Leaves half a second of the promised three to start this worker and the page. */
const PATIENCE_MS = 2_500;

/** @type {(address: string) => string} */
const pathOf = (address) => address.slice(scope.length).replace(/[?#].*/, '');

/**
 * Returns the name under which a path is stored. Some hosts redirect "guide.html" to "guide", and browsers remember that.
 * @param {string} path relative to the scope
 * @returns {string}
 */
function fileOf(path) {
  return path.includes('.') ? path : `${path || 'index'}.html`;
}

/**
 * Returns true if a page came in place of another kind of file, as on hosts that answer a missing file with their home page.
 * @param {string} path relative to the scope
 * @param {Response} response
 * @returns {Promise<boolean>}
 */
async function isFallbackPage(path, response) {
  const isHtml = /^text\/html/i.test(response.headers.get('Content-Type') ?? '');
  return isHtml && !fileOf(path).endsWith('.html') && /^\s*</.test(await response.clone().text());
}

/**
 * Returns the stored copy from the first of these caches that has one.
 * @param {string} path relative to the scope
 * @param {string[]} names
 * @returns {Promise<Response | undefined>}
 */
async function findStored(path, names) {
  for (const cacheName of names) {
    const stored = await caches.match(scope + fileOf(path), { cacheName, ignoreVary: true });
    // Release 0.8.0 stored such pages.
    if (!stored || (await isFallbackPage(path, stored))) continue;
    // A navigation refuses a response that was redirected.
    return stored.redirected ? new Response(stored.body, stored) : stored;
  }
  return undefined;
}

/**
 * Returns true if the host is down, overloaded or limiting requests. Any other error, such as a demand to sign in, is its answer.
 * @param {Response} response
 * @returns {boolean}
 */
function isOutage({ type, status }) {
  // Where other browsers reject a failed preload, Firefox resolves it to an error response with status 0.
  return type === 'error' || status === 408 || status === 429 || status >= 500;
}

/**
 * Returns the host's response. The browser requests a page itself while it starts this worker.
 * @param {FetchEvent} event
 * @returns {Promise<Response>}
 */
async function askHost({ preloadResponse, request }) {
  return (await preloadResponse) ?? fetch(request);
}

/**
 * Returns the host's current file, or `stored` if the host fails or hangs.
 * @param {FetchEvent} event
 * @param {Response} stored
 * @returns {Promise<Response>}
 */
async function fetchOr({ preloadResponse, request }, stored) {
  const download = async () => {
    const response = (await preloadResponse) ?? (await fetch(request.url, { cache: 'no-cache', redirect: request.redirect }));
    // A network can also hang after the headers.
    await response.clone().arrayBuffer();
    return isOutage(response) || (await isFallbackPage(pathOf(request.url), response)) ? stored : response;
  };
  /** @type {Promise<Response>} */
  const timeout = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, stored));
  return Promise.race([download().catch(() => stored), timeout]);
}

/**
 * Asks a tab for the name of its release's cache, so that it never gets another release's lesson.
 * @param {string} clientId
 * @returns {Promise<string | undefined>}
 */
async function askForCache(clientId) {
  const client = await worker.clients.get(clientId);
  // Only the app answers, and not the guide.
  if (!client || fileOf(pathOf(client.url)) !== 'index.html') return undefined;
  const { port1, port2 } = new MessageChannel();
  client.postMessage('which cache?', [port2]);
  return new Promise((resolve) => {
    port1.onmessage = ({ data }) => resolve(data);
    setTimeout(resolve, PATIENCE_MS);
  });
}

/**
 * @param {FetchEvent} event
 * @param {string} path relative to the scope
 * @returns {Promise<Response>}
 */
async function answer(event, path) {
  const { request, clientId } = event;
  const newestFirst = (await caches.keys()).filter((name) => name.startsWith(PREFIX)).reverse();
  if (HASHED.test(path)) return (await findStored(path, newestFirst)) ?? fetch(request);
  const own = request.mode === 'navigate' ? undefined : await askForCache(clientId);
  if (own) return (await findStored(path, [own])) ?? fetch(request);
  const stored = await findStored(path, newestFirst);
  return stored ? fetchOr(event, stored) : askHost(event);
}

worker.addEventListener('install', () => worker.skipWaiting());
worker.addEventListener('activate', (event) => event.waitUntil(Promise.all([worker.registration.navigationPreload?.enable(), worker.clients.claim()])));
worker.addEventListener('fetch', (event) => {
  const { method, url, cache, mode } = event.request;
  const path = pathOf(url);
  // offline.js asks like this when it must hear from the host.
  const wantsHost = (cache === 'no-cache' || cache === 'reload') && mode === 'same-origin';
  if (method !== 'GET' || wantsHost) return;
  if (url.startsWith(scope) && OWN_PATH.test(path)) event.respondWith(answer(event, path));
  // Otherwise the browser would request another site's page twice.
  else if (mode === 'navigate') event.respondWith(askHost(event));
});
