// A host that a test can stop, hang and deploy to, with the redirects, fallbacks and errors of real ones. It serves the
// built page at a subfolder, with that server's headers.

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

const HTML = { 'content-type': 'text/html; charset=utf-8' };
const pageSaying = (text) => `<!doctype html><link rel="icon" href="data:,"><title>${text}</title><h1>${text}</h1>`;

export class Host {
  /** The path of each body that it has sent. */
  sent = [];
  /** The paths that the browser requested for the service worker, as navigation preloads. */
  preloaded = [];
  /** Matches the paths that it doesn't have. */
  missing = /^$/;
  /** Its answer for those: a status, the 'home page' as on Cloudflare Pages, or a 'redirect' to that. */
  whenMissing = 404;
  /** Lets browsers keep that answer for a year if the name has a hash, as a header rule that goes by names does. */
  cachesMissing = false;
  /** Redirects guide.html to guide, and index.html to the folder, as Cloudflare Pages does. */
  dropsHtml = false;
  /** Matches the paths whose type it doesn't know, and calls HTML. */
  untyped = /^$/;
  /** The status of a page that it sends for every path, such as 429 for a rate limit or 200 for a sign-in form. */
  notice = undefined;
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

  async #answer(request, response) {
    if (this.hangs) return;
    const { pathname: path, search } = new URL(request.url, this.address);
    if (request.headers['service-worker-navigation-preload']) this.preloaded.push(path);
    if (this.notice) {
      response.writeHead(this.notice, HTML).end(pageSaying(`Notice ${this.notice}`));
      return;
    }
    const file = await this.#read(path);
    if (!file || this.missing.test(path)) {
      await this.#answerMissing(path, response);
    } else if (this.dropsHtml && path.endsWith('.html')) {
      response.writeHead(308, { location: path.replace(/((?<=\/)index)?\.html$/, '') + search }).end();
    } else if (request.headers['if-none-match'] === file.headers.etag) {
      response.writeHead(304).end();
    } else {
      if (request.method === 'GET') this.sent.push(path);
      const half = Math.ceil(file.body.length / 2);
      response.writeHead(200, { ...file.headers, ...(this.untyped.test(path) && HTML) }).write(file.body.subarray(0, half));
      await this.halfway(path);
      response.end(file.body.subarray(half));
    }
  }

  async #answerMissing(path, response) {
    const { whenMissing } = this;
    const { pathname: home } = new URL(this.address);
    const caching = this.cachesMissing && path.match(HASH) ? { 'cache-control': 'public, max-age=31536000, immutable' } : {};
    if (whenMissing === 'redirect') response.writeHead(302, { ...caching, location: home }).end();
    else if (whenMissing === 'home page') response.writeHead(200, { ...caching, ...HTML }).end((await this.#read(home)).body);
    else response.writeHead(whenMissing, { ...caching, ...HTML }).end(pageSaying('Not found'));
  }

  /** Returns the current release's file with its headers, if there is one. */
  async #read(path) {
    const { hasSecondRelease } = this;
    // Another site lives in the folder course/.
    let file = path.replace(/course\/$/, 'licenses.txt');
    if (this.dropsHtml) file = file.replace(/\/[^/.]+$/, '$&.html');
    const [answer] = await once(get(subPathAddress(), { path: hasSecondRelease ? mirror(file) : file }), 'response');
    const built = await buffer(answer);
    if (answer.statusCode !== 200) return undefined;
    const body = Buffer.from(hasSecondRelease ? asSecondRelease(path, built) : built);
    return { body, headers: { ...answer.headers, etag: `W/"${hasSecondRelease}"`, 'content-length': body.length } };
  }
}
