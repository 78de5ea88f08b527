// Measures the page in headless Chromium against three kinds of goal: time to interactive on a slow device and
// network, the same on a repeat visit, and script time per frame under load.
// Run it with `cargo xtask bench --page`. `--against FOLDER` alternates between this build and another.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { launchOptions, pageAddress, VIEWPORTS } from './browser.mjs';
import { measureChange, measureSequenceFrames } from './bench_sequence.mjs';
import { measurePanels } from './bench_panels.mjs';
import { measureRisks } from './bench_risks.mjs';
import { measureEdits } from './bench_steps.mjs';
import { judge } from './bench_verdict.mjs';
import { unfold } from './helpers.mjs';
import { reveal } from './places.mjs';
import { framesOf, percentile, TASKS } from './frames.mjs';

const ADDRESSES = [pageAddress(), ...process.argv.slice(2)];

// A mid-range phone on a slow mobile network. The server sends Brotli, as public static hosts do.
const SLOW = { cpu: 4, latency: 150, bitsPerSecond: 1_600_000 };
const READY_MARK = 'quorumscope-ready';
const READY_BUDGET_MS = 3_000;
// The workbench, links and lessons need the second part of the Wasm binary.
const LOADED_BUDGET_MS = 7_000;
const AGAIN_BUDGET_MS = 1_200;
const LESSON_SHOWN_BUDGET_MS = 2_000;
const LESSON_PLAYS_BUDGET_MS = 5_000;
const LESSON_PICTURE_BUDGET_MS = 2_000;
// Relative to a lesson's picture.
const PICTURE_BUDGET = 1.25;
const READY_RUNS = 5;
const FRAME_RUNS = 3;
// Length of the first visit. Chromium caches compiled code only after some of it gets hot.
const VISIT_MS = 8_000;

/** Describes a link to a paused run with about `messages` messages in flight. */
const busy = (what, messages, at, run) => ({
  what,
  messages,
  fragment: `at=${at}&run=${encodeURIComponent(JSON.stringify({ version: 1, seed: 42, ...run }))}`,
});
const clients = (count) => Array.from({ length: count }, (_, place) => `Client ${place + 1}`);
const put = (at, client, key, via = {}) => ({ at, put: { client, key, value: ['milk', client], ...via } });
const get = (at, client, key, via = {}) => ({ at, get: { client, key, ...via } });
const via = (place) => ({ via: String.fromCharCode(65 + place) });

// Latency is high enough that the first messages don't arrive during the measurement, but all move in every
// frame.
const BUSY_RUNS = [
  // All twelve nodes replicate every key, so each request fans out to eleven.
  busy('12 nodes', 200, 8_000, {
    cluster: { preset: 'dynamo', nodes: 12, virtual_nodes: 8, quorum: { n: 12, r: 6, w: 6 } },
    network: { latency: { fixed: '200ms' }, client_latency: { fixed: '4ms' } },
    clients: clients(12),
    script: [
      ...clients(12).map((client, place) => put('0ms', client, `cart:${place}`, via(place))),
      ...clients(12).map((client, place) => get('1ms', client, `cart:${place}`, via(place))),
      ...clients(4).map((client, place) => put('50ms', client, `cart:${place}`, via(place))),
    ],
  }),
  // Most puts are forwarded, then fan out to fifteen replicas. Time-outs are long, because hitting one during
  // the measurement would contact hundreds of stand-ins at once.
  busy('64 nodes', 1_000, 412_000, {
    cluster: { preset: 'dynamo', nodes: 64, virtual_nodes: 4, quorum: { n: 16, r: 8, w: 8 }, replica_timeout: '2s', request_timeout: '5s' },
    network: { latency: { fixed: '400ms' }, client_latency: { fixed: '4ms' } },
    clients: clients(16),
    script: [
      ...['0ms', '1ms', '2ms', '3ms'].flatMap((at) => clients(16).map((client) => put(at, client, `${client} ${at}`))),
      get('412ms', 'Client 1', 'cart'),
    ],
  }),
];
const SIX_NODES = busy('six nodes playing puts', 0, 0, {
  cluster: { preset: 'dynamo', nodes: 6, virtual_nodes: 4 },
  network: { latency: { uniform: ['5ms', '15ms'] }, client_latency: { uniform: ['5ms', '15ms'] } },
  clients: clients(2),
  script: Array.from({ length: 10 }, (_, place) => put(`${place * 20}ms`, `Client ${(place % 2) + 1}`, 'cart:42')),
});
const SIX_NODES_RUNS = 3;
// With sixteen replicas a put takes about sixty events, so this run has over 100,000.
const LONG_RUN = busy('a long run', 0, 0, {
  cluster: { preset: 'dynamo', nodes: 16, virtual_nodes: 4, quorum: { n: 16, r: 8, w: 8 } },
  network: { latency: { fixed: '1ms' } },
  clients: clients(2),
  script: Array.from({ length: 1_700 }, (_, place) => put(`${place * 5}ms`, 'Client 1', 'cart')),
});
const STEP_BUDGET_MS = 16;
const STEPS = 20;
const FRAME_BUDGET_MS = 8;
const COMPARE_BUDGET_MS = 3_000;
const COMPARE_RUNS = 3;
const SCALE_BUDGET_MS = 5_000;
const TRAFFIC_SECONDS = [10, 300, 600];
const WATCHED_MS = 10_000;
// Fewer frames mean that the page wasn't playing during the measurement.
const FRAMES_LEAST = 60;

