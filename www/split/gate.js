// Keeps input away from the program until its second part has loaded. Only clicks on the buttons that the
// build has rehearsed get through, so every other control waits by default. See docs/contributing/performance.md.

/** Events that are delivered later. Others, such as pointer moves, would be out of date by then. */
const DEFERRED = ['click', 'keydown', 'input', 'change', 'submit', 'popstate', 'hashchange'];
/** Events that the program also listens to outside #app. */
const PAGE_EVENTS = ['keydown', 'pointerdown', 'popstate', 'hashchange', 'pagehide', 'visibilitychange'];

/** Returns true for a key that only moves the focus, modifies another, or becomes a click. */
function isBrowserKey({ key }, control) {
  return ['Tab', 'Shift', 'Control', 'Alt', 'Meta'].includes(key) || (control && ['Enter', ' '].includes(key));
}

/**
 * Starts holding input back. Returns a function that stops holding and replays the queued events in order.
 * A click on a control that `isRehearsed` passes unless others wait. An event that `passes` always does.
 */
function holdInput(onWait, isRehearsed, passes = () => false) {
  const queue = [];
  const intercept = (event) => {
    const { type, target } = event;
    if (!target.closest?.('#app') && !PAGE_EVENTS.includes(type)) return;
    if (passes(event)) return;
    const control = target.closest?.('button, a, input, label, summary');
    if (type === 'click' && queue.length === 0 && control && isRehearsed(control)) return;
    event.stopImmediatePropagation();
    if (!DEFERRED.includes(type) || isBrowserKey(event, control) || event.repeat) return;
    // A link to a new tab needs no program, and a replayed click would be blocked as a popup.
    if (type === 'click' && (control ? control.target === '_blank' : !target.closest('.page .stage'))) return;
    // Replayed clicks trigger their default action but replayed keys don't, so don't cancel keys.
    if (type === 'click' || type === 'submit') event.preventDefault();
    queue.push([control ?? target, event, ['input', 'change'].includes(type) ? target.value : undefined]);
    onWait();
  };

  const handlers = Object.keys(HTMLElement.prototype).filter((name) => name.startsWith('on'));
  const types = [...handlers.map((name) => name.slice(2)), 'focusin', 'focusout', ...PAGE_EVENTS];
  for (const type of types) addEventListener(type, intercept, true);

  return async () => {
    for (const type of types) removeEventListener(type, intercept, true);
    for (const [target, event, value] of queue) {
      // Drop input for removed controls. Shortcuts are global, so send those to the body.
      const isGone = target.isConnected === false;
      if (isGone && (event.type !== 'keydown' || target.matches('input, textarea'))) continue;
      // A redraw may have reset the field.
      if (value !== undefined && target.value !== value) target.value = value;
      (isGone ? document.body : target).dispatchEvent(new event.constructor(event.type, event));
      // Yew redraws in a microtask, and the next event needs the new page.
      await Promise.resolve();
    }
  };
}
