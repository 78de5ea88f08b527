// Seeded random input causes no errors. The test also prints counts that would reveal a leak.
// For a longer run, use `cargo xtask monkey --minutes 10 --seed 7`.

import { createHash } from 'node:crypto';
import { pageAddress } from './browser.mjs';
import { THOROUGH } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { Monkey } from './monkey.mjs';
import { STATES } from './states.mjs';

const MINUTES = Number(process.env.QUORUMSCOPE_MONKEY_MINUTES ?? Infinity);
const IS_TIMED = Number.isFinite(MINUTES);
const ACTIONS = IS_TIMED ? Infinity : Number(process.env.QUORUMSCOPE_MONKEY_ACTIONS ?? (THOROUGH ? 600 : 150));
const SEED = Number(process.env.QUORUMSCOPE_MONKEY_SEED ?? 1);
/** Actions per round. After each round the test takes the counts and opens another run. */
const ROUND = 150;
const SAID = 25;

test(`${IS_TIMED ? `for ${MINUTES} min` : `${ACTIONS} actions`}, seed ${SEED}: random input causes no error`, async ({ page, pageErrors }) => {
  const { timeout } = test.info();
  test.setTimeout(timeout + (IS_TIMED ? MINUTES * 60_000 : timeout * Math.ceil(ACTIONS / ROUND)));
  page.on('dialog', (dialog) => dialog.accept());
  page.on('download', (download) => download.cancel());
  // A listener keeps the dialog from opening. It picks nothing, because a folder's input refuses an empty list.
  page.on('filechooser', () => undefined);
  const protocol = await page.context().newCDPSession(page);
  const monkey = new Monkey(page, SEED);
  await monkey.start();
  const rounds = [];
  const until = Date.now() + MINUTES * 60_000;
  const goesOn = () => monkey.done.length < ACTIONS && Date.now() < until;
  try {
    while (goesOn()) {
      await round(page, monkey, pageErrors, goesOn);
      rounds.push(await counts(page, protocol));
    }
  } catch (error) {
    throw new Error(`${error.message}\n\n${await story(page, monkey)}`, { cause: error });
  }
  const digest = createHash('sha256').update(monkey.done.join('\n')).digest('hex').slice(0, 8);
  console.log(`${monkey.done.length} actions in ${rounds.length} rounds, with the digest ${digest}`);
  console.table(rounds);
});

/** Opens a run and performs random actions on it. */
async function round(page, monkey, pageErrors, goesOn) {
  const { fragment = 'example=two-carts' } = monkey.draw(STATES.filter((state) => !state.fails));
  monkey.note(`open #${fragment}`);
  await page.evaluate((hash) => (window.location.hash = hash), fragment);
  for (let count = 0; count < ROUND && goesOn(); count += 1) {
    await monkey.act();
    pageErrors.check();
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
  return [
    `Seed ${SEED}, after ${monkey.done.length} actions. The last of them:`,
    ...last,
    `Again: cargo xtask monkey --seed ${SEED} --actions ${monkey.done.length + 1}`,
    `The run: ${pageAddress()}#${(run ?? '').replace(/run=(.*)$/s, (_, text) => `run=${encodeURIComponent(text)}`)}`,
  ].join('\n');
}
