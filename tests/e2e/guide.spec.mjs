// The guide as a web page, and the ways to it and back.

import { pathToFileURL } from 'node:url';
import { pageAddress, SCREENS, singleFile } from './browser.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';

async function follow(link) {
  const [tab] = await Promise.all([link.page().context().waitForEvent('page'), link.click()]);
  await tab.waitForLoadState();
  return tab;
}

test('the guide fits a phone, follows the theme and prints in light colors', async ({ page }) => {
  await page.setViewportSize(SCREENS.phone);
  await page.goto(`${pageAddress()}guide.html`);
  const overflowing = (all) => all.filter((one) => one.scrollWidth > one.clientWidth).length;
  expect(await page.locator('html, .table').evaluateAll(overflowing)).toBe(0);
  await axe(page);
  const label = page.locator('figure text').first();
  const light = await label.evaluate((text) => getComputedStyle(text).fill);

  await page.evaluate(() => localStorage.setItem('quorumscope.theme', 'dark'));
  await page.setViewportSize(SCREENS.desk);
  await page.reload();
  await expect(label).not.toHaveCSS('fill', light);
  await axe(page);

  await page.emulateMedia({ media: 'print' });
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(label).toHaveCSS('fill', light);
  await expect(page.getByRole('navigation')).toHaveCount(0);
});

for (const [place, address] of Object.entries({ 'a host': pageAddress, 'the single file': () => pathToFileURL(singleFile()).href })) {
  test(`a tag opens its definition, and a figure its run, from ${place}`, async ({ page }) => {
    await open(page, { address: address(), viewport: 'phone', fragment: 'lessons' });
    for (const offer of ['to-guide', 'to-revision']) await expect(page.getByTestId(offer)).toBeInViewport({ ratio: 1 });
    const tags = page.locator('.path-term');
    const fragments = await tags.evaluateAll((all) => all.map((tag) => tag.hash));
    const guide = await follow(tags.getByText('sloppy quorum'));
    await expect(guide.locator('#term-sloppy-quorum:target')).toBeInViewport();
    await expect(guide.locator('body')).toHaveCSS('font-family', /Inter/);
    expect(await guide.evaluate((all) => all.filter((id) => !document.querySelector(id)), fragments)).toEqual([]);

    await guide.locator('.contents a').first().click();
    await expect(guide.locator('h2').first()).toBeInViewport();
    await guide.locator('a[href$="systems.html"], a[href$="=systems"]').first().click();
    await expect(guide.locator('body.systems')).toBeVisible();
    await guide.goBack();
    await guide.locator('figure .onward a').first().click();
    await expect(guide.getByTestId('stage')).toBeVisible();
  });
}

test('the header and Help lead to the guide', async ({ page }) => {
  await open(page, { calm: true });
  const leadsThere = async (name) => expect((await follow(page.getByTestId(name))).locator('body.guide')).toBeVisible();
  await leadsThere('tab-guide');
  await page.getByTestId('more').click();
  await page.getByTestId('help').press('Shift+Tab');
  await expect(page.getByTestId('menu-guide')).toBeFocused();
  await leadsThere('menu-guide');
  await page.getByTestId('help').click();
  await leadsThere('help-guide');
});
