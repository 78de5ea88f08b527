// Playwright's `test`, with one more rule: an error in any of a test's pages fails it, unless the test allows
// that error. Every spec takes `test` from here.

import { expect, test as base } from '@playwright/test';
import { errorsOf } from './helpers.mjs';

export { expect };

/** Matches the reports of a crash. From then on, any call of the program may throw. */
export const CRASH = /^exception: |^console: (panicked at|failed to (append|insert)|RuntimeError)/;

/** Matches what the page may log if it's left while the program downloads. */
export const INTERRUPTED = /^console: TypeError: (Failed to fetch|network error|WebAssembly compilation aborted)/;

/**
 * Matches the browser's two reports of a file that didn't load.
 * @param {RegExp} file matches a part of its address
 */
export const failedLoad = (file) => new RegExp(`^(request|console: Failed to load resource): .*(${file.source})`);

/** The errors in one test's pages. */
class PageErrors {
  /** @type {string[][]} */
  #lists = [];
  /** @type {RegExp[]} */
  #allowed = [];

  /**
   * Adds a context. Only one from another browser than the test's needs this call.
   * @param {import('@playwright/test').BrowserContext} context
   */
  watch = (context) => {
    this.#lists.push(errorsOf(context));
  };

  /**
   * Names the errors that the test provokes. `errorsOf` gives their form.
   * @param {...RegExp} patterns
   */
  allow(...patterns) {
    this.#allowed.push(...patterns);
  }

  /** Fails if there has been any other error. */
  check() {
    const unexpected = this.#lists.flat().filter((error) => !this.#allowed.some((pattern) => pattern.test(error)));
    expect(unexpected, 'the browser should report no error').toEqual([]);
  }
}

export const test = base.extend({
  pageErrors: [
    async ({ browser, context }, use) => {
      const errors = new PageErrors();
      errors.watch(context);
      browser.on('context', errors.watch);
      await use(errors);
      browser.off('context', errors.watch);
      errors.check();
    },
    { auto: true },
  ],
});
