// A busy browser handles the next key before a timer that is due. A stopped clock forces that order.

import { expect, test } from './fixtures.mjs';
import { open, ownClock } from './helpers.mjs';
import { reveal } from './places.mjs';
import { caseFragment } from './why_cases.mjs';

const STALE_READ = caseFragment('stale-reads', 'a lost copy');

/** Pressing `buttons` in order moves the focus to `target`. */
const OPENINGS = [
  { buttons: ['open-rules'], target: '#setup-title' },
  { buttons: ['open-network'], target: '#action-search' },
  { buttons: ['open-client-0'], target: '#client-0' },
  { buttons: ['open-rules', 'setup-names', 'open-own-ring'], target: '#own-ring-title' },
  { buttons: ['open-rules', 'setup-names', 'open-own-clocks'], target: '#own-clocks-title' },
  { buttons: ['open-risks'], target: '#risks-title' },
  { buttons: ['open-risks', 'compare-settings'], target: '#compare-title' },
  { buttons: ['view-menu', 'view-history', 'open-own-history'], target: '#own-history-title' },
  { buttons: ['ask-why'], target: '#why-title', fragment: STALE_READ },
  { buttons: ['node-1'], target: '[data-testid=kill-1]', viewport: 'phone' },
  { buttons: ['sheet-more'], target: '[data-testid=sheet-less]', key: 'Shift+Tab', viewport: 'phone' },
];

for (const { buttons, target, key = 'Tab', ...options } of OPENINGS) {
  test(`${buttons.at(-1)} moves the focus before the next key, and never takes it back`, async ({ page }) => {
    await ownClock(page);
    await open(page, { calm: true, ...options });
    for (const button of buttons) await page.getByTestId(button).press('Enter');
    await expect(page.locator(target)).toBeFocused();

    await page.keyboard.press(key);
    const next = await page.locator(':focus').elementHandle();
    await page.clock.runFor(100);
    await expect(page.locator(target)).not.toBeFocused();
    expect(await next.evaluate((element) => element === document.activeElement)).toBe(true);
  });
}

test("a key's type keeps the focus while it changes the rest of the card", async ({ page }) => {
  await open(page, { fragment: 'preset=riak' });
  const choice = await reveal(page, 'key-type-0');
  await choice.focus();
  for (const type of ['set', 'counter', 'plain']) {
    await choice.selectOption(type);
    await expect(choice).toHaveValue(type);
    await expect(choice).toBeFocused();
  }
});
