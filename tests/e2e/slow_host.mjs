// A proxy that delays one part of the Wasm binary. Works with any browser.

import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { pageAddress } from './browser.mjs';

const DELAY_MS = 5_000;

/**
 * Starts the proxy. It serves `file` after five seconds, and never before `release` is called. It runs until the
 * process ends, because an idle page may still ask for its service worker.
 */
export async function slowHost(file = 'second-part') {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  let requests = 0;
  const server = createServer(async (request, response) => {
    // A repeat request is synchronous. Serve it immediately, so the test reports the cause instead of
    // hanging.
    if (request.url.includes(file) && ++requests === 1) await Promise.all([sleep(DELAY_MS), released]);
    get(pageAddress(), { path: request.url }, (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers)));
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return { address: `http://127.0.0.1:${server.address().port}/`, release };
}

/** Returns the function table indexes of calls that blocked the main thread. Runs in the page. */
export const blockedCalls = () => performance.getEntriesByName('quorumscope-blocked').map((mark) => mark.detail);
