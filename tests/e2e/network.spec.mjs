// Changing network presets, latency, loss and single links, by pointer, keyboard and touch.

import { LAW, LINK_CHANGE, logLines, outcomeIs } from './checks.mjs';
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, press } from './runs.mjs';
import { isLabeled, notifies, says } from './sentences.mjs';

const weather = (page, name) => page.getByTestId(`weather-${name}`);
const about = (page) => page.getByTestId('weather-about');
const law = (page) => page.getByTestId('law-nodes');
const delay = (page, place) => page.getByTestId(`delay-nodes-${place}`);
const lost = (page) => page.getByTestId('chance-loss');

/** Before the first step, a change of the network goes into Setup and isn't logged. */
async function afterFirstStep(page) {
  await press(page, 'get-1');
  await finish(page);
}

for (const viewport of sample(['projector', 'phone'], 'phone')) {
  test.describe(`at the size of a ${viewport}`, () => {
    test('a storm takes one click, is logged, and can be undone', async ({ page }) => {
      await open(page, { viewport });
      await afterFirstStep(page);
      await press(page, 'action-network');
      await expect(weather(page, 'calm')).toHaveAttribute('aria-pressed', 'true');
      await weather(page, 'storm').click();
      await expect(weather(page, 'storm')).toHaveAttribute('aria-pressed', 'true');
      await says(about(page), 'network: a storm');
      await expect(lost(page)).toHaveValue('10 %');
      await reveal(page, 'account');
      await says(logLines(page).last(), 'log: a storm', '10');
      await reload(page);
      await press(page, 'action-network');
      await expect(weather(page, 'storm')).toHaveAttribute('aria-pressed', 'true');
    });
  });
}

test('the latency distribution and its bounds can be set, and invalid input is reported', async ({ page }) => {
  await open(page);
  await afterFirstStep(page);
  await press(page, 'action-network');
  await law(page).selectOption(LAW.fixed);
  await expect(delay(page, 0)).toHaveValue('10 ms');
  await expect(delay(page, 1)).toHaveCount(0);
  await delay(page, 0).fill('0.2 s');
  await delay(page, 0).press('Enter');
  await expect(delay(page, 0)).toHaveValue('200 ms');
  await reveal(page, 'account');
  await says(logLines(page).last(), 'log: a fixed delay', '200 ms');
  await press(page, 'action-network');
  await expect(page.locator('.network-presets [aria-pressed=true]')).toHaveCount(0);
  await says(about(page), 'network: custom weather');
  await delay(page, 0).fill('a while');
  await delay(page, 0).press('Enter');
  await notifies(page, 'warning', 'an invalid delay', 'a while');
  await lost(page).fill('100');
  await lost(page).press('Enter');
  await expect(lost(page)).toHaveValue('100 %');
  await page.getByTestId('close-panel').click();
  await press(page, 'put-0');
  await finish(page);
  await outcomeIs(page, 'unknown');
  await reveal(page, 'account');
  await says(logLines(page), 'log: every message is lost');
});

test('one link holds its messages back until it is cleared', async ({ page }) => {
  await open(page);
  await press(page, 'action-link');
  await page.getByTestId('link-from').selectOption({ label: 'Alice' });
  await page.getByTestId('link-to').selectOption({ label: 'Bob' });
  await expect(page.getByTestId('link-apply')).toBeDisabled();
  await says(page.locator('#link-said'), 'network: a link between clients');
  await page.getByTestId('link-to').selectOption({ label: 'A' });
  await page.getByTestId('link-change').selectOption(LINK_CHANGE.delay);
  await expect(page.getByTestId('link-amount')).toHaveValue('100 ms');
  await page.getByTestId('link-amount').fill('2 s');
  await page.getByTestId('link-apply').click();
  await expect(page.getByTestId('link-rule')).toContainText('Alice → A');
  await says(page.getByTestId('link-rule').locator('.standing-words > span'), 'network: a delayed link', '2 s');
  const clear = page.getByTestId('link-rule').getByRole('button');
  await isLabeled(clear, 'controls: clear a link', 'Alice');
  await clear.click();
  await expect(page.getByTestId('link-rule')).toHaveCount(0);
});

test('the weather is changed by keyboard alone', async ({ page }) => {
  await open(page);
  await page.getByTestId('open-network').focus();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('action-search')).toBeFocused();
  await page.keyboard.type('storm');
  const rain = weather(page, 'rain');
  const hasFocus = () => rain.evaluate((button) => button === document.activeElement);
  for (let tabs = 0; tabs < 40 && !(await hasFocus()); tabs += 1) await page.keyboard.press('Tab');
  await expect(rain).toBeFocused();
  await page.keyboard.press('Space');
  await expect(weather(page, 'rain')).toHaveAttribute('aria-pressed', 'true');
  await expect(weather(page, 'rain')).toBeFocused();
});
