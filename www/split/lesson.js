// Shows a lesson's first step and its picture while the program loads, and remembers presses on it.
// tests/e2e/lesson_rehearsal.mjs writes the cards at build time. See docs/contributing/performance.md.
/* global nearestPicture */
/* exported linkedLesson, showLessonCard */

/** @typedef {{ name: string, card: string }} LinkedLesson */

/**
 * Returns the built-in lesson that the address opens at its first step, with its card's file. A frame or a reload
 * may show something else, and gets none.
 * @param {string | undefined} name from the address
 * @returns {LinkedLesson | undefined}
 */
function linkedLesson(name) {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  if (!name || window !== parent || visit?.type !== 'navigate') return undefined;
  const cards = document.querySelector('meta[name=lesson-cards]')?.getAttribute('content');
  const card = cards?.match(`card-${name}-[0-9a-f]+\\.html`)?.[0];
  return card ? { name, card } : undefined;
}

/**
 * Loads the card that fits this window best, in the student's theme.
 * @param {string} file
 * @returns {Promise<HTMLElement>}
 */
async function loadCard(file) {
  const response = await fetch(file, { priority: 'high' });
  const pictures = document.createRange().createContextualFragment(await response.text());
  // @ts-expect-error: picture.js is joined to this file at build time.
  const card = /** @type {HTMLElement} */ (nearestPicture(pictures));
  // A content security policy blocks style attributes, but not this.
  for (const styled of /** @type {NodeListOf<HTMLElement>} */ (card.querySelectorAll('[data-style]'))) {
    styled.style.cssText = styled.dataset.style ?? '';
  }
  try {
    document.documentElement.dataset.theme ??= localStorage.getItem('quorumscope.theme') ?? 'system';
  } catch {
    // Storage is turned off, so no theme is stored.
  }
  return card;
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
 * @param {LinkedLesson} lesson
 * @param {() => void} onWait
 * @returns {{ remove: () => void, handOver: () => Promise<void> }}
 */
function showLessonCard(lesson, onWait) {
  const app = /** @type {HTMLElement} */ (document.getElementById('app'));
  /** @type {Set<string>} Impatient presses count once, or they would skip the step. */
  const presses = new Set();
  /** @type {(target: EventTarget | null) => string | undefined} */
  const nameOf = (target) => (target instanceof Element ? target.closest('button')?.dataset.standsFor : undefined);
  let isWanted = true;
  /** @type {(card: HTMLElement) => void} */
  const show = (card) => {
    if (!isWanted) return;
    card.addEventListener('click', ({ target }) => {
      const name = nameOf(target);
      if (!name) return;
      presses.add(name);
      onWait();
    });
    app.inert = true;
    app.after(card);
  };
  // Without its card, the lesson only shows later.
  loadCard(lesson.card).then(show, console.warn);
  for (const href of ['lessons.json', `lessons/${lesson.name}.json`]) {
    document.head.append(Object.assign(document.createElement('link'), { rel: 'preload', as: 'fetch', crossOrigin: 'anonymous', href }));
  }
  const remove = () => {
    isWanted = false;
    document.querySelector('.lesson-placeholder')?.remove();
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
