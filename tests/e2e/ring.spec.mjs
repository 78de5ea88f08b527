// The ring's buttons and motion. What its marks say is tested natively, in src/app/tests/pieces.rs.

import { nodeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, holdAnimations, open } from './helpers.mjs';
import { finish, press } from './runs.mjs';

const answers = (page) => page.locator('.ring-hub [data-piece=answer]');

test('one press kills a node, the quorum fills without it, and another press restarts it', async ({ page }) => {
  await open(page, { calm: true });
  await page.getByRole('button', { name: 'Kill C', exact: true }).click();
  await nodeIs(page, 2, 'down');
  await press(page, 'put-0');
  await expect(page.locator('.ring-hub [data-piece=slot]')).toHaveCount(2);
  await finish(page);
  await expect(answers(page)).toHaveText(['B', 'D']);
  await expect(page.getByTestId('view-description')).toContainText('B and D');
  await axe(page);
  await page.getByRole('button', { name: 'Restart C', exact: true }).press('Enter');
  await nodeIs(page, 2, 'up');
  await expect(page.getByTestId('power-2')).toBeFocused();
  await expect(answers(page)).toHaveCount(0);
});

for (const [reducedMotion, start] of [['no-preference', '.coordinator-ring'], ['reduce', '.hub']]) {
  test(`with ${reducedMotion} for motion, a counted answer first appears within ${start}`, async ({ page }) => {
    await open(page, { calm: true, reducedMotion });
    await press(page, 'put-0');
    await holdAnimations(page);
    await finish(page);
    const answer = await answers(page).last().boundingBox();
    const around = await page.locator(start).boundingBox();
    for (const [edge, length] of [['x', 'width'], ['y', 'height']]) {
      expect(answer[edge]).toBeGreaterThan(around[edge]);
      expect(answer[edge] + answer[length]).toBeLessThan(around[edge] + around[length]);
    }
  });
}

test('the keyboard kills a node in the Quorum view, whose slots fill like the hub', async ({ page }) => {
  await open(page, { calm: true });
  await press(page, 'view-quorum');
  await page.getByRole('button', { name: 'Kill C', exact: true }).press('Enter');
  await page.getByTestId('put-0').press('Enter');
  await finish(page);
  await expect(answers(page)).toHaveText(['B', 'D']);
  await axe(page);
  await press(page, 'view-versions');
  await axe(page);
});

test('in another view a disc starts from its old place, and the shapes wait for it', async ({ page }) => {
  await open(page, { calm: true, reducedMotion: 'no-preference' });
  const disc = page.locator('.node .disc').nth(1);
  const middle = ({ x, y, width, height }) => [x + width / 2, y + height / 2];
  const [x, y] = middle(await disc.boundingBox());
  await holdAnimations(page);
  await press(page, 'view-quorum');
  await expect(page.locator('.stage-picture > g:has(.tint)')).toHaveCSS('opacity', '0');
  expect(middle(await disc.boundingBox())).toEqual([expect.closeTo(x, 0), expect.closeTo(y, 0)]);
});
