// A host that a test can stop, hang and deploy to. It serves the built page at a subfolder, with that server's headers.

import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { subPathAddress } from './browser.mjs';

/** Matches the hash in a file's name. The font keeps its name, as it does between real releases. */
const HASH = /(?<=-)[0-9a-f]{12,16}(?=(_bg)?\.(js|css|wasm|json|html))/g;
const mirror = (text) => text.replace(HASH, (hash) => [...hash].reverse().join(''));

/** Starts the title of each lesson in the second release. */
export const SECOND_RELEASE = 'Second release';

/** Turns a file of the build into that of another release, with other hashes and other lessons. */
function asSecondRelease(path, body) {
  if (/\.(wasm|woff2)$/.test(path)) return body;
  const text = mirror(body.toString());
  return path.includes('/lessons/') ? text.replace(/("title": ")/, `$1${SECOND_RELEASE} `) : text;
}

export class Host {
  /** The path of each body that it has sent. */
  sent = [];
  /** The paths that the browser requested for the service worker, as navigation preloads. */
  preloaded = [];
  /** Matches the paths that it doesn't have. */
  missing = /^$/;
  hangs = false;
  hasSecondRelease = false;
  /** Is awaited in the middle of each body. */
  halfway = () => {};
  #server = createServer((request, response) => this.#answer(request, response));

  static async start() {
    const host = new Host();
    await once(host.#server.listen(0, '127.0.0.1').unref(), 'listening');
    host.address = `http://127.0.0.1:${host.#server.address().port}${new URL(subPathAddress()).pathname}`;
    return host;
  }

  stop() {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #answer({ url, method, headers }, response) {
    if (this.hangs) return;
    const { hasSecondRelease } = this;
    const path = url.split('?')[0];
    if (headers['service-worker-navigation-preload']) this.preloaded.push(path);
    // Another site lives in the folder course/.
    const file = path.replace(/course\/$/, 'licenses.txt');
    const [answer] = await once(get(subPathAddress(), { path: hasSecondRelease ? mirror(file) : file }), 'response');
    const built = await buffer(answer);
    const body = Buffer.from(hasSecondRelease ? asSecondRelease(path, built) : built);
    const etag = `W/"${hasSecondRelease}"`;
    if (this.missing.test(path) || answer.statusCode !== 200) {
      response.writeHead(404).end();
    } else if (headers['if-none-match'] === etag) {
      response.writeHead(304).end();
    } else {
      if (method === 'GET') this.sent.push(path);
      const half = Math.ceil(body.length / 2);
      response.writeHead(200, { ...answer.headers, etag, 'content-length': body.length }).write(body.subarray(0, half));
      await this.halfway(path);
      response.end(body.subarray(half));
    }
  }
}
