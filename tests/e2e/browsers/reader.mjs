// A simulated user, with the same API in every browser.

import { expect, test as base } from '@playwright/test';
import { pageAddress, VIEWPORTS } from '../browser.mjs';
import { PRIMARIES } from '../checks.mjs';
import * as chromium from './chromium.mjs';
import * as firefox from './firefox.mjs';
import { failingOnFreeze } from './freeze.mjs';
import * as webkit from './webkit.mjs';

const ENGINES = { chromium, firefox, webkit };

/** Returns the selector for a test id. */
export const named = (name) => `[data-testid="${name}"]`;

class Reader {
  constructor(visit) {
    this.visit = visit;
    /** Patterns for the errors that the test expects. */
    this.allowed = [];
  }

  /** Opens the page with a URL fragment and waits for it to render the control `awaited`. */
  async open(fragment = '', awaited = 'controls-0') {
    await this.visit.goTo(`${pageAddress()}#${fragment || 'workbench'}`);
    await this.sees(named('play'));
    await this.watchForFaults();
    await this.visit.read(() => document.querySelector('[data-testid=unfold-timeline][aria-pressed=false]')?.click());
    await this.sees(named(awaited));
    await this.settle();
  }

  /**
   * Waits until the layout is final. The stage learns its new size in one frame and redraws for the next,
   * and WebKit's first frames can come long after its scripts run.
   */
  settle() {
    return this.visit.read(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(true)))));
  }

  async watchForFaults() {
    await this.visit.read(() => {
      window.faults = [];
      addEventListener('error', (event) => window.faults.push(event.message));
      addEventListener('unhandledrejection', (event) => window.faults.push(String(event.reason)));
      const complain = console.error;
      console.error = (...parts) => {
        window.faults.push(parts.join(' '));
        complain(...parts);
      };
    });
  }

  /** Returns the browser errors since the page was opened. */
  faults() {
    return this.visit.read(() => window.faults);
  }

  click(name) {
    return this.clickOn(named(name));
  }

  /** Clicks once the element accepts clicks. Newly opened elements ignore them briefly. */
  async clickOn(selector) {
    const takesClicks = (found) => {
      const element = document.querySelector(found);
      return Boolean(element) && getComputedStyle(element).pointerEvents !== 'none';
    };
    await expect.poll(() => this.visit.read(takesClicks, selector), `${selector} should take clicks`).toBe(true);
    await this.settle();
    await this.visit.click(selector);
  }

  async press(key, times = 1) {
    for (let count = 0; count < times; count += 1) await this.visit.press(key);
    await this.settle();
  }

  /** Resizes the page, and waits for its new layout. */
  async resize(size) {
    await this.visit.resize(size);
    await expect.poll(() => this.visit.read(() => ({ width: innerWidth, height: innerHeight }))).toEqual(size);
    await this.settle();
  }

  choose(name, value) {
    return this.visit.choose(named(name), value);
  }

  /** Returns the rendered text of every match. */
  texts(selector) {
    return this.visit.read(
      (found) => [...document.querySelectorAll(found)].map((element) => element.innerText ?? element.textContent),
      selector,
    );
  }

  /** Waits for a matching element that contains `text`. */
  async sees(selector, text = '') {
    const read = async () => (await this.texts(selector)).join('\n');
    if (text) await expect.poll(read, `${selector} should say it`).toContain(text);
    else await this.counts(selector, 1);
  }

  /** Waits for exactly `number` matches. */
  async counts(selector, number) {
    await expect.poll(async () => (await this.texts(selector)).length, `how many ${selector}`).toBe(number);
  }

  /** Advances until the run is idle. */
  async finish() {
    const isDisabled = (selector) => document.querySelector(selector).disabled;
    await expect(async () => {
      await this.press('End');
      expect(await this.visit.read(isDisabled, named('to-end'))).toBe(true);
    }).toPass();
  }

  /** Waits until the last step, a put, is saved. */
  async isSaved() {
    if ((await this.texts(named('close-panel'))).length > 0) await this.click('close-panel');
    await this.sees(`.step:last-child ${named('step-result')}.is-good`);
  }

  /** Lists the key's copies in the side column. A script presses the key, because a message may cover it. */
  async showKey() {
    await this.visit.read(() => document.querySelector('[data-leads-to=key]').dispatchEvent(new MouseEvent('click', { bubbles: true })));
    await this.sees(named('replicas'));
  }

  /** Waits until the key has this many versions that no other has replaced. */
  async hasVersions(count) {
    await this.showKey();
    const distinct = (chips) => new Set(Array.from(document.querySelectorAll(chips), (chip) => chip.className + chip.firstElementChild.textContent)).size;
    await expect.poll(() => this.visit.read(distinct, `${named('replicas')} .version-chip:not(.is-old)`), 'live versions').toBe(count);
  }

  /** Returns the key's replicas in preference order, as the page lists them. */
  async replicas() {
    await this.showKey();
    const holders = (rows) => [...document.querySelectorAll(rows)].map((row) => Number(row.dataset.holder));
    return this.visit.read(holders, PRIMARIES);
  }

  /** Chooses an action from a node's menu. */
  async toNode(node, what) {
    await this.click(`node-${node}`);
    await this.clickOn(`${named('node-menu')} ${named(`${what}-${node}`)}`);
    await this.press('Escape');
  }
}

export { expect };

export const test = base.extend({
  engine: ['firefox', { option: true, scope: 'worker' }],
  browserOfStories: [
    async ({ engine }, use) => {
      const browser = await ENGINES[engine].start();
      await use(browser);
      await browser.stop();
    },
    { scope: 'worker', timeout: 120_000 },
  ],
  reader: async ({ browserOfStories }, use, testInfo) => {
    const visit = failingOnFreeze(await browserOfStories.visit(VIEWPORTS.desk));
    const reader = new Reader(visit);
    await use(reader);
    if (testInfo.status !== testInfo.expectedStatus) {
      await testInfo.attach('picture', { body: await visit.picture(), contentType: 'image/png' });
    }
    const faults = [...(await reader.faults()), ...(visit.errors ?? [])];
    await visit.end();
    const unexpected = faults.filter((fault) => !reader.allowed.some((pattern) => pattern.test(fault)));
    expect(unexpected, 'the browser should report no error').toEqual([]);
  },
});
