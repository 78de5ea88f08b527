// The ring's buttons and motion. What its marks say is tested natively, in src/app/tests/ring.rs.

import { expect, test } from '@playwright/test';
import { nodeIs } from './checks.mjs';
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
