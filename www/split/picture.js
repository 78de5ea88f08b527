// Shows the first minute's opening picture while the program loads, and remembers clicks on it.
// tests/e2e/first_pictures.mjs draws the pictures at build time.

/** Returns the picture that was drawn for the window most like this one. */
function nearestPicture(within = document) {
  const distance = ({ dataset }) => Math.hypot(Math.log(dataset.width / innerWidth), Math.log(dataset.height / innerHeight));
  const [nearest] = [...within.querySelectorAll('script[data-width]')].sort((a, b) => distance(a) - distance(b));
  return document.createRange().createContextualFragment(nearest.text).firstElementChild;
}

/** Aligns the node buttons with their cards after the SVG has scaled to the window. */
function placeButtons(picture) {
  const { a: scale, e: left, f: top } = picture.querySelector('.stage-picture > g').getCTM();
  for (const button of picture.querySelectorAll('[data-area]')) {
    const [x, y, width, height] = button.dataset.area.split(',').map((length) => length * scale);
    button.style.cssText = `--x:${left + x}px;--y:${top + y}px;--width:${width}px;--height:${height}px`;
  }
}

/** Shows the picture in place of the loading text. After `remove`, `replay` repeats its input on the real page. */
function showPicture(onWait) {
  const [notice, picture] = [document.querySelector('[data-boot]'), nearestPicture()];
  const clicks = [];
  let focused;
  picture.addEventListener('click', ({ target }) => {
    const button = target.closest('button');
    if (!button) return;
    clicks.push(button.dataset.standsFor);
    onWait();
  });
  notice.hidden = true;
  notice.after(picture);
  const observer = new ResizeObserver(() => placeButtons(picture));
  observer.observe(picture.querySelector('.stage'));
  const real = (name) => document.querySelector(`[data-testid="${name}"]`);
  return {
    remove() {
      focused = document.activeElement?.dataset.standsFor;
      observer.disconnect();
      picture.remove();
      notice.hidden = false;
    },
    async replay() {
      // Yew draws in a microtask, both at first and after each click.
      await Promise.resolve();
      if (focused) real(focused)?.focus();
      for (const name of clicks) await real(name)?.click();
    },
  };
}
