// A monkey tester that clicks, types, drags, presses keys and navigates at random. It picks from the visible
// controls, and time passes only between actions, so a seed always gives the same sequence.

import { VIEWPORTS } from './browser.mjs';
import { holdAnimations, nextFrame, open, ownClock } from './helpers.mjs';

/** Returns a seeded generator of numbers in [0, 1) (mulberry32). */
function chanceOf(seed) {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

const KEYS = [
  'Space', 'ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End', 'PageUp', 'PageDown', 'Tab', 'Shift+Tab',
  'Enter', 'Escape', 'Control+z', 'Control+Shift+z', 'Backspace', 'Delete', '+', '-', '.', '?', '1', '3', '9',
  ...'abcdefghijklmnopqrstuvwxyz', 'Shift+U', 'Shift+G',
];
const TEXTS = [
  '', ' ', '0', '-1', '5 s', '250 ms', '100 %', '1e9', '99999999999999999999 s', 'cart:7', 'milk', 'A, B, C',
  'A, A', 'Sx, Sy, Sz, Su, Sv, Sw, Sx2', 'next year', '<b>&amp;', 'مرحبا', '🧀🧀', 'long '.repeat(60),
];
/** Possible waits after an action. */
const WAITS_MS = [0, 0, 16, 100, 400, 1_500, 6_000];

/** Fixes the page's only source of chance, and lists the browser calls that it waits for. Runs in the page. */
function watchBrowser(chance) {
  Math.random = () => chance;
  window.pendingCalls = new Set();
  for (const [owner, name] of [
    [window, 'fetch'],
    [Response.prototype, 'text'],
    [navigator.clipboard ?? {}, 'writeText'],
    [Element.prototype, 'requestFullscreen'],
    [document, 'exitFullscreen'],
  ]) {
    const call = owner[name];
    owner[name] = function watched(...parts) {
      const reply = call.apply(this, parts);
      window.pendingCalls.add(reply);
      // This is a new promise, so a refusal that the page ignores is still an error.
      return reply.finally(() => window.pendingCalls.delete(reply));
    };
  }
}

export class Monkey {
  constructor(page, seed) {
    this.page = page;
    this.chance = chanceOf(seed);
    /** Descriptions of the actions so far. */
    this.done = [];
  }

  async start() {
    await this.page.addInitScript(watchBrowser, this.chance());
    await ownClock(this.page);
    await open(this.page);
    await holdAnimations(this.page);
  }

  /** Waits for all that the fake clock doesn't control, so that a slow machine shows the same controls. */
  async settle() {
    for (let wasBusy = true; wasBusy; ) {
      await nextFrame(this.page);
      wasBusy = await this.page.evaluate(async () => {
        const [calls, animations] = [[...window.pendingCalls], document.getAnimations()];
        for (const animation of animations) animation.finish();
        await Promise.allSettled(calls);
        return calls.length + animations.length > 0;
      });
    }
  }

  draw(list) {
    return list[Math.floor(this.chance() * list.length)];
  }

  /** Performs a random action, then advances the clock. */
  async act() {
    const { page } = this;
    const acts = [
      [12, () => this.click()],
      [3, () => this.type()],
      [3, () => this.choose()],
      [2, () => this.drag()],
      [1, () => this.roll()],
      [6, () => this.press()],
      [0.3, () => this.resize()],
      [0.3, () => this.goBack()],
    ];
    let left = this.chance() * acts.reduce((sum, [weight]) => sum + weight, 0);
    const [, act] = acts.find(([weight]) => (left -= weight) < 0);
    await this.settle();
    await act();
    await this.settle();
    const wait = this.draw(WAITS_MS);
    if (wait > 0) await page.clock.runFor(wait);
  }

  note(text) {
    this.done.push(text);
  }

  /** Returns the usable controls whose center is visible, in document order. */
  async find(selector) {
    return this.page.evaluate((wanted) => {
      const found = [];
      for (const element of document.querySelectorAll(wanted)) {
        if (element.disabled || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
        const { x, y, width, height } = element.getBoundingClientRect();
        const [left, top] = [Math.round(x + width / 2), Math.round(y + height / 2)];
        const hit = document.elementFromPoint(left, top);
        if (!hit || !(element.contains(hit) || hit.contains(element))) continue;
        const name = element.dataset.testid ?? element.getAttribute('aria-label') ?? element.textContent.trim().slice(0, 30);
        found.push({ x: left, y: top, name, options: [...(element.options ?? [])].map((option) => option.value) });
      }
      return found;
    }, selector);
  }

  async click() {
    // Skip links that leave the page.
    const target = this.draw(await this.find('button, summary, input:not([type=text]), label, [role=button], [tabindex="0"], a[href^="#"]'));
    if (!target) return;
    this.note(`click ${target.name} at ${target.x}, ${target.y}`);
    await this.page.mouse.click(target.x, target.y, { clickCount: this.chance() < 0.1 ? 2 : 1 });
  }

  async type() {
    const target = this.draw(await this.find('input:not([type]), input[type=text], textarea'));
    if (!target) return;
    const text = this.draw(TEXTS);
    const end = this.chance() < 0.7 ? 'Enter' : 'Tab';
    this.note(`type ${JSON.stringify(text.slice(0, 40))} into ${target.name}, ${end}`);
    await this.page.mouse.click(target.x, target.y);
    await this.page.keyboard.press('ControlOrMeta+a');
    await this.page.keyboard.insertText(text);
    await this.page.keyboard.press(end);
  }

  async choose() {
    const target = this.draw(await this.find('select'));
    if (!target) return;
    const value = this.draw(target.options);
    this.note(`choose ${value} of ${target.name}`);
    await this.page.evaluate(({ x, y, chosen }) => {
      const select = document.elementFromPoint(x, y)?.closest('select');
      if (!select) return;
      select.value = chosen;
      select.dispatchEvent(new Event('input', { bubbles: true }));
      select.dispatchEvent(new Event('change', { bubbles: true }));
    }, { ...target, chosen: value });
  }

  point() {
    const { width, height } = this.page.viewportSize();
    return [Math.floor(this.chance() * width), Math.floor(this.chance() * height)];
  }

  async drag() {
    const [from, to] = [this.point(), this.point()];
    this.note(`drag from ${from} to ${to}`);
    await this.page.mouse.move(...from);
    await this.page.mouse.down();
    await this.page.mouse.move(...to, { steps: 3 });
    await this.page.mouse.up();
  }

  async roll() {
    const [at, by] = [this.point(), this.draw([-400, -50, 50, 400])];
    const isZoom = this.chance() < 0.5;
    this.note(`${isZoom ? 'Control and ' : ''}wheel by ${by} at ${at}`);
    await this.page.mouse.move(...at);
    if (isZoom) await this.page.keyboard.down('Control');
    await this.page.mouse.wheel(0, by);
    // The compositor scrolls, and tells the page a frame later.
    await nextFrame(this.page);
    if (isZoom) await this.page.keyboard.up('Control');
  }

  async press() {
    const [key, times] = [this.draw(KEYS), this.draw([1, 1, 1, 5])];
    this.note(`press ${key}${times > 1 ? `, ${times} times` : ''}`);
    for (let count = 0; count < times; count += 1) {
      if (count > 0) await this.settle();
      await this.page.keyboard.press(key);
    }
  }

  async resize() {
    const name = this.draw(Object.keys(VIEWPORTS));
    this.note(`the window is a ${name}`);
    // The window can't be resized in fullscreen mode.
    await this.page.evaluate(() => document.fullscreenElement && document.exitFullscreen());
    await this.page.setViewportSize(VIEWPORTS[name]);
  }

  /** Navigates back or forward within this page's history. */
  async goBack() {
    const by = this.draw([-1, 1]);
    this.note(by < 0 ? 'the page before' : 'the page after');
    await this.page.evaluate(async (way) => {
      if (!window.navigation.entries()[window.navigation.currentEntry.index + way]) return;
      window.history.go(way);
      await new Promise((done) => addEventListener('popstate', done, { once: true }));
    }, by);
  }
}
