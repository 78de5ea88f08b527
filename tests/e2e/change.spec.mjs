// Dropping or delaying a finished message: by mouse, by touch and by keyboard.

import { swipe } from './finger.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { finish, press } from './runs.mjs';

const caption = (page) => page.getByTestId('caption');
const menu = (page) => page.getByTestId('change-menu');

/** Sets R = 1 in a new workbench. Alice puts twice, and Bob gets. */
async function freshRead(page, view, viewport = 'desk') {
  await open(page, { fragment: `workbench&view=${view}`, viewport, calm: true });
  await page.getByTestId('quorum-bar').getByTestId('stepper-R').getByRole('button').first().click();
  for (const request of ['put-0', 'put-0', 'get-1']) {
    await press(page, request);
    await finish(page);
  }
  await expect(caption(page)).not.toContainClass('is-warning');
}

/** Returns the point on the screen at this share of a path's length. */
const along = (path, share) =>
  path.evaluate((line, part) => {
    const { x, y } = line.getPointAtLength(part * line.getTotalLength()).matrixTransform(line.getScreenCTM());
    return { x, y };
  }, share);

/** Goes back by keyboard to the second put's copy for C, which is the node that Bob asks. */
async function chooseCopy(page) {
  const chooser = page.getByTestId('change-chooser');
  await expect(async () => {
    await chooser.press('ArrowUp');
    expect(await chooser.textContent()).toMatch(/Alice.*2.*\bB\b.*\bC\b/);
  }).toPass({ intervals: [0] });
}

async function headOfCopy(page) {
  await chooseCopy(page);
  const head = await along(page.locator('.change-picked'), 1);
  await page.getByTestId('change-chooser').blur();
  return head;
}

async function isStale(page) {
  await expect(caption(page)).toHaveAttribute('data-compares');
  await expect(caption(page)).toContainClass('is-warning');
  await expect(caption(page)).toContainText(/\bC\b.*Bob/);
}

test("one drag makes Bob's read stale, and one Undo goes back", async ({ page }) => {
  await freshRead(page, 'sequence');
  const before = await caption(page).textContent();
  const head = await headOfCopy(page);
  const window = await page.getByTestId('sequence-window').boundingBox();
  for (const isCanceled of [true, false]) {
    await expect(caption(page)).toHaveText(before);
    await page.mouse.move(head.x, head.y);
    await page.mouse.down();
    await page.mouse.move(window.x + window.width - 40, head.y, { steps: 4 });
    await expect(page.getByTestId('change-label')).toContainText('Bob');
    if (isCanceled) await page.keyboard.press('Escape');
    await page.mouse.up();
    await expect(menu(page)).toHaveCount(0);
  }
  await isStale(page);
  await page.getByTestId('undo').click();
  await expect(caption(page)).toHaveText(before);
});

test('the keyboard delays a message from one tab stop', async ({ page }) => {
  await freshRead(page, 'sequence');
  await chooseCopy(page);
  await page.keyboard.press('Enter');
  await expect(menu(page)).toBeFocused();
  await axe(page);
  await page.keyboard.press('Escape');
  await expect(menu(page)).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(menu(page)).toBeFocused();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await isStale(page);
  await expect(page.getByTestId('change-chooser')).toBeFocused();
  await axe(page);
});

test('the presenter view compares the results, and offers Undo', async ({ page }) => {
  await freshRead(page, 'sequence');
  await page.keyboard.press('v');
  await chooseCopy(page);
  await page.keyboard.press('Enter');
  await page.getByTestId('change-drop').click();
  await isStale(page);
  await page.getByTestId('undo').click();
  await expect(caption(page)).not.toContainClass('is-warning');
});

test('a finished arrow on the ring opens the same menu', async ({ page }) => {
  await freshRead(page, 'ring');
  await page.getByTestId('change-chooser').press('ArrowUp');
  const { x, y } = await along(page.locator('.change-picked'), 0.3);
  await page.mouse.click(x, y);
  await page.getByTestId('change-drop').click();
  await expect(caption(page)).toHaveAttribute('data-compares');
});

test('a lesson offers no changes', async ({ page }) => {
  await open(page, { fragment: 'lesson=quorum' });
  await expect(page.getByTestId('stage')).toBeVisible();
  await expect(page.getByTestId(/^change-/)).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true });

  test('a tap opens the menu, and a finger drags a head', async ({ page }) => {
    await freshRead(page, 'sequence', 'phone');
    const tapped = await headOfCopy(page);
    await page.touchscreen.tap(tapped.x, tapped.y);
    await expect(menu(page)).toBeInViewport({ ratio: 1 });
    await page.getByTestId('change-place').last().tap();
    await isStale(page);
    await page.getByTestId('undo').tap();
    await expect(caption(page)).not.toHaveAttribute('data-compares');
    const head = await headOfCopy(page);
    await swipe(page, head, { x: page.viewportSize().width - 10, y: head.y });
    await expect(caption(page)).toHaveAttribute('data-compares');
  });
});
