// Numbers instead of carts: x = 1, x = 2.

import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';

async function ask(page, id) {
  await page.getByTestId(id).click();
  await page.keyboard.press('End');
}

/** Asserts Bob's next number. The presenter's bar has it on Put, and the workbench's in a field. */
function offers(page, number) {
  const field = page.getByTestId('controls-1').getByPlaceholder(number, { exact: true });
  return expect(field.or(page.getByTestId('put-1').filter({ hasText: number }))).toBeVisible();
}

/** Lists the texts and labels about carts, apart from the ways to choose them. */
const aboutCarts = (page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('body *')]
      .filter((it) => it.checkVisibility() && !it.closest('.value-choice'))
      .flatMap((it) => [
        ...['aria-label', 'aria-description', 'title', 'placeholder'].map((name) => it.getAttribute(name)),
        ...[...it.childNodes].map((child) => child.nodeValue),
      ])
      .filter((text) => /cart|item|milk/i.test(text)),
  );

for (const [name, option] of [['workbench', ''], ['presenter view', '&present=1']]) {
  test(`the ${name} counts up, and resolves siblings by keyboard`, async ({ page }) => {
    await open(page, { fragment: `values=numbers${option}` });
    expect(await aboutCarts(page)).toEqual([]);
    for (const id of ['put-0', 'put-1', 'get-0']) await ask(page, id);
    await offers(page, '3');
    await page.getByTestId('pick-0').press('Enter');
    await expect(page.getByTestId('keep-0')).toHaveCount(2);
    expect(await aboutCarts(page)).toEqual([]);
    await axe(page);
    for (const key of ['Tab', 'Tab', 'Tab', '7', 'Enter']) await page.keyboard.press(key);
    await expect(page.getByTestId('pick-0')).toHaveCount(0);
    await offers(page, '8');
    await expect(page.locator('body')).not.toBeFocused();
  });
}

for (const view of ['keys', 'repair']) {
  test(`the card of the ${view} view speaks of no carts`, async ({ page }) => {
    await open(page, { fragment: `values=numbers&view=${view}` });
    await expect(page.getByTestId(`${view}-card`)).toBeVisible();
    expect(await aboutCarts(page)).toEqual([]);
  });
}
