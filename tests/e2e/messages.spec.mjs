// Acting on single messages, past messages and manual delivery, by pointer, keyboard and touch.

import { clientIs, hasInFlight, isPaused, logLines, messageIs, outcomeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, targets } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, midPut, press } from './runs.mjs';
import { isLabeled, notifies, says } from './sentences.mjs';

const card = (page) => page.getByTestId('message-inspector');
const end = (page) => page.getByTestId('message-end');
const waiting = (page) => page.getByTestId('waiting').locator('.waiting-row');

/** Starts a put and selects its first message between nodes. */
async function selectOne(page) {
  await midPut(page);
  await (await reveal(page, 'flights')).locator('.flight-row').first().click();
  await expect(card(page)).toBeVisible();
}

test('a message can be held, released, delayed, duplicated and delivered', async ({ page }) => {
  await open(page);
  await selectOne(page);
  await expect(end(page)).toHaveText(/^\d+\.\d{3} s$/);
  await page.getByTestId('hold').click();
  await messageIs(page, 'held');
  await says(end(page), 'messages: held');
  await reveal(page, 'waiting');
  await expect(waiting(page)).toHaveCount(1);
  await waiting(page).locator('.flight-row').click();
  await page.getByTestId('release').click();
  await expect(end(page)).toHaveText(/^\d+\.\d{3} s$/);
  const due = Number.parseFloat(await end(page).innerText());
  await page.getByTestId('delay').click();
  await expect.poll(async () => Number.parseFloat(await end(page).innerText())).toBeCloseTo(due + 0.02, 3);
  await page.getByTestId('delay-field').fill('0.2 s');
  await page.getByTestId('delay-field').press('Enter');
  await expect(end(page)).toHaveText('0.200 s');
  await page.getByTestId('delay-field').fill('soon');
  await page.getByTestId('delay').click();
  await notifies(page, 'warning', 'an invalid arrival time', 'soon');
  const before = await page.locator('.flight').count();
  await page.getByTestId('duplicate').click();
  await expect(page.locator('.flight')).toHaveCount(before + 1);
  await axe(page);
  await page.getByTestId('deliver').click();
  await expect(end(page)).toHaveText(/^\d+\.\d{3} s$/);
  await expect(page.getByTestId('deliver')).toBeHidden();
  // The focused button was removed, so focus moves to the card.
  await expect(card(page)).toBeFocused();
});

test('a message links to its cause, and a past message can be dropped', async ({ page }) => {
  await open(page);
  await selectOne(page);
  // Following the causes leads back to the request.
  for (let press = 0; press < 4; press += 1) await page.getByTestId('message-cause').click();
  await expect(card(page)).toContainText('Alice \u2192');
  await says(page.getByTestId('message-cause'), 'messages: the cause of a request', 'Alice');
  await finish(page);
  // A log line opens the message that caused it.
  await (await reveal(page, 'account')).locator('.log-line').nth(1).click();
  await expect(page.getByTestId('never-happened')).toBeVisible();
  await page.getByTestId('never-happened').click();
  await says(logLines(page), 'log: a request is dropped afterward', 'Alice', 'B');
  await expect(page.getByTestId('side-by-side')).toBeVisible();
  await clientIs(page, 0, 'unknown');
  await page.getByTestId('branches').click();
  await expect(page.locator('.branch-name')).toHaveCount(2);
  await says(page.locator('.branch-name'), 'branches: names without a request', 'B');
});

test('you are the network: nothing arrives before you deliver it', async ({ page }) => {
  await open(page, { plays: true });
  await press(page, 'hold-all');
  await expect(page.getByTestId('deliver-next')).toBeVisible();
  await page.getByTestId('close-panel').click();
  await press(page, 'put-0');
  await expect(waiting(page)).not.toHaveCount(0);
  // The run pauses and waits for the user.
  await isPaused(page);
  await axe(page);
  const count = await waiting(page).count();
  await waiting(page).first().getByTestId(/^drop-/).click();
  await expect(waiting(page)).toHaveCount(count - 1);
  await expect(page.getByTestId('deliver-next')).toBeFocused();
  await page.getByTestId('give-back').click();
  await expect(page.getByTestId('deliver-next')).toBeHidden();
  await finish(page);
  await expect(page.getByTestId('step-result')).toContainClass('is-good');
});

test('manual delivery works by keyboard', async ({ page }) => {
  await open(page, { plays: true });
  await page.keyboard.press('n');
  await expect(page.getByTestId('deliver-next')).toBeVisible();
  await page.keyboard.press('u');
  await expect(waiting(page)).not.toHaveCount(0);
  await isPaused(page);
  for (let count = 0; count < 12; count += 1) {
    if (await page.getByTestId('step-result').and(page.locator('.is-good')).count()) break;
    await page.keyboard.press('d');
    await isPaused(page);
  }
  await outcomeIs(page, 'ok');
  // Toggling manual delivery can be undone like any other action.
  await page.keyboard.press('n');
  await isLabeled(page.getByTestId('undo'), 'branches: undo giving back the network');
  await page.keyboard.press('Control+z');
  await expect(page.getByTestId('deliver-next')).toBeVisible();
});

test('on a phone the messages that wait are a list in reach', async ({ browser }) => {
  const context = await browser.newContext({ hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await open(page, { viewport: 'phone', plays: true });
  for (const name of ['open-network', 'action-messages', 'hold-all', 'close-panel']) await page.getByTestId(name).tap();
  await page.getByTestId('put-0').tap();
  await isPaused(page);
  await expect(waiting(page)).not.toHaveCount(0);
  await targets(page, 44);
  await axe(page);
  const first = await waiting(page).first().innerText();
  await page.getByTestId('deliver-next').tap();
  await expect(waiting(page).first()).not.toHaveText(first);
  await context.close();
});

test('crowded messages are drawn as dots that open on a click', async ({ page }) => {
  const clients = Array.from({ length: 12 }, (_, place) => `Client ${place + 1}`);
  const run = {
    version: 1,
    cluster: { preset: 'dynamo', nodes: 12, quorum: { n: 12, r: 6, w: 6 } },
    network: { latency: { fixed: '50ms' }, client_latency: { fixed: '1ms' } },
    clients,
    script: [
      ...clients.map((client, place) => ({ at: '0ms', put: { client, key: 'cart', value: ['milk'], via: String.fromCharCode(65 + place) } })),
      { at: '20ms', get: { client: 'Client 1', key: 'cart' } },
    ],
  };
  await open(page, { fragment: `at=20000&run=${encodeURIComponent(JSON.stringify(run))}` });
  await hasInFlight(page, 133);
  await expect(page.locator('.flight')).toHaveCount(0);
  const box = await page.getByTestId('stage').boundingBox();
  const [x, y] = (await page.locator('.dots.role-request').getAttribute('d')).match(/[\d.]+/g).map(Number);
  await page.mouse.click(box.x + x, box.y + y);
  await expect(page.getByTestId('message-inspector')).toBeVisible();
  await expect(page.locator('.flight.is-selected')).toHaveCount(1);
});
