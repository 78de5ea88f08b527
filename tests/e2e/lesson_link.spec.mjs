// A lesson link while the program loads. See docs/first-load.md.

import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { sample } from './effort.mjs';
import { axe, errorsOf, VIEWPORTS } from './helpers.mjs';
import { blockedCalls } from './slow_host.mjs';

const NAMES = JSON.parse(readFileSync(new URL('../../www/lessons.json', import.meta.url))).map(({ name }) => name);

const status = (page) => page.locator('.loading-status');
const onward = (page) => page.getByTestId('lesson-onward');
const standIn = (page) => page.locator('[data-stands-for=lesson-onward]');

/** Holds back the first request that matches. Returns a function that lets it through. */
function holdBack(page, pattern) {
  const asked = new Promise((resolve) => page.route(pattern, resolve, { times: 1 }));
  return async () => (await asked).continue();
}

/** Records what the lesson's button has offered, so that no test has to catch a moment. */
function recordButton() {
  window.offered = [];
  new MutationObserver(() => {
    const does = document.getElementById('lesson-onward')?.dataset.does;
    if (does && does !== window.offered.at(-1)) window.offered.push(does);
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

test.describe('@split', () => {
  test('the first step shows without any Wasm, and two presses play it once', async ({ page }) => {
    const errors = errorsOf(page);
    await page.setViewportSize(VIEWPORTS.phone);
    await page.addInitScript(recordButton);
    const release = holdBack(page, '**/*_bg.wasm');
    await page.goto('#lesson=quorum');
    await expect(standIn(page)).toBeVisible();
    const before = await standIn(page).boundingBox();
    await axe(page);
    await standIn(page).dblclick();
    await expect(status(page)).not.toBeEmpty();
    await release();
    await expect(onward(page)).toHaveAttribute('data-does', 'next');
    expect(await page.evaluate(() => window.offered)).toEqual(['play', 'skip-ahead', 'next']);
    expect((await onward(page).boundingBox()).y).toBeCloseTo(before.y, -1);
    expect(errors).toEqual([]);
  });

  for (const name of sample(NAMES, 'quorum', 'cap')) {
    test(`${name} starts its first step without the second part`, async ({ page }) => {
      await page.addInitScript(recordButton);
      const release = holdBack(page, '**/second-part-*.wasm');
      await page.goto(`#lesson=${name}`);
      await onward(page).click();
      // A step that begins with a question asks for a guess first.
      const hasReacted = async () => (await page.evaluate(() => window.offered.length)) > 1 || page.getByTestId('lesson-nudge').isVisible();
      await expect.poll(hasReacted).toBe(true);
      expect(await page.evaluate(blockedCalls)).toEqual([]);
      await release();
      await expect(status(page)).toHaveCount(0);
      await expect(onward(page)).toBeVisible();
    });
  }

  test('a call that no rehearsal made starts the lesson again, without a crash', async ({ page }) => {
    const release = holdBack(page, '**/second-part-*.wasm');
    await page.route('**/lesson-part-paxos-*.wasm', async (route) => {
      const other = await page.locator('script[data-lesson=ring]').getAttribute('data-part');
      await route.fulfill({ response: await route.fetch({ url: new URL(other, route.request().url()).href }) });
    });
    await page.goto('#lesson=paxos');
    await expect(status(page)).not.toBeEmpty();
    await expect(page.getByTestId('crash')).toHaveCount(0);
    await release();
    await onward(page).click();
    await expect(onward(page)).not.toHaveAttribute('data-does', 'play');
  });

  test('a lesson opens even if its own part is missing', async ({ page }) => {
    await page.route('**/lesson-part-*.wasm', (route) => route.abort());
    await page.goto('#lesson=quorum');
    await onward(page).click();
    await expect(onward(page)).not.toHaveAttribute('data-does', 'play');
  });
});

test('other links say what is loading', async ({ page }) => {
  await page.route('**/*.wasm', () => {});
  const messages = new Set();
  const links = ['workbench', 'example=two-carts', 'practice=ring', 'assignment=x'];
  for (const [visit, link] of links.entries()) {
    await page.goto(`?${visit}#${link}`);
    messages.add(await page.locator('[data-boot-message]').textContent());
  }
  expect(messages.size).toBe(links.length);
});
