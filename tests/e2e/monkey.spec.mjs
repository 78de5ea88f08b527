// Seeded random input causes no errors. The test also prints counts that would reveal a leak.
// For a longer run, use `cargo xtask monkey --minutes 10 --seed 7`.

import { expect, test } from '@playwright/test';
import { pageAddress } from './browser.mjs';
import { THOROUGH } from './effort.mjs';
import { errorsOf, open, ownClock } from './helpers.mjs';
import { Monkey } from './monkey.mjs';
import { STATES } from './states.mjs';

const MINUTES = Number(process.env.QUORUMSCOPE_MONKEY_MINUTES ?? (THOROUGH ? 1 : 0.25));
const SEED = Number(process.env.QUORUMSCOPE_MONKEY_SEED ?? 1);
/** Actions per round. After each round the test takes the counts and opens another run. */
const ROUND = 150;
const SAID = 25;

test(`for ${MINUTES} min, seed ${SEED}: random input causes no error`, async ({ page }) => {
  test.setTimeout((MINUTES + 2) * 60_000);
  const errors = errorsOf(page);
  page.on('dialog', (dialog) => dialog.accept());
  page.on('download', (download) => download.cancel());
  page.on('filechooser', (chooser) => chooser.setFiles([]));
  const protocol = await page.context().newCDPSession(page);
  await ownClock(page);
  await open(page);
  const monkey = new Monkey(page, SEED);
  const rounds = [];
  const until = Date.now() + MINUTES * 60_000;
  try {
    while (Date.now() < until) {
      await round(page, monkey, errors, until);
      rounds.push(await counts(page, protocol));
    }
  } catch (error) {
    throw new Error(`${error.message}\n\n${await story(page, monkey)}`, { cause: error });
  }
  console.log(`${monkey.done.length} actions in ${rounds.length} rounds`);
  console.table(rounds);
});

/** Opens a run and performs random actions on it. */
async function round(page, monkey, errors, until) {
  const { fragment = 'example=two-carts' } = monkey.draw(STATES.filter((state) => !state.fails));
  monkey.note(`open #${fragment}`);
  await page.evaluate((hash) => (window.location.hash = hash), fragment);
  for (let count = 0; count < ROUND && Date.now() < until; count += 1) {
    await monkey.act();
    expect(errors, 'the browser should report no error').toEqual([]);
    expect(await page.getByTestId('crash').count(), 'the program should not stop').toBe(0);
  }
}

/** Measures DOM nodes, listeners and memory after garbage collection. */
async function counts(page, protocol) {
  await protocol.send('HeapProfiler.collectGarbage');
  const { nodes, jsEventListeners } = await protocol.send('Memory.getDOMCounters');
  const [attached, memory] = await page.evaluate(async () => {
    const all = document.createTreeWalker(document, NodeFilter.SHOW_ALL);
    let count = 1;
    while (all.nextNode()) count += 1;
    const program = await import(document.getElementById('program-glue').href);
    return [count, program.initSync().memory.buffer.byteLength];
  });
  return { detached: nodes - attached, attached, listeners: jsEventListeners, memory };
}

/** Describes how to reproduce a failure. */
async function story(page, monkey) {
  const last = monkey.done.slice(-SAID).map((line) => `  ${line}`);
  const run = await page.evaluate(() => window.lastRun).catch(() => undefined);
  const minutes = Math.ceil(MINUTES) + 1;
  return [
    `Seed ${SEED}, after ${monkey.done.length} actions. The last of them:`,
    ...last,
    `Again: cargo xtask monkey --seed ${SEED} --minutes ${minutes}`,
    `The run: ${pageAddress()}#${(run ?? '').replace(/run=(.*)$/s, (_, text) => `run=${encodeURIComponent(text)}`)}`,
  ].join('\n');
}