const SLOWLY = `${SLOW.cpu}x slower CPU, ${SLOW.bitsPerSecond / 1e6} Mbit/s, ${SLOW.latency} ms, ${process.env.QUORUMSCOPE_ENCODING}`;

/** Opens the page with throttling. Returns it with the milliseconds from navigation to a mark: by default, usable controls. */
async function visit(context, address, mark = READY_MARK) {
  const page = await context.newPage();
  const protocol = await context.newCDPSession(page);
  await protocol.send('Network.enable');
  await protocol.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: SLOW.latency,
    downloadThroughput: SLOW.bitsPerSecond / 8,
    uploadThroughput: SLOW.bitsPerSecond / 8,
  });
  await protocol.send('Emulation.setCPUThrottlingRate', { rate: SLOW.cpu });
  await page.goto(address, { waitUntil: 'commit' });
  const marked = (name) => performance.getEntriesByName(name)[0]?.startTime;
  const found = await page.waitForFunction(marked, mark, { polling: 100 }).catch(() => {
    throw new Error(`the page never set performance.mark('${mark}')`);
  });
  return { page, protocol, ready: await found.jsonValue() };
}

/** Measures a first and a repeat visit in a fresh browser profile. */
async function visits(address) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumscope-visits-'));
  const open = () =>
    chromium.launchPersistentContext(folder, { ...launchOptions(), viewport: VIEWPORTS.phone });
  const first = await open();
  const { page, protocol, ready } = await visit(first, address);
  await page.locator('.loading-status').waitFor({ state: 'detached' });
  const loaded = await page.evaluate(() => performance.getEntriesByName('quorumscope-loaded')[0]?.startTime);
  await protocol.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  // Skip the intro, if this build has one.
  for (const skip of await page.getByTestId('skip').all()) await skip.click();
  await page.getByTestId('put-0').click();
  await page.waitForTimeout(VISIT_MS);
  // The second visit goes through the service worker, if the build has one.
  if (await page.locator('meta[name=offline]').count()) await page.locator('html[data-offline]').waitFor({ timeout: 120_000 });
  await first.close();
  const second = await open();
  const again = await visit(second, address);
  await second.close();
  rmSync(folder, { recursive: true });
  return { first: ready, loaded: loaded ?? ready, again: again.ready };
}

