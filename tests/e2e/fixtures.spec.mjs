// The check for page errors is on in every test, and sees every page.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, failedLoad, test } from './fixtures.mjs';

test("only the fixtures take `test` from Playwright, so no spec can miss the check", () => {
  const folder = new URL('.', import.meta.url);
  const files = ['', 'browsers/', 'installed/'].flatMap((part) => readdirSync(new URL(`./${part}`, folder)).map((name) => part + name));
  const takesTest = /^import (?!\{)[^;]*'(@playwright|playwright)\/test'|^import \{[^}]*\btest\b[^}]*\} from '(@playwright|playwright)\/test'/m;
  const found = files.filter((name) => name.endsWith('.mjs') && takesTest.test(readFileSync(new URL(name, folder), 'utf8')));
  // The reader has the same check for other browsers, and sentences.mjs only reads the configuration.
  expect(found.sort()).toEqual(['browsers/reader.mjs', 'fixtures.mjs', 'sentences.mjs']);
});

test('an error in any tab or context counts, until the test names it', async ({ page, context, browser, pageErrors }) => {
  const other = await browser.newContext();
  const pages = [page, await context.newPage(), await other.newPage(), await browser.newPage()];
  await page.route('**/lost.png', (route) => route.abort());
  const faults = [
    ['<script>throw new Error("thrown")</script>', /^exception: thrown/],
    ['<script>Promise.reject(new Error("rejected"))</script>', /^exception: rejected/],
    ['<script>console.error("logged")</script>', /^console: logged/],
    ['<iframe srcdoc="<script>throw new Error(`framed`)</script>"></iframe>', /^exception: framed/],
    [`<img src="${test.info().project.use.baseURL}lost.png">`, failedLoad(/lost\.png/)],
  ];
  for (const [at, [html, error]] of faults.entries()) {
    pageErrors.check();
    await pages[at % pages.length].setContent(html);
    await expect(() => expect(() => pageErrors.check()).toThrow()).toPass();
    pageErrors.allow(error);
  }
  await Promise.all([other.close(), pages[3].close()]);
});

test('a test that never asks for the check still fails by it', async ({ page }) => {
  await Promise.all([page.waitForEvent('pageerror'), page.setContent('<script>throw new Error("unexpected")</script>')]);
  test.fail();
});
