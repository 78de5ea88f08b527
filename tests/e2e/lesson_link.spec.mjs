// A lesson link while the program loads. See docs/contributing/performance.md.

import { readFileSync } from 'node:fs';
import { sample } from './effort.mjs';
import { expect, failedLoad, INTERRUPTED, test } from './fixtures.mjs';
import { axe, VIEWPORTS } from './helpers.mjs';
import { blockedCalls } from './slow_host.mjs';

const NAMES = JSON.parse(readFileSync(new URL('../../www/lessons.json', import.meta.url))).map(({ name }) => name);

const status = (page) => page.locator('.loading-status');
const onward = (page) => page.getByTestId('lesson-onward');
const standIn = (page) => page.locator('[data-stands-for=lesson-onward]');
const picture = (page) => page.locator('.lesson-stage .stage-picture text');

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
    await page.setViewportSize(VIEWPORTS.phone);
    await page.addInitScript(recordButton);
    const release = holdBack(page, '**/*_bg.wasm');
    await page.goto('#lesson=quorum');
    await expect(standIn(page)).toBeVisible();
    const before = await standIn(page).boundingBox();
    await expect(picture(page).first()).toBeVisible();
    await axe(page);
    await standIn(page).dblclick();
    await expect(status(page)).not.toBeEmpty();
    await release();
    await expect(onward(page)).toHaveAttribute('data-does', 'play-on');
    expect(await page.evaluate(() => window.offered)).toEqual(['play', 'skip-ahead', 'play-on']);
    expect((await onward(page).boundingBox()).y).toBeCloseTo(before.y, -1);
  });

  for (const name of sample(NAMES, 'cap', 'quorum', 'how-consistent')) {
    test(`${name} shows its picture first, and plays its first step without the second part`, async ({ page }) => {
      const requests = [];
      page.on('request', (request) => requests.push(request.url()));
      await page.setViewportSize(VIEWPORTS.phone);
      await page.addInitScript(recordButton);
      const [releaseFirst, releaseSecond] = ['**/*_bg.wasm', '**/second-part-*.wasm'].map((part) => holdBack(page, part));
      await page.goto(`#lesson=${name}`);
      await expect(standIn(page)).toBeVisible();
      const drawn = await picture(page).allTextContents();
      await releaseFirst();
      await expect(standIn(page)).toHaveCount(0);
      await expect(picture(page)).toHaveText(drawn);
      await onward(page).click();
      // A step that begins with a question asks for a guess first.
      const hasEnded = async () => (await page.evaluate(() => window.offered)).some((does) => ['next', 'play-on'].includes(does)) || page.getByTestId('lesson-nudge').isVisible();
      await expect.poll(hasEnded).toBe(true);
      expect(await page.evaluate(blockedCalls)).toEqual([]);
      await releaseSecond();
      await expect(status(page)).toHaveCount(0);
      expect(requests).toEqual([...new Set(requests)]);
    });
  }

  test('a returning student sees the picture in their theme, and keeps a press', async ({ page }) => {
    await page.addInitScript(() => localStorage.setItem('quorumscope.theme', 'dark'));
    const release = holdBack(page, '**/second-part-*.wasm');
    await page.goto('#lesson=quorum');
    await standIn(page).click();
    await expect(picture(page).first()).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await release();
    await expect(onward(page)).toHaveAttribute('data-does', 'play-on');
    expect(await page.evaluate(blockedCalls)).toEqual([]);
  });

  test('a call that no rehearsal made loads the second part itself, and the lesson goes on', async ({ page }) => {
    holdBack(page, '**/second-part-*.wasm');
    await page.goto('#lesson=quorum');
    await expect(onward(page)).toBeVisible();
    await expect(standIn(page)).toHaveCount(0);
    // The gate lets one press on this ID through.
    const list = page.getByRole('button', { name: 'Lessons' });
    await list.evaluate((button) => button.setAttribute('id', 'lesson-onward'));
    await list.click();
    await expect.poll(() => page.evaluate(blockedCalls)).toHaveLength(1);
    await expect(onward(page)).toBeHidden();
  });

  for (const missing of ['card-*.html', 'lesson-part-*.wasm']) {
    test(`a lesson opens although a request for ${missing} fails`, async ({ page, pageErrors }) => {
      pageErrors.allow(failedLoad(new RegExp(missing.replace('*', '.*'))));
      await page.route(`**/${missing}`, (route) => route.abort(), { times: 1 });
      await page.goto('#lesson=quorum');
      await onward(page).click();
      await expect(onward(page)).not.toHaveAttribute('data-does', 'play');
    });
  }
});

test('other links say what is loading', async ({ page, pageErrors }) => {
  pageErrors.allow(INTERRUPTED);
  await page.route('**/*.wasm', () => {});
  const messages = new Set();
  const links = ['workbench', 'example=two-carts', 'practice=ring', 'assignment=x'];
  for (const [visit, link] of links.entries()) {
    await page.goto(`?${visit}#${link}`);
    messages.add(await page.locator('[data-boot-message]').textContent());
  }
  expect(messages.size).toBe(links.length);
});
