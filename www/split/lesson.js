// Shows a lesson's first step while the program loads, and remembers presses on it.
// tests/e2e/lesson_rehearsal.mjs writes the cards at build time. See docs/first-load.md.
/* exported linkedLesson, showLessonCard, watchForTraps */

/**
 * Returns the data block of the built-in lesson that the address opens at its first step. A frame or a reload
 * runs other code than the rehearsal did, and gets none.
 * @returns {HTMLScriptElement | undefined}
 */
function linkedLesson() {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  if (window !== parent || visit?.type !== 'navigate') return undefined;
  return [...document.scripts].find(({ dataset: { lesson } }) => lesson && location.hash.replace(/&step=1$/, '') === `#lesson=${lesson}`);
}

/**
 * @param {string} name
 * @returns {HTMLElement | null}
 */
function realControl(name) {
  return document.querySelector(`[data-testid="${name}"]`);
}

/** @returns {Promise<void>} */
function untilLessonIsOpen() {
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!realControl('lesson-onward')) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });
}

/**
 * Covers the page with the lesson's card. `handOver` waits for the real lesson, and repeats the presses there.
 * @param {HTMLScriptElement} block
 * @param {() => void} onWait
 * @returns {{ remove: () => void, handOver: () => Promise<void> }}
 */
function showLessonCard(block, onWait) {
  for (const href of ['lessons.json', `lessons/${block.dataset.lesson}.json`]) {
    document.head.append(Object.assign(document.createElement('link'), { rel: 'preload', as: 'fetch', crossOrigin: 'anonymous', href }));
  }
  const card = /** @type {HTMLElement} */ (document.createRange().createContextualFragment(block.text).firstElementChild);
  const app = /** @type {HTMLElement} */ (document.getElementById('app'));
  /** @type {Set<string>} Impatient presses count once, or they would skip the step. */
  const presses = new Set();
  /** @type {(target: EventTarget | null) => string | undefined} */
  const nameOf = (target) => (target instanceof Element ? target.closest('button')?.dataset.standsFor : undefined);
  card.addEventListener('click', ({ target }) => {
    const name = nameOf(target);
    if (!name) return;
    presses.add(name);
    onWait();
  });
  app.inert = true;
  app.after(card);
  const remove = () => {
    card.remove();
    app.inert = false;
  };
  return {
    remove,
    async handOver() {
      await untilLessonIsOpen();
      const focused = nameOf(document.activeElement);
      remove();
      if (focused) realControl(focused)?.focus();
      for (const name of presses) await realControl(name)?.click();
    },
  };
}

/**
 * A lesson's part traps on a call that the rehearsal never made. That isn't a crash: the page waits for the whole
 * program, and starts again.
 * @param {() => void} onTrap
 * @returns {() => boolean} Returns true after a trap, and otherwise stops watching.
 */
function watchForTraps(onTrap) {
  const watching = new AbortController();
  let hasTrapped = false;
  /** @type {(event: Event, error: unknown) => void} */
  const check = (event, error) => {
    hasTrapped ||= error instanceof WebAssembly.RuntimeError;
    if (!hasTrapped) return;
    event.preventDefault();
    onTrap();
  };
  // www/boot.js shows no crash while this is set.
  document.documentElement.toggleAttribute('data-may-trap', true);
  const options = { signal: watching.signal };
  addEventListener('error', (event) => check(event, event.error), options);
  addEventListener('unhandledrejection', (event) => check(event, event.reason), options);
  return () => {
    if (hasTrapped) return true;
    watching.abort();
    return document.documentElement.toggleAttribute('data-may-trap', false);
  };
}
