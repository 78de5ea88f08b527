// Regression tests for usability problems that no other spec covers.

import { logLines, quorumIs, routes } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, started } from './helpers.mjs';
import { finish, press, primaries, siblings } from './runs.mjs';
import { hold, says } from './sentences.mjs';
import { reveal } from './places.mjs';

const standing = (page) => page.locator('.standing-group');

/** Asserts that the drawn line has nodes on both sides. */
async function previewsCut(page) {
  for (const side of [1, 2]) await expect(page.locator(`.cut-side.pattern-${side}`)).not.toHaveCount(0);
}

test('a reload brings back the moment and what was typed', async ({ page }) => {
  await open(page);
  await press(page, 'put-0');
  await finish(page);
  for (let count = 0; count < 3; count += 1) await page.keyboard.press('ArrowLeft');
  const item = page.getByTestId('add-item-1');
  await item.fill('jam');
  await item.press('Enter');
  await (await reveal(page, 'key-1')).fill('cart:7');
  const now = await page.getByTestId('now').textContent();
  expect(now).not.toBe('0.000 s');
  await page.reload();
  await started(page);
  await expect(page.getByTestId('now')).toHaveText(now);
  await expect((await reveal(page, 'client-1')).locator('.chip-text')).toHaveText(['bread', 'jam']);
  await expect(page.getByTestId('key-1')).toHaveValue('cart:7');
});

test('arrow keys move in menus, and Escape leaves them', async ({ page }) => {
  await open(page);
  await page.getByTestId('node-1').focus();
  await page.keyboard.press('Enter');
  const menu = page.getByTestId('node-menu');
  await expect(menu.getByTestId('kill-1')).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(menu.getByTestId('pause-1')).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect(menu.getByRole('button').last()).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(menu.getByTestId('kill-1')).toBeFocused();
  await expect(page.getByTestId('now')).toHaveText('0.000 s');
  await page.keyboard.press('Escape');
  await expect(menu).toHaveCount(0);
});

test('the help explains the words of the cards, and names what only files can say', async ({ page }) => {
  await open(page);
  await page.keyboard.press('?');
  await says(page.getByTestId('help-words').locator('dt'), 'help: terms');
  await expect(page.getByTestId('only-in-files')).toContainText('expect');
  await axe(page);
});

test('a line across the ring parts the cluster; Escape ends it', async ({ page }) => {
  await open(page, { viewport: 'projector' });
  const stage = await page.getByTestId('stage').boundingBox();
  const draw = async () => {
    await page.mouse.move(stage.x + stage.width * 0.62, stage.y + 4);
    await page.mouse.down();
    await page.mouse.move(stage.x + stage.width * 0.45, stage.y + stage.height - 8, { steps: 6 });
    await previewsCut(page);
  };
  await draw();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('cut-drawing')).toHaveCount(0);
  await page.mouse.up();
  await expect(page.locator('.group-area')).toHaveCount(0);
  await draw();
  const said = await page.getByTestId('cut-drawing').textContent();
  await page.mouse.up();
  await press(page, 'action-partition');
  await expect(standing(page)).toHaveCount(2);
  const groups = await standing(page).locator('.standing-words > span:not(.standing-reach)').allTextContents();
  for (const members of groups) expect(said).toContain(members);
  hold('stage: drawing a cut', said.replace(groups[0], 'GROUP 1').replace(groups[1], 'GROUP 2'));
});

test('a request is dragged onto the node that is to be asked, or sent from its menu', async ({ page }) => {
  await open(page, { panel: 'request' });
  await page.getByTestId('put-0').dragTo(page.getByTestId('node-3'));
  expect(await routes(page)).toEqual(['Alice > D:under-way']);
  await reveal(page, 'account');
  await says(logLines(page), 'log: a put is sent', 'Alice', 'D', 'cart:42');
  const asks = await logLines(page).textContent();
  await finish(page);
  await expect(logLines(page).filter({ hasText: asks })).toHaveCount(1);
  await expect(await reveal(page, 'step')).toHaveCount(1);
  await reveal(page, 'request');
  // The choice of node applied to that request only.
  await expect(page.getByTestId('coordinator-0')).toHaveValue('1');
  await page.getByTestId('node-4').click();
  await page.getByTestId('node-menu').getByTestId('get-1-through-4').click();
  await page.keyboard.press('Escape');
  expect(await routes(page)).toEqual(['Bob > E:under-way']);
  await reveal(page, 'account');
  await says(logLines(page).last(), 'log: a get is sent', 'Bob', 'E', 'cart:42');
});

test('R, W and what is asked of primaries are set in words, and shown in them', async ({ page }) => {
  await open(page);
  await (await reveal(page, 'counts')).locator('summary').click();
  await page.getByTestId('count-R').selectOption({ label: 'quorum' });
  await page.getByTestId('count-W').selectOption({ label: 'all' });
  await page.getByTestId('count-PW').selectOption({ label: '2' });
  await quorumIs(page, 3, 2, 3);
  await expect(page.getByTestId('stepper-R')).toContainText('quorum');
  await (await reveal(page, 'stepper-N')).getByRole('button').last().click();
  await expect(page.getByTestId('stepper-W')).toContainText('all');
  await expect(page.getByTestId('stepper-W').locator('output')).toHaveText('4');
  await page.reload();
  await quorumIs(page, 4, 3, 4);
  await expect(page.getByTestId('stepper-R')).toContainText('quorum');
  await reveal(page, 'counts');
  // These fields appear without a click, because plain numbers can't express their values.
  await expect(page.getByTestId('count-PW')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true });

  test('siblings are visible without scrolling, and the bar offers Merge', async ({ page }) => {
    await open(page, { viewport: 'phone', calm: true });
    await siblings(page);
    const replica = page.locator('.node.is-keeper').first();
    for (const item of ['milk', 'bread']) await expect(replica.getByText(item)).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('merge-0')).toBeInViewport({ ratio: 0.9 });
  });

  test('a finger draws a partition', async ({ page }) => {
    await open(page, { viewport: 'phone' });
    const stage = await page.getByTestId('stage').boundingBox();
    const touch = await page.context().newCDPSession(page);
    const point = (x, y) => [{ x: Math.round(stage.x + stage.width * x), y: Math.round(stage.y + stage.height * y) }];
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: point(0.6, 0.04) });
    for (const y of [0.3, 0.6, 0.94]) {
      await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: point(0.62, y) });
    }
    await previewsCut(page);
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(page.locator('.group-area').first()).toBeAttached();
  });
});

test('a node that is down shows its name and what it keeps', async ({ page }) => {
  await open(page, { viewport: 'projector' });
  await press(page, 'put-0');
  await finish(page);
  const [first] = await primaries(page);
  await page.keyboard.press(String(first + 1));
  await page.keyboard.press('x');
  const node = page.locator('.node').nth(first);
  await expect(node).toHaveClass(/state-down/);
  await expect(node.locator('.name')).toBeVisible();
  await expect(node.locator('.value')).toHaveText('milk');
  await says(node.locator('.status'), 'stage: the status of a dead node');
});