/** Presses the lesson's button as soon as it's there, and marks the first frames with the step and with a message. */
function watchLesson() {
  const frame = () => {
    const button = document.querySelector('[data-stands-for=lesson-onward], [data-testid=lesson-onward]');
    if (button && performance.getEntriesByName('shown').length === 0) {
      performance.mark('shown');
      button.click();
    }
    if (document.querySelector('.lesson-stage .stage-picture text') && performance.getEntriesByName('picture').length === 0) performance.mark('picture');
    if (document.querySelector('.flights .flight')) performance.mark('plays');
    else requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
}

async function measureLessonLink(browser) {
  const measure = async (address) => {
    const context = await browser.newContext({ viewport: VIEWPORTS.phone });
    await context.addInitScript(watchLesson);
    const { page } = await visit(context, `${address}#lesson=quorum`);
    const marked = (name) => page.waitForFunction((of) => performance.getEntriesByName(of)[0]?.startTime, name, { polling: 100, timeout: 120_000 });
    const times = {};
    for (const name of ['plays', 'shown', 'picture', 'quorumscope-loaded']) times[name] = await (await marked(name)).jsonValue();
    await context.close();
    return times;
  };
  // This fills the server's compression cache.
  await inTurns(1, measure);
  return (await inTurns(READY_RUNS, measure)).flatMap((measured, build) => [
    byMedian(`a lesson link shows its first step, ms (${SLOWLY})`, build, measured.map((run) => run.shown), LESSON_SHOWN_BUDGET_MS),
    byMedian('its picture shows', build, measured.map((run) => run.picture), LESSON_PICTURE_BUDGET_MS),
    byMedian('the step plays', build, measured.map((run) => run.plays), LESSON_PLAYS_BUDGET_MS),
    byMedian('the lesson is fully usable', build, measured.map((run) => run['quorumscope-loaded']), LOADED_BUDGET_MS),
  ]);
}

/** Marks the first frame with a picture. An image counts once it has loaded. */
function watchPicture(selector) {
  const frame = () => {
    const picture = document.querySelector(selector);
    if (picture && picture.naturalWidth !== 0) performance.mark('picture');
    else requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
}

const PICTURES = [
  { what: "a lesson's picture", link: '#lesson=quorum', selector: '.lesson-stage .stage-picture text' },
  { what: "the guide's first figure", link: 'guide.html', selector: 'figure svg' },
  // With 300 carts, this scene has the largest poster.
  { what: "a scene's picture", link: '#example=join', selector: '.poster img' },
];

/** Compares the first pictures of this build. The visits alternate, because the machine's speed drifts. */
async function measurePictures(browser) {
  // This fills the server's compression cache.
  for (const { link } of PICTURES) {
    const warm = await browser.newPage();
    await warm.goto(pageAddress() + link, { waitUntil: 'networkidle', timeout: 240_000 });
    await warm.close();
  }
  const times = PICTURES.map(() => []);
  for (let run = 0; run < READY_RUNS; run += 1) {
    for (const [place, { link, selector }] of PICTURES.entries()) {
      const context = await browser.newContext({ viewport: VIEWPORTS.phone });
      await context.addInitScript(watchPicture, selector);
      times[place].push((await visit(context, pageAddress() + link, 'picture')).ready);
      await context.close();
    }
  }
  const [lesson, ...others] = PICTURES.map(({ what }, place) => byMedian(what, 0, times[place], PICTURE_BUDGET));
  return others.map((row) => ({
    ...row,
    what: `${row.what}, ms (${lesson.what} takes ${lesson.median.toFixed(0)})`,
    judged: row.median / lesson.median,
    by: 'ratio',
  }));
}

/** Marks the first frame in which the loading page's bar has moved. */
function watchProgress() {
  new MutationObserver(([{ target }], observer) => {
    if (target.value === 0) return;
    observer.disconnect();
    requestAnimationFrame(() => performance.mark('progress'));
  }).observe(document, { subtree: true, attributeFilter: ['value'] });
}

const LINKS = [['a shared run', SIX_NODES.fragment], ["a scene's link", 'scene=1'], ['an empty workbench', 'workbench']];

/** Measures a student's first visit from a lecturer's QR code. */
async function measureSharedLink(browser) {
  const measure = (fragment) => async (address) => {
    const context = await browser.newContext({ viewport: VIEWPORTS.phone });
    await context.addInitScript(watchProgress);
    const { page, ready } = await visit(context, `${address}#${fragment}`);
    const moved = await page.evaluate(() => performance.getEntriesByName('progress')[0]?.startTime);
    await context.close();
    return { moved: Math.min(moved ?? ready, ready), ready };
  };
  const rows = [];
  for (const [what, fragment] of LINKS) {
    // This fills the server's compression cache.
    for (const address of ADDRESSES) {
      const warm = await browser.newPage();
      await warm.goto(`${address}#${fragment}`, { waitUntil: 'networkidle', timeout: 120_000 });
      await warm.close();
    }
    rows.push(...(await inTurns(READY_RUNS, measure(fragment))).flatMap((measured, build) => [
      byMedian(`${what} shows progress, ms (${SLOWLY})`, build, measured.map((run) => run.moved), LESSON_SHOWN_BUDGET_MS),
      byMedian(`${what} is usable`, build, measured.map((run) => run.ready), LOADED_BUDGET_MS),
    ]));
  }
  return rows;
}

async function measureVisits(browser) {
  // Warm up the server's compression cache. A static host compresses ahead of time.
  const warm = await browser.newPage();
  for (const address of ADDRESSES) await warm.goto(address, { waitUntil: 'networkidle', timeout: 120_000 });
  await warm.close();
  return (await inTurns(READY_RUNS, visits)).flatMap((measured, build) => [
    byMedian(`first usable action, ms (${SLOWLY})`, build, measured.map((run) => run.first), READY_BUDGET_MS),
    byMedian('the same on a second visit', build, measured.map((run) => run.again), AGAIN_BUDGET_MS),
    byMedian('the whole program on a first visit', build, measured.map((run) => run.loaded), LOADED_BUDGET_MS),
  ]);
}

/** Measures each build `runs` times, alternating between them, and returns the results by build. */
async function inTurns(runs, measure) {
  const results = ADDRESSES.map(() => []);
  for (let run = 0; run < runs; run += 1) {
    for (const [build, address] of ADDRESSES.entries()) results[build].push(await measure(address));
  }
  return results;
}

function byMedian(what, build, times, budget) {
  const median = percentile(times, 50);
  return { what, build, median, worst: Math.max(...times), judged: median, by: 'median', budget };
}

/** Measures the typical case. Uses each run's mean frame time, so that frames with an event count too. */
async function measureSixNodes(browser) {
  const mean = (values) => values.reduce((sum, value) => sum + value) / values.length;
  const watch = async (address) => {
    const page = await playing(browser, address, SIX_NODES);
    const events = await traced(browser, page, ['toplevel']);
    await page.close();
    return { script: mean(framesOf(events)), task: mean(framesOf(events, TASKS)) };
  };
  return (await inTurns(SIX_NODES_RUNS, watch)).flatMap((measured, build) => [
    byMedian(`script a frame, ms (${SIX_NODES.what})`, build, measured.map((run) => run.script), FRAME_BUDGET_MS),
    byMedian('the same with style, layout and paint', build, measured.map((run) => run.task), STEP_BUDGET_MS),
  ]);
}

async function playing(browser, address, run) {
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  // Busy runs are the worst case, with the timeline and the list of messages open. Up to 0.6, that list was a fold.
  if (run.messages) await unfold(page, true, 'messages');
  await page.goto(`${address}#${run.fragment}`);
  await page.getByTestId('play').waitFor();
  if (run.messages) await reveal(page, 'flights');
  await page.getByTestId('play').click({ timeout: 10_000 });
  await page.waitForTimeout(1_000);
  return page;
}

async function traced(browser, page, categories = []) {
  await browser.startTracing(page, { categories: ['devtools.timeline', ...categories] });
  await page.waitForTimeout(WATCHED_MS);
  return JSON.parse(await browser.stopTracing()).traceEvents;
}

/** Returns the page's count of messages in flight. */
const inFlight = async (page) => Number(await page.getByTestId('flights').getAttribute('data-in-flight'));

/** Makes a measurement of one address alternate between the builds. Each row is that of its median run. */
const ofEachBuild = (measure, runs = FRAME_RUNS) => async (browser) =>
  (await inTurns(runs, (address) => measure(browser, address))).flatMap((results, build) =>
    results[0].map((_, place) => {
      const rows = results.map((result) => result[place]).sort((one, other) => one.judged - other.judged);
      return { ...rows[Math.floor(runs / 2)], build };
    }));

async function measureFrames(browser, address) {
  const rows = [];
  for (const run of BUSY_RUNS) {
    rows.push(await framesIn(browser, address, run));
  }
  return rows;
}

async function framesIn(browser, address, run) {
  const page = await playing(browser, address, run);
  const before = await inFlight(page);
  const events = await traced(browser, page);
  const after = await inFlight(page);
  await page.close();
  const fewest = Math.min(before, after);
  if (fewest < run.messages) {
    throw new Error(`${run.what}: ${fewest} messages were in flight, not ${run.messages}`);
  }
  const frames = framesOf(events);
  if (frames.length < FRAMES_LEAST) {
    throw new Error(`${run.what}: only ${frames.length} frames were drawn in ${WATCHED_MS / 1e3} s`);
  }
  return {
    what: `script a frame, ms (${run.what}, ${before} to ${after} messages in flight, ${frames.length} frames)`,
    median: percentile(frames, 50),
    worst: Math.max(...frames),
    judged: percentile(frames, 95),
    by: 'p95',
    budget: FRAME_BUDGET_MS,
  };
}

/** Moves the mouse back and forth over an element, and returns each frame's script time. */
async function sweep(browser, page, name, drags) {
  const box = await page.getByTestId(name).boundingBox();
  const at = (share) => [box.x + box.width * share, box.y + box.height / 2];
  await page.mouse.move(...at(0.2));
  if (drags) await page.mouse.down();
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  for (const share of [0.8, 0.2, 0.8, 0.2]) await page.mouse.move(...at(share), { steps: 40 });
  const trace = JSON.parse(await browser.stopTracing());
  if (drags) await page.mouse.up();
  return framesOf(trace.traceEvents);
}

/** Times a step back, and panning and pointing on the timeline, in a run of 100,000 events. */
async function measureLongRun(browser, address) {
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  await unfold(page, true, 'log');
  await page.goto(`${address}#${LONG_RUN.fragment}`);
  await page.getByTestId('to-end').click({ timeout: 60_000 });
  await page.waitForFunction(() => document.querySelector('[data-testid=now]').textContent.startsWith('8.'));
  const steps = await page.getByTestId('step-back').evaluate(async (button, count) => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const times = [];
    for (let step = 0; step < count; step += 1) {
      await frame();
      const begin = performance.now();
      button.click();
      await Promise.resolve();
      times.push(performance.now() - begin);
    }
    return times;
  }, STEPS);
  for (let zoom = 0; zoom < 4; zoom += 1) await page.getByTestId('zoom-in').click();
  // Frames are detected by their callbacks, and a paused page requests none.
  await page.evaluate(() => {
    const frame = () => requestAnimationFrame(frame);
    frame();
  });
  const sweeps = [['its timeline is panned', await sweep(browser, page, 'axis', true)]];
  sweeps.push(['its messages are traced', await sweep(browser, page, 'scrubber', false)]);
  await page.close();
  const row = (what, times, judged, by, budget) => ({
    what, median: percentile(times, 50), worst: Math.max(...times), judged, by, budget,
  });
  return [
    row('a step back from the end of 100,000 events, ms of script', steps, percentile(steps, 50), 'median', STEP_BUDGET_MS),
    ...sweeps.map(([what, frames]) =>
      row(`script a frame while ${what}, ms (${frames.length} frames)`, frames, percentile(frames, 95), 'p95', FRAME_BUDGET_MS)),
  ];
}

/** Times the frames while the slider for tokens per node is dragged. Every frame reaches another stop. */
async function measureKeys(browser, address) {
  const { fragment } = busy('', 0, 1, { cluster: { nodes: 12 }, clients: clients(2), script: [{ fill: 1_000 }] });
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  await page.goto(`${address}#view=keys&${fragment}`);
  const slider = page.getByTestId('keys-tokens');
  const [box, last] = [await slider.boundingBox(), Number(await slider.getAttribute('max'))];
  // Half the thumb's width.
  const inset = 7;
  const at = (stop) => [box.x + inset + ((box.width - 2 * inset) * stop) / last, box.y + box.height / 2];
  await page.evaluate(() => {
    const frame = () => requestAnimationFrame(frame);
    frame();
  });
  await page.mouse.move(...at(0));
  await page.mouse.down();
  await browser.startTracing(page, { categories: ['devtools.timeline', 'toplevel'] });
  for (const stop of [last, 0, last, 0, last, 0, last]) await page.mouse.move(...at(stop), { steps: last });
  const events = JSON.parse(await browser.stopTracing()).traceEvents;
  const tokens = await slider.getAttribute('aria-valuetext');
  await page.close();
  if (tokens !== '256') throw new Error(`the slider ended at ${tokens} tokens`);
  // Frames between two moves have nothing to do, so keep only the busiest one per move.
  const moved = (frames) => frames.sort((left, right) => right - left).slice(0, 7 * last);
  return [['script a frame while tokens are dragged, ms (12 nodes, 1,000 keys)', framesOf(events)], ['the same with style, layout and paint', framesOf(events, TASKS)]]
    .map(([what, frames]) => ({ ...byMedian(what, 0, moved(frames), STEP_BUDGET_MS), judged: percentile(moved(frames), 95), by: 'p95' }));
}

/** Times "Why?" from the click to the frame with its causes, and the frames in which its forks run. */
async function measureWhy(browser, address) {
  // The first command is the cause, so the forks replay all of the run's 10,000 events.
  const { fragment } = busy('', 0, 10_000_000, {
    cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 1 } },
    clients: clients(2),
    script: [
      { partition: [['A', 'B'], ['C']] },
      put('0ms', 'Client 1', 'cart', via(0)),
      ...Array.from({ length: 600 }, (_, place) => put(`${10 + place * 5}ms`, 'Client 1', `other ${place % 20}`, via(0))),
      get('3100ms', 'Client 2', 'cart', via(2)),
      { advance: '1s' },
    ],
  });
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  await page.goto(`${address}#${fragment}`);
  await page.getByTestId('ask-why').waitFor();
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  const times = await page.evaluate(async (count) => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const find = (selector) => document.querySelector(selector);
    const measured = [];
    while (measured.length < count) {
      const begin = performance.now();
      find('#ask-why').click();
      do await frame(); while (!find('.cause'));
      measured.push(performance.now() - begin);
      while (!find('.alternative')) await frame();
      // Nobody closes it in the frame that shows the result.
      await frame();
      find('[data-testid=close-why]').click();
      await frame();
    }
    return measured;
  }, STEPS);
  const frames = framesOf(JSON.parse(await browser.stopTracing()).traceEvents);
  await page.close();
  return [['an explanation in 10,000 events, ms', times, 200], ['script per frame while forks run, ms', frames, STEP_BUDGET_MS]]
    .map(([what, all, budget]) => ({ ...byMedian(what, 0, all, budget), judged: percentile(all, 95), by: 'p95' }));
}

