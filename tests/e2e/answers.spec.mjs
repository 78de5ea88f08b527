// Gives every kind of question a wrong answer, then the right one, by keyboard and by touch on a phone. A thorough
// run does every lesson by keyboard.

import { readdirSync } from 'node:fs';
import { sample, THOROUGH } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open } from './helpers.mjs';

const LESSONS = readdirSync(new URL('../../lessons', import.meta.url)).map((file) => file.replace('.json', ''));
/** Together, these ask for a choice, nodes, a number and a clock. */
const EVERY_KIND = ['any-node', 'vector-clocks'];
/** Enough presses to finish any lesson. */
const PRESSES_MAX = 80;

const part = (page) => page.getByTestId('lesson').getAttribute('data-part');
const step = (page) => page.getByTestId('lesson-step').innerText();
const came = (page) => page.getByTestId('lesson-was').locator('dd');

const FINGER = {
  press: (page, control) => control.tap(),
  onward: (page) => page.getByTestId('lesson-onward').tap(),
  again: (page) => page.getByTestId('lesson-again').tap(),
  write: (page, field, text) => field.fill(text),
};

/** Keyboard input, which reaches controls with Tab. */
const KEYS = {
  press: async (page, control) => {
    await reach(page, control);
    await page.keyboard.press('Space');
  },
  onward: (page) => page.keyboard.press('PageDown'),
  again: (page) => page.keyboard.press('r'),
  write: async (page, field, text) => {
    await reach(page, field);
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type(text);
  },
};

async function reach(page, control) {
  const has = () => control.evaluate((element) => element.contains(document.activeElement));
  const isAhead = await control.evaluate(
    (element) => document.activeElement.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING,
  );
  const key = isAhead ? 'Tab' : 'Shift+Tab';
  for (let tabs = 0; tabs < 60 && !(await has()); tabs += 1) await page.keyboard.press(key);
  expect(await has(), 'it is reached by keyboard').toBe(true);
}

/** Enters `wanted` if `isRight`, and a different answer otherwise. */
async function answer(page, hand, wanted, isRight) {
  const options = page.getByTestId('answer');
  if (await options.count()) {
    const texts = await options.allInnerTexts();
    const place = texts.findIndex((text) => (text === wanted) === isRight);
    expect(place, `${wanted} is among ${texts.join(' | ')}`).toBeGreaterThanOrEqual(0);
    return hand.press(page, options.nth(place));
  }
  const nodes = page.locator('[data-testid^=answer-node-]');
  if (await nodes.count()) {
    const named = wanted.split(/, | and /);
    // If every node is right, one alone is wrong.
    if (!isRight && named.length === (await nodes.count())) return hand.press(page, nodes.first());
    for (const node of await nodes.all()) {
      const isMeant = named.includes((await node.innerText()).trim());
      if (isMeant === isRight) await hand.press(page, node);
    }
    return undefined;
  }
  const counters = page.locator('.answer-counter');
  for (const counter of await counters.all()) {
    const name = await counter.locator('label').innerText();
    const count = wanted.match(new RegExp(`\\b${name}:(\\d+)`))?.[1] ?? '0';
    await hand.write(page, counter.locator('input'), isRight ? count : '9');
  }
  const number = page.getByTestId('answer-number');
  if (await number.count()) await hand.write(page, number, isRight ? wanted : '99');
  return undefined;
}

/** Advances until the question's result is shown. */
async function see(page, hand) {
  const isOver = async () => (await page.locator('.told.is-over').count()) === 1;
  for (let press = 0; press < 4 && !(await isOver()); press += 1) await hand.onward(page);
  expect(await isOver(), `${await step(page)} tells what came`).toBe(true);
}

const WAYS = [
  ['touch on a phone', FINGER, 'phone', sample(EVERY_KIND, 'vector-clocks')],
  ['keyboard alone', KEYS, 'desk', THOROUGH ? LESSONS : sample(EVERY_KIND, 'any-node')],
];

for (const [way, hand, viewport, lessons] of WAYS) {
  for (const lesson of lessons) {
    test(`${lesson}: every question answered wrongly and rightly, by ${way}`, async ({ browser }) => {
      test.slow();
      const context = await browser.newContext({ hasTouch: hand === FINGER, locale: 'en-GB', timezoneId: 'UTC' });
      const page = await context.newPage();
      await open(page, { viewport, fragment: `lesson=${lesson}` });
      for (let press = 0; press < PRESSES_MAX && (await part(page)) !== 'ends'; press += 1) {
        const { width } = await page.locator('.lesson-time').boundingBox();
        expect(width, `${await step(page)} leaves time its room`).toBeGreaterThan(350);
        if ((await part(page)) === 'asks') {
          await see(page, hand);
          const right = await came(page).innerText();
          for (const isRight of [false, true]) {
            await hand.again(page);
            await answer(page, hand, right, isRight);
            await see(page, hand);
            await expect(came(page), 'an answer changes nothing').toHaveText(right);
            await expect(page.locator('.told.is-same')).toHaveCount(isRight ? 1 : 0);
            if (!isRight) await expect(page.getByTestId('lesson-said').locator('dd')).not.toHaveText(right);
          }
        }
        await hand.onward(page);
      }
      expect(await part(page)).toBe('ends');
      await context.close();
    });
  }
}
