// Everything works by keyboard, and shortcuts don't interfere with typing.

import { clientIs, hasLiveVersions, hintedCopies, nodeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, primaries } from './runs.mjs';

/** Presses Tab until the named control has focus. */
async function tabTo(page, name) {
  for (let count = 0; count < 160; count += 1) {
    await page.keyboard.press('Tab');
    if ((await page.evaluate(() => document.activeElement.dataset.testid)) === name) return;
  }
  throw new Error(`Tab never reaches ${name}`);
}

test('the whole run is made without a mouse', async ({ page }) => {
  test.slow();
  await open(page);
  const [first, second] = await primaries(page);
  // Alice talks to the first replica.
  await tabTo(page, 'open-client-0');
  await page.keyboard.press('Enter');
  await expect(page.locator('#client-0')).toBeFocused();
  await tabTo(page, 'coordinator-0');
  await page.keyboard.type(String.fromCharCode(65 + first));
  await expect(page.getByTestId('coordinator-0')).toHaveValue(String(first));
  await tabTo(page, 'put-0');
  await page.keyboard.press('Enter');
  await finish(page);
  await clientIs(page, 0, 'ok');
  // Kill the second replica from its menu, which returns focus to the node.
  await tabTo(page, `node-${second}`);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('node-menu').getByTestId(`kill-${second}`)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId(`restart-${second}`)).toBeFocused();
  await nodeIs(page, second, 'down');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId(`node-${second}`)).toBeFocused();
  await page.keyboard.press('u');
  await finish(page);
  await tabTo(page, 'unfold-replicas');
  await page.keyboard.press('Enter');
  await expect(hintedCopies(page)).toHaveCount(1);
  // Restart it by pressing its number, then X.
  await page.keyboard.press(String(second + 1));
  await page.keyboard.press('x');
  await finish(page);
  await reveal(page, 'replicas');
  await expect(hintedCopies(page)).toHaveCount(0);
  // A conflict, a read, and a merge.
  await page.keyboard.press('Shift+U');
  await finish(page);
  await page.keyboard.press('g');
  await finish(page);
  await tabTo(page, 'merge-0');
  await page.keyboard.press('Space');
  await finish(page);
  await hasLiveVersions(page, 1);
  // The scrubber is a slider, and its keys move through the run.
  await tabTo(page, 'scrubber');
  await page.keyboard.press('Home');
  await expect(page.getByTestId('now')).toHaveText('0.000 s');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('scrubber')).not.toHaveAttribute('aria-valuenow', '0');
  await page.keyboard.press('End');
  await expect(page.getByTestId('past-note')).toBeHidden();
});

test('every control that is seen is reached with Tab, in an order, and shows its focus', async ({ page }) => {
  await open(page);
  const wanted = await page.evaluate(() => {
    // Tab reaches only the checked radio button of a group.
    const field = 'input:not([tabindex="-1"], [type=radio]:not(:checked))';
    const operable = `button:not(:disabled), ${field}, select, [tabindex="0"]`;
    const shown = (element) =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest('dialog');
    return [...document.querySelectorAll(operable)].filter(shown).length;
  });
  const seen = new Set();
  for (let count = 0; count < wanted + 5; count += 1) {
    await page.keyboard.press('Tab');
    const found = await page.evaluate(() => {
      const element = document.activeElement;
      if (!element || element === document.body) return null;
      const style = getComputedStyle(element);
      const index = [...document.querySelectorAll('*')].indexOf(element);
      return { index, name: element.outerHTML.slice(0, 80), outlined: style.outlineStyle !== 'none' };
    });
    if (!found) continue;
    expect(found.outlined, `the focus is seen on ${found.name}`).toBe(true);
    seen.add(found.index);
  }
  expect(seen.size).toBeGreaterThanOrEqual(wanted);
});

test('letter shortcuts are off in text fields', async ({ page }) => {
  await open(page);
  const key = await reveal(page, 'key-0');
  await key.click();
  await key.fill('');
  await page.keyboard.type('u g?x1 .k');
  await expect(key).toHaveValue('u g?x1 .k');
  const item = page.getByTestId('add-item-0');
  await item.click();
  await page.keyboard.type('ugu -+');
  await expect(item).toHaveValue('ugu -+');
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('help-dialog')).toBeHidden();
  await expect(page.getByTestId('now')).toHaveText('0.000 s');
  await expect(page.getByTestId('undo')).toBeDisabled();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('client-0').locator('.chip-text')).toHaveText(['milk', 'ugu -+']);
});

