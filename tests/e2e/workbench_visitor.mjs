// A seeded visitor who uses only the rehearsed controls, for the workbench's rehearsal and its tests. It runs inside the
// page on the rehearsal's clock, because a driver's round trips would take ten times as long.
/* global rehearsedSelectors */

import { readFileSync } from 'node:fs';

export const PRESETS = ['dynamo', 'riak', 'cassandra', 'dynamodb', 'mysql'];
export const VIEWS = ['ring', 'sequence', 'quorum', 'versions'];

/** The numbers of the built-in scenes. */
export const scenesOf = (page) =>
  page.locator('.menu-scenes .demo-list button').evaluateAll((buttons) => buttons.map((_, place) => place + 1));

class Visitor {
  #state = 0;
  /** The selectors of the controls that it has used. */
  used = new Set();

  seed(seed) {
    this.#state = seed;
  }

  /** Picks an item with mulberry32. */
  draw(list) {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), this.#state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return list[((mixed ^ (mixed >>> 14)) >>> 0) % list.length];
  }

  find(selector) {
    const controls = [...document.querySelectorAll(`:is(button, input, select, textarea):is(${selector})`)];
    return controls.filter((control) => !control.disabled && control.checkVisibility({ visibilityProperty: true }));
  }

  async key(key, options = {}) {
    document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...options }));
    await window.tick(1);
  }

  /** Uses a random control that matches. A field gets `value`, or else a random one. Returns false if none is visible. */
  async use(selector, value) {
    const control = this.draw(this.find(selector));
    if (!control) return false;
    this.used.add(selector);
    const point = async (...types) => {
      for (const type of types) await control.dispatchEvent(new PointerEvent(type, { bubbles: true, pointerType: 'mouse', isPrimary: true }));
    };
    await point('pointerover', 'pointerenter', 'pointermove', 'pointerdown');
    control.focus();
    await point('pointermove', 'pointerup');
    if (control.matches('button')) await control.click();
    else await this.#enter(control, value);
    await point('pointercancel', 'pointerout', 'pointerleave');
    await window.tick(1);
    return true;
  }

  async #enter(control, value) {
    const choices = [...(control.options ?? [])].map((option) => option.value);
    const random = control.type === 'range' ? [0, 0.3, 0.9].map((share) => Math.round(share * control.max)) : ['tea', '7', 'ham, jam', '', 'crème brûlée with a long name'];
    await this.key('Shift');
    control.value = value ?? this.draw(choices.length > 0 ? choices : random);
    for (const type of ['input', 'change']) await control.dispatchEvent(new Event(type, { bubbles: true }));
    if (control.type === 'text' && this.draw([true, false])) {
      await this.key('Enter');
      control.form?.requestSubmit();
    }
    if (!control.matches('textarea')) control.blur();
  }

  /** Uses `count` random controls of these groups, and lets some time pass after each. */
  async wander(groups, count) {
    const selectors = groups.flatMap(rehearsedSelectors);
    for (let done = 0; done < count; done += 1) {
      const visible = selectors.filter((selector) => this.find(selector).length > 0);
      const unused = visible.filter((selector) => !this.used.has(selector));
      await this.use(this.draw(unused.length > 0 ? unused : visible));
      await window.tick(this.draw([0, 0, 2, 5]));
    }
  }

  /** Builds a run as a lecturer would: mostly requests and kills, and sometimes anything else in the bar. */
  async build(presses) {
    const usual = rehearsedSelectors('bar').filter((selector) => /=(put|get|merge|power)-/.test(selector));
    for (let done = 0; done < presses; done += 1) {
      const choices = this.draw([usual, usual, rehearsedSelectors('bar')]).filter((selector) => this.find(selector).length > 0);
      await this.use(this.draw(choices));
      await window.tick(this.draw([0, 2, 6]));
      if (this.draw([true, true, true, false])) await this.use('[data-testid=to-end]');
    }
  }

  /** Returns the fragment of the link that Share copies. */
  async share() {
    let link;
    navigator.clipboard.writeText = async (text) => {
      link = text;
    };
    // The presenter view has no Share button.
    if (this.find('[data-testid=share]').length === 0) {
      document.querySelector('[data-testid=more-menu]').togglePopover(true);
      await this.use('[data-testid=present-end]');
    }
    await this.use('[data-testid=share]');
    document.querySelector(':popover-open')?.hidePopover();
    return new URL(link).hash.slice(1);
  }

  async follow(fragment) {
    const newURL = new URL(`#${fragment}`, location.href).href;
    dispatchEvent(new HashChangeEvent('hashchange', { newURL }));
    await window.advance(1);
  }

  /** Plays until playback rests, for at most `ticks` tenths of a second with `frames` frames each. */
  async watch(ticks, frames = 1) {
    for (let done = 0; done < ticks && document.querySelector('[data-testid=play]:has([data-icon=pause])'); done += 3) await window.tick(3, frames);
  }

  /** Plays the run from its start to its end. */
  async playRun(ticks) {
    document.activeElement.blur();
    await this.key('Home');
    await this.key(' ');
    await this.watch(ticks);
    await this.key('End');
    await window.tick(5);
  }

  /** Plays each cue of the open scene, and returns the scene's last state. */
  async playScene(ticks) {
    const state = () => document.querySelector('[data-testid=scene]').dataset.state;
    for (let cues = 0; state() === 'waiting' && cues < 20; cues += 1) {
      await this.use('[data-testid=cue]');
      for (let done = 0; state() === 'playing' && done < ticks; done += 1) await window.tick(1);
      if (state() === 'playing') await this.use('[data-testid=cue]');
      await window.tick(3);
    }
    return state();
  }

  async speedUp(times) {
    document.activeElement.blur();
    for (let done = 0; done < times; done += 1) await this.key('+');
  }
}

/** Gives each of the page's documents a `visitor`, and the lists of www/split/rehearsed.js as `rehearsed`. */
export async function addVisitor(page) {
  const lists = readFileSync(new URL('../../www/split/rehearsed.js', import.meta.url), 'utf8');
  await page.addInitScript(`${lists}
    window.rehearsed = { groups: Object.keys(REHEARSED_IDS), selectors: rehearsedSelectors, keys: REHEARSED_KEYS, commands: REHEARSED_COMMANDS };
    window.visitor = new (${Visitor})();`);
}
