// Undo, redo and the branches of a run: by pointer, by keyboard alone, and by touch.

import { nodeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, kill, press, primaries } from './runs.mjs';
import { isLabeled, notifies, says } from './sentences.mjs';

const undoes = (page) => page.getByTestId('undo');
const branchNames = (page) => page.locator('.branch-name');

/** Runs a put, then kills one of its replicas. */
async function killOne(page) {
  await press(page, 'put-0');
  await finish(page);
  const [, second] = await primaries(page);
  await kill(page, second);
  await page.keyboard.press('Escape');
  await finish(page);
  return { second, name: 'ABCDEF'[second] };
}

test('a kill is undone by its button, done again, and both courses are kept', async ({ page }) => {
  await open(page);
  await expect(page.getByTestId('undo')).toBeDisabled();
  await isLabeled(page.getByTestId('undo'), 'branches: nothing to undo');
  const { second, name } = await killOne(page);
  await isLabeled(undoes(page), 'branches: undo a kill', name);
  await page.getByTestId('undo').click();
  await nodeIs(page, second, 'up');
  await notifies(page, 'information', 'a kill is undone', name);
  await isLabeled(undoes(page), 'branches: undo a put', 'Alice');
  await expect(page.getByTestId('past-note')).toBeHidden();
  await isLabeled(page.getByTestId('redo'), 'branches: redo a kill', name);
  await page.getByTestId('redo').click();
  await nodeIs(page, second, 'down');
  await expect(page.getByTestId('redo')).toBeDisabled();
  await isLabeled(page.getByTestId('redo'), 'branches: nothing to redo');
  // Acting after an undo starts a new branch.
  await page.getByTestId('undo').click();
  await press(page, 'put-1');
  await finish(page);
  await nodeIs(page, second, 'up');
  await page.getByTestId('branches').click();
  await expect(branchNames(page)).toHaveCount(2);
  await says(branchNames(page), 'branches: names after an undo', name);
  await page.getByTestId('branch-0').click();
  await expect(page.getByTestId('branches-menu')).toBeHidden();
  await nodeIs(page, second, 'down');
  await notifies(page, 'information', 'back in the first branch', await branchNames(page).first().textContent());
});

test('undo, redo and the list of branches need no pointer', async ({ page }) => {
  await open(page);
  await page.keyboard.press('u');
  await finish(page);
  const [, second] = await primaries(page);
  await page.keyboard.press(String(second + 1));
  await page.keyboard.press('x');
  await finish(page);
  await page.keyboard.press('Control+z');
  await nodeIs(page, second, 'up');
  await page.keyboard.press('Control+z');
  await expect(page.getByTestId('undo')).toBeDisabled();
  await expect(page.getByTestId('now')).toHaveText('0.000 s');
  await page.keyboard.press('Control+Shift+z');
  await page.keyboard.press('Control+y');
  await nodeIs(page, second, 'down');
  await page.keyboard.press('Control+z');
  await page.keyboard.press('g');
  await finish(page);
  await page.getByTestId('branches').focus();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('branches-menu')).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(page.getByTestId('branch-0')).toBeFocused();
  await page.keyboard.press('Enter');
  await nodeIs(page, second, 'down');
});

test('a branch gets a name, and is deleted after one question', async ({ page }) => {
  await open(page);
  await killOne(page);
  await page.keyboard.press('Control+z');
  await press(page, 'put-1');
  await finish(page);
  await page.getByTestId('branches').click();
  const name = page.getByTestId('branch-name');
  await name.fill('All are up');
  await name.press('Enter');
  await expect(branchNames(page)).toHaveText([/./, 'All are up']);
  await axe(page);
  await page.getByTestId('doom-branch-1').click();
  await says(page.locator('.branch-question'), 'branches: confirm deleting', 'All are up');
  await axe(page);
  await page.getByTestId('keep-branch-1').click();
  await expect(branchNames(page)).toHaveCount(2);
  await page.getByTestId('doom-branch-1').click();
  await page.getByTestId('delete-branch-1').click();
  await expect(page.getByTestId('branches')).toBeHidden();
  await notifies(page, 'information', 'a branch is deleted', 'All are up');
});

test('on a phone undo and the branches are in reach of a thumb', async ({ browser }) => {
  const context = await browser.newContext({ hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await open(page, { viewport: 'phone' });
  await page.getByTestId('put-0').tap();
  await finish(page);
  await page.getByTestId('get-0').tap();
  await finish(page);
  await page.getByTestId('undo').tap();
  await isLabeled(undoes(page), 'branches: undo a put', 'Alice');
  await page.getByTestId('turn-to-1').tap();
  await page.getByTestId('put-1').tap();
  await finish(page);
  await (await reveal(page, 'branches', (button) => button.tap())).tap();
  await expect(branchNames(page)).toHaveCount(2);
  await targets(page, 44);
  await axe(page);
  await page.getByTestId('branch-0').tap();
  await isLabeled(undoes(page), 'branches: undo a get', 'Alice');
  await context.close();
});

test('a link holds the branch that is shown', async ({ page }) => {
  await open(page);
  const { second } = await killOne(page);
  await page.keyboard.press('Control+z');
  await press(page, 'put-1');
  await finish(page);
  await page.getByTestId('branches').click();
  await says(page.getByTestId('branches-menu').locator('.menu-note'), 'branches: what a link keeps');
  await page.keyboard.press('Escape');
  await page.reload();
  await nodeIs(page, second, 'up');
  await expect(page.getByTestId('branches')).toBeHidden();
});
