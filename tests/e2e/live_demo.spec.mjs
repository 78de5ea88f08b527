// The live demo: dragging the key, the offers of a strict quorum, and random kills.

import { captionText } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { finish, kill, press } from './runs.mjs';

const handle = (page) => page.getByTestId('key-handle');

async function middle(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Returns the point halfway between the nodes D and E, which are at 180 and 240. */
async function at210(page) {
  const [d, e] = [await middle(page.getByTestId('node-3')), await middle(page.getByTestId('node-4'))];
  return { x: (d.x + e.x) / 2, y: (d.y + e.y) / 2 };
}

async function isNear(page, number) {
  await expect.poll(async () => Math.abs(Number(await handle(page).getAttribute('aria-valuenow')) - number)).toBeLessThan(3);
}

async function holdAt210(page) {
  const [from, to] = [await middle(handle(page)), await at210(page)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 6 });
  await isNear(page, 210);
  await expect(page.getByTestId('view-description')).toContainText('E, F, A');
}

test('a mouse places the key, Undo takes it back, and after a step it springs back', async ({ page }) => {
  await open(page, { calm: true });
  await holdAt210(page);
  await page.mouse.up();
  await expect(page.getByTestId('coordinator-0')).toHaveValue('4');
  await isNear(page, 210);
  await press(page, 'undo');
  await isNear(page, 25);
  await press(page, 'put-0');
  await holdAt210(page);
  await page.mouse.up();
  await isNear(page, 25);
  await expect(page.getByTestId('step-words')).toHaveCount(1);
});

test('a finger places the key', async ({ page, context }) => {
  await open(page, { calm: true, viewport: 'phone' });
  const session = await context.newCDPSession(page);
  const [from, to] = [await middle(handle(page)), await at210(page)];
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
  for (const part of [0.2, 0.6, 1]) {
    const touchPoints = [{ x: from.x + part * (to.x - from.x), y: from.y + part * (to.y - from.y) }];
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect(page.getByTestId('undo')).toBeVisible();
  await isNear(page, 210);
  await expect(page.getByTestId('heal-all')).toHaveCount(0);
});

test('the arrow keys move the key, and it keeps the focus', async ({ page }) => {
  await open(page, { calm: true });
  await handle(page).focus();
  for (let presses = 0; presses < 8; presses += 1) await page.keyboard.press('ArrowRight');
  await expect(handle(page)).toHaveAttribute('aria-valuenow', '65');
  await expect(handle(page)).toBeFocused();
  await expect(page.getByTestId('view-description')).toContainText('C, D, E');
  await axe(page);
});

test("a drag from the key's name doesn't cut the network", async ({ page }) => {
  await open(page, { calm: true });
  const [from, to] = [await middle(page.locator('.spot[data-leads-to="key"]')), await at210(page)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 6 });
  await page.mouse.up();
  await expect(page.getByTestId('split')).toBeVisible();
});

for (const viewport of ['projector', 'phone']) {
  test(`a put that a stand-in saved can be tried strict: ${viewport}`, async ({ page }) => {
    await open(page, { calm: true, viewport, fragment: 'w=3' });
    await kill(page, 3);
    await press(page, 'put-0');
    await finish(page);
    await expect(captionText(page)).toContainText('sloppy');
    await expect(page.getByTestId('arithmetic')).toBeInViewport({ ratio: 0.99 });
    await axe(page);
    await page.getByTestId('try-strict').click();
    await expect(page.getByTestId('arithmetic')).toHaveAttribute('data-verdict', 'overlap');
    await expect(page.getByTestId('caption')).toHaveClass(/is-warning|is-bad/);
  });

  test(`three presses lead to visits that fail: ${viewport}`, async ({ page }) => {
    await open(page, { plays: true, viewport });
    const bar = await page.getByTestId('bar').boundingBox();
    await press(page, 'shop-switch');
    await page.getByTestId('random-kills').click();
    await page.getByTestId('strict-from-now').click();
    await expect(captionText(page)).toContainText('fail');
    expect(await page.getByTestId('bar').evaluate((it) => it.scrollWidth)).toBeLessThanOrEqual(bar.width);
  });
}
