// The page opens at every size, in both themes, and under a subpath.

import { subPathAddress } from './browser.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets, THEMES, VIEWPORTS } from './helpers.mjs';

for (const viewport of sample(Object.keys(VIEWPORTS), 'phone')) {
  for (const theme of sample(THEMES, 'dark')) {
    test(`opens on a ${viewport} in ${theme}`, async ({ page }) => {
      await open(page, { theme, viewport });
      await expect(page).toHaveTitle('Quorumscope');
      await axe(page);
      await targets(page);
    });
  }
}

test('opens from a folder of a host, and tells the benchmark when it can be used', async ({ page }) => {
  await open(page, { address: subPathAddress() });
  await page.waitForFunction(() => performance.getEntriesByName('quorumscope-ready').length > 0);
});
