// Answers from the caches that offline.js fills, one for each release. It's the same for every release, so a
// deployment never has to wait for it. See docs/using/deploy.md.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const { scope } = worker.registration;
/** Starts the names of this site's caches. www/boot.js builds the same names. */
const PREFIX = `quorumscope ${scope} `;
/** Matches the paths of the site's own files. Other folders may belong to other sites. */
const OWN_PATH = /^(lessons\/)?[^/]*$/;
const HASHED = /-[0-9a-f]{12,}(_bg)?\.\w+$/;
/** Leaves half a second of the promised three to start this worker and the page. */
const PATIENCE_MS = 2_500;

/** @type {(address: string) => string} */
const pathOf = (address) => address.slice(scope.length).replace(/[?#].*/, '');

/**
 * Returns the stored copy from the first of these caches that has one.
 * @param {string} path relative to the scope
 * @param {string[]} names
 * @returns {Promise<Response | undefined>}
 */
async function findStored(path, names) {
  for (const cacheName of names) {
    const stored = await caches.match(scope + (path || 'index.html'), { cacheName, ignoreVary: true });
    // A navigation refuses a response that was redirected, as on hosts that drop ".html".
    if (stored) return stored.redirected ? new Response(stored.body, stored) : stored;
  }
  return undefined;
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
    // Where other browsers reject a failed preload, Firefox resolves it to an error response with status 0.
    return response.type !== 'error' && response.status < 500 ? response : stored;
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
  if (!client || !['', 'index.html'].includes(pathOf(client.url))) return undefined;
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
  // offline.js asks with "no-cache", and must hear from the host.
  const wantsHost = cache === 'no-cache' && mode === 'same-origin';
  if (method !== 'GET' || wantsHost) return;
  if (url.startsWith(scope) && OWN_PATH.test(path)) event.respondWith(answer(event, path));
  // Otherwise the browser would request another site's page twice.
  else if (mode === 'navigate') event.respondWith(askHost(event));
});
