// Checks every page state in both themes and three sizes for axe violations, small targets, overlapping text
// and overflow.

import { sample } from './effort.mjs';
import { CRASH, expect, test } from './fixtures.mjs';
import { axe, open, started, targets, VIEWPORTS } from './helpers.mjs';
import { STATES } from './states.mjs';

async function fits(page, target) {
  await targets(page, target);
  const beyond = await page.evaluate(() => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    // A phone's page scrolls where the picture would leave the panel no room.
    const scrolls = getComputedStyle(document.body).overflowY === 'auto' && document.querySelector('.is-outgrown, .demo-card, .strip');
    // Under an unfolded sheet, the bar's rows above Put and Get are reached by scrolling.
    const ask = document.querySelector('.workbench:not([data-folded]) .bar-ask');
    const barBelow = ask && getComputedStyle(ask).position === 'sticky' ? 6 * parseFloat(getComputedStyle(document.documentElement).fontSize) : 0;
    // The bar's border adds a pixel.
    const room = clientHeight + (barBelow && barBelow + 1);
    return [scrollWidth - clientWidth, scrolls ? 0 : Math.max(0, scrollHeight - room)];
  });
  expect(beyond, 'nothing runs out of the screen').toEqual([0, 0]);
}

/** The states of an ordinary run, on each screen. */
const USUAL = {
  desk: ['repair', 'overloaded', 'own-clocks', 'system', 'homework-checklist', 'revision-sheet'],
  phone: ['siblings', 'in-three-card', 'sixty-operations', 'sequence', 'contended', 'homework-set', 'homework-paper'],
};

for (const viewport of ['desk', 'phone']) {
  const isPhone = viewport === 'phone';
  test.describe(isPhone ? 'on a phone' : 'on a desk and a projector', () => {
    test.use({ hasTouch: isPhone, isMobile: isPhone });
    for (const [name, { fragment, steps, fails }] of sample(STATES.map((state) => [state.name, state]), ...USUAL[viewport])) {
      test(`${name} is accessible in both themes`, async ({ page, pageErrors }) => {
        if (fails) pageErrors.allow(CRASH);
        // Reduce motion so that colors aren't checked in the middle of a theme transition.
        await open(page, { viewport, fragment, reducedMotion: 'reduce', lanes: !isPhone || name === 'sixty-operations' });
        await steps(page);
        await axe(page);
        await fits(page, isPhone ? 44 : 24);
        // Switching themes only affects colors, and switching to a projector only affects sizes.
        await page.emulateMedia({ colorScheme: 'dark' });
        await axe(page, ['color-contrast', 'link-in-text-block']);
        // The app doesn't update its layout after a crash.
        if (!isPhone && !fails) {
          await page.setViewportSize(VIEWPORTS.projector);
          await started(page);
          await axe(page, ['target-size', 'scrollable-region-focusable', 'button-name']);
          await fits(page, 24);
        }
      });
    }
  });
}