/** Times "Compare settings" from the click to the finished table: nine settings of 1,000 visits. */
async function measureCompare(browser) {
  const measure = async (address) => {
    const page = await browser.newPage({ viewport: VIEWPORTS.desk });
    await page.goto(`${address}#workbench`);
    // An older build has the button in Setup.
    await page.locator('#open-rules').waitFor();
    await page.locator('#open-risks, #open-rules').first().click();
    const time = await page.getByTestId('compare-settings').first().evaluate(async (button) => {
      const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      const begin = performance.now();
      button.click();
      do await frame(); while (!document.querySelector('[data-testid=compare][data-state=done]'));
      return performance.now() - begin;
    });
    const cells = await page.getByTestId('compare-table').locator('button[title*="1,000"]').count();
    await page.close();
    if (cells !== 9) throw new Error(`${cells} settings got 1,000 visits, not nine`);
    return time;
  };
  return (await inTurns(COMPARE_RUNS, measure)).map((times, build) => byMedian('nine settings of 1,000 visits, ms', build, times, COMPARE_BUDGET_MS));
}

/** Returns true once the page's clock, such as "2 min 41.791 s", shows this many seconds. */
function hasPassed(until) {
  const [, minutes = 0, seconds] = document.querySelector('[data-testid=now]').textContent.match(/(?:(\d+)\smin\s)?([\d.]+)\ss/);
  return 60 * minutes + Number(seconds) >= until;
}

