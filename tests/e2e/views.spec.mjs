// Every view works with the switch, the keyboard, node menus, Why? and the comparison.

import { nodeIs } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { kill, press, siblings } from './runs.mjs';

const VIEWS = ['ring', 'sequence', 'quorum', 'versions', 'keys'];
const stage = (page) => page.getByTestId('stage');

for (const view of sample(VIEWS, 'versions')) {
  test(`the ${view} view takes faults, explains and compares`, async ({ page }) => {
    await open(page, { reducedMotion: 'reduce' });
    await siblings(page);
    for (const next of [...VIEWS.filter((other) => other !== view).reverse(), view]) {
      await (await reveal(page, `view-${next}`, (button) => button.press('Enter'))).focus();
      await page.keyboard.press('Enter');
      await expect(stage(page)).toHaveAttribute('data-view', next);
      await expect(page.getByTestId('view-description')).not.toBeEmpty();
    }
    await axe(page);
    await press(page, 'ask-why');
    await expect(page.locator('.cause-mark').first()).toBeVisible();
    await page.locator('.alternative').first().click();
    await expect(page.getByTestId('view-description')).toHaveCount(2);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await kill(page, 1);
    await nodeIs(page, 1, 'down');
    await expect(stage(page), 'the view never changes by itself').toHaveAttribute('data-view', view);
  });
}

test('cards glide from where they were', async ({ page }) => {
  await open(page);
  const card = page.locator('.nodes .node').nth(2);
  const middle = async () => {
    const { x, y, width, height } = await card.locator('.card, .disc').boundingBox();
    return [x + width / 2, y + height / 2];
  };
  const before = await middle();
  await page.evaluate(() => document.styleSheets[0].insertRule('.node { animation-play-state: paused !important; }'));
  await press(page, 'view-quorum');
  (await middle()).forEach((part, axis) => expect(Math.abs(part - before[axis])).toBeLessThan(2));
  await card.evaluate((element) => element.getAnimations().forEach((animation) => animation.finish()));
  expect(await middle()).not.toEqual(before);
});

test('the presenter view and phones have a switch', async ({ page }) => {
  await open(page, { fragment: 'example=quorum&present=1' });
  await press(page, 'view-menu');
  await press(page, 'view-versions');
  await expect(stage(page)).toHaveAttribute('data-view', 'versions');
  await open(page, { viewport: 'phone' });
  await press(page, 'view-menu');
  await press(page, 'view-ring');
  await expect(stage(page)).toHaveAttribute('data-view', 'ring');
});

for (const [viewport, fragment] of sample([['phone', ''], ['sideways', ''], ['projector', ''], ['hall', '&present=1'], ['desk', '&present=1']], 'sideways', 'projector')) {
  test(`the switch has room for nine views: ${viewport}`, async ({ browser }) => {
    const page = await browser.newPage({ hasTouch: ['phone', 'sideways'].includes(viewport) });
    await open(page, { viewport, fragment: `example=regions&view=load${fragment}` });
    await press(page, 'view-menu');
    const views = page.locator(':is(.view-switch, .menu-views) > button[aria-pressed]:visible');
    await expect(views).toHaveCount(9);
    for (const button of await views.or(page.locator('header button:visible')).all()) {
      await expect(button).toBeInViewport({ ratio: 0.99 });
      expect(await button.evaluate((it) => it.scrollWidth - it.clientWidth)).toBeLessThanOrEqual(0);
    }
    await page.close();
  });
}