test('single keys can be switched off, and the switch is remembered', async ({ page }) => {
  await open(page);
  await page.keyboard.press('?');
  await expect(page.getByTestId('help-dialog')).toBeVisible();
  await page.getByTestId('single-keys').click();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('help-dialog')).toBeHidden();
  await page.keyboard.press('u');
  await expect(page.getByTestId('step')).toHaveCount(0);
  await reload(page);
  await page.keyboard.press('u');
  await page.keyboard.press('?');
  await expect(page.getByTestId('help-dialog')).toBeHidden();
  await expect(page.getByTestId('step')).toHaveCount(0);
});

test('each single key can be switched off by itself, in the list that names it', async ({ page }) => {
  await open(page);
  const key = (name) => page.getByTestId('shortcuts').getByRole('button').filter({ has: page.getByText(name, { exact: true }) });
  await page.keyboard.press('?');
  await key('U').click();
  await expect(key('U')).toHaveAttribute('aria-pressed', 'false');
  await page.keyboard.press('Escape');
  await reload(page);
  await page.keyboard.press('u');
  await page.keyboard.press('3');
  await expect(page.getByTestId('node-inspector').locator('.card-head .pip')).toHaveText('C');
  await reveal(page, 'steps');
  await expect(page.getByTestId('step')).toHaveCount(0);
  await page.keyboard.press('?');
  await key('U').click();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('help-dialog')).toBeHidden();
  await page.keyboard.press('u');
  await expect(page.getByTestId('step')).not.toHaveCount(0);
});

test('the comma and the full stop step only where that was chosen', async ({ page }) => {
  await open(page);
  await page.keyboard.press('u');
  await page.keyboard.press('ArrowRight');
  const now = await page.getByTestId('now').innerText();
  await page.keyboard.press(',');
  await expect(page.getByTestId('now')).toHaveText(now);
  await page.keyboard.press('?');
  await page.getByTestId('dots-step').check();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('help-dialog')).toBeHidden();
  await page.keyboard.press('.');
  await expect(page.getByTestId('now')).not.toHaveText(now);
  await page.keyboard.press(',');
  await expect(page.getByTestId('now')).toHaveText(now);
  // The other shortcut still blanks the screen.
  await page.keyboard.press('b');
  await expect(page.getByTestId('blank')).toBeVisible();
});

test('the help names every key that acts, and each of them acts', async ({ page }) => {
  await open(page);
  await page.keyboard.press('?');
  const rows = await page.getByTestId('shortcuts').locator('.shortcut-row').count();
  expect(rows).toBeGreaterThan(15);
  await page.keyboard.press('Escape');
  // The dialog closes asynchronously and captures keys until then.
  await expect(page.getByTestId('help-dialog')).toBeHidden();
  await page.keyboard.press('+');
  await expect(page.getByTestId('speed')).toHaveValue('4');
  await page.keyboard.press('-');
  await expect(page.getByTestId('speed')).toHaveValue('3');
  await page.keyboard.press('3');
  await expect(page.getByTestId('node-inspector').locator('.card-head .pip')).toHaveText('C');
  await page.keyboard.press('p');
  await nodeIs(page, 2, 'paused');
  await page.keyboard.press('p');
  await nodeIs(page, 2, 'up');
  await page.keyboard.press('c');
  await expect(page.locator('.group-area')).not.toHaveCount(0);
  await page.keyboard.press('h');
  await expect(page.locator('.group-area')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('node-inspector')).toHaveCount(0);
  // The usual undo shortcut steps back.
  const steps = () => page.getByTestId('step').count();
  const before = await steps();
  await page.keyboard.press('Control+z');
  await expect.poll(steps).toBeLessThan(before);
  // Keys act again as soon as the help has closed.
  await page.keyboard.press('?');
  await expect(page.getByTestId('help-dialog')).toBeVisible();
  // Focus stays in the closed dialog until the next frame, so close it and press the key in one task.
  await page.evaluate(() => {
    document.querySelector('[data-testid="help-dialog"]').close();
    const key = new KeyboardEvent('keydown', { key: '+', bubbles: true, cancelable: true });
    document.activeElement.dispatchEvent(key);
  });
  await expect(page.getByTestId('speed')).toHaveValue('4');
});