/** Times the frames of the open shop early and late, with a node down. */
async function measureTraffic(browser, address) {
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  await page.goto(`${address}#workbench`);
  await (await reveal(page, 'shop-switch')).click();
  await reveal(page, 'speed');
  await page.getByTestId('node-1').click();
  await page.getByTestId('kill-1').click();
  await page.keyboard.press('Escape');
  const measured = [];
  for (const second of TRAFFIC_SECONDS) {
    await page.getByTestId('speed').selectOption({ label: '16×' });
    await page.waitForFunction(hasPassed, second, { timeout: 120_000 });
    await page.getByTestId('speed').selectOption({ label: '1×' });
    const frames = framesOf(await traced(browser, page));
    if (frames.length < FRAMES_LEAST) throw new Error(`the shop drew only ${frames.length} frames after ${second} s`);
    measured.push({ ...byMedian(`script a frame, ms (50 visits a second, after ${second} s)`, 0, frames, FRAME_BUDGET_MS), judged: percentile(frames, 95), by: 'p95' });
  }
  await page.close();
  return measured;
}

/** Times the frames of the Load view with twelve nodes at 150 visits a second, once their queues are full. */
async function measureLoad(browser, address) {
  const cluster = { nodes: 12, ring: { from: 0, to: 359 }, capacity: 100 };
  const run = { version: 1, view: 'load', cluster, script: [{ traffic: { visits_per_second: 150, keys: 1_000 } }, { advance: '10s' }] };
  const page = await browser.newPage({ viewport: VIEWPORTS.desk });
  await page.goto(`${address}#at=10000000&run=${encodeURIComponent(JSON.stringify(run))}`);
  await page.getByTestId('load-rate').waitFor();
  await page.getByTestId('play').click();
  const frames = framesOf(await traced(browser, page));
  await page.close();
  if (frames.length < FRAMES_LEAST) throw new Error(`the Load view drew only ${frames.length} frames`);
  const row = byMedian('script a frame, ms (12 nodes, 150 visits a second)', 0, frames, FRAME_BUDGET_MS);
  return [{ ...row, judged: percentile(frames, 95), by: 'p95' }];
}

/** Times "How far does it scale?" from the click to the last point, while the shop keeps playing. */
async function measureScale(browser) {
  const measure = async (address) => {
    const page = await browser.newPage({ viewport: VIEWPORTS.desk });
    await page.goto(`${address}#workbench&view=load`);
    await page.getByTestId('load-begin').click();
    const time = await page.getByTestId('scale-switch').evaluate(async (button) => {
      const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      const begin = performance.now();
      button.click();
      do await frame(); while (!document.querySelector('[data-testid=scale][data-state=done]'));
      return performance.now() - begin;
    });
    await page.close();
    return time;
  };
  return (await inTurns(COMPARE_RUNS, measure)).map((times, build) => byMedian('the plot of 16 points, ms', build, times, SCALE_BUDGET_MS));
}

const browser = await chromium.launch(launchOptions());
let failed = false;
const frames = [ofEachBuild(measureFrames), ofEachBuild(measureKeys), ofEachBuild(measureTraffic, 1), ofEachBuild(measureLoad)];
const sequence = [measureSequenceFrames, measureChange];
const others = process.env.QUORUMSCOPE_ONLY_LOAD === 'true' ? [] : [measureSixNodes, ...frames, ofEachBuild(measureLongRun), ofEachBuild(measureWhy), measureCompare, measureScale, ...sequence, measureEdits, measureRisks, measurePanels];
const loads = process.env.QUORUMSCOPE_ONLY_PICTURES === 'true' ? [] : [measureVisits, measureLessonLink, measureSharedLink];
const usual = process.env.QUORUMSCOPE_ONLY_SEQUENCE === 'true' ? sequence : [...loads, measurePictures, ...others];
const chosen = process.env.QUORUMSCOPE_ONLY_STEPS === 'true' ? [measureSixNodes, measureEdits, measureRisks, measurePanels] : usual;
for (const measure of chosen) {
  try {
    for (const { text, fails } of judge(await measure(browser), ADDRESSES.length > 1)) {
      console.log(text);
      failed ||= fails;
    }
  } catch (error) {
    failed = true;
    console.error(`error: ${error.message}`);
  }
}
await browser.close();
process.exit(failed ? 1 : 0);
