// Saves a picture of each view and task for the docs. Run it with `cargo xtask screens --views`.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { launchOptions, SCREENS } from './browser.mjs';
import { open } from './helpers.mjs';
import { opened } from './states.mjs';
import { TASKS } from './task_pictures.mjs';

const key = 'cart:42';
const network = { latency: { fixed: '10ms' }, client_latency: { fixed: '10ms' } };
const put = (at, client, via, value) => ({ at, put: { client, key, via, value } });
const get = (at, client, via) => ({ at, get: { client, key, via } });
const threeNodes = (r, w) => ({
  nodes: 3, preference: { '*': ['A', 'B', 'C'] }, quorum: { n: 3, r, w }, quorum_mode: 'strict', read_repair: 'none',
});

/** Each view's run, the time at which it makes its point, and the window's height if it needs its own. */
const VIEWS = {
  // A put reaches its quorum with one of the key's three replicas down.
  ring: {
    ms: 290,
    cluster: { nodes: 6, ring: { from: 0, to: 359 }, positions: { [key]: 25 } },
    script: [put('0ms', 'Alice', 'B', ['milk']), { at: '100ms', crash: ['B'] }, put('100ms', 'Alice', 'C', ['milk', 'eggs'])],
  },
  // A replica misses a put, and a get repairs it.
  sequence: {
    ms: 2_200,
    height: 560,
    cluster: { ...threeNodes(2, 2), hinted_handoff: false, read_repair: undefined },
    script: [
      put('0ms', 'Alice', 'A', ['milk']),
      { at: '100ms', crash: ['C'] },
      put('100ms', 'Alice', 'A', ['milk', 'eggs']),
      { at: '2s', restart: ['C'] },
      get('2100ms', 'Bob', 'C'),
    ],
  },
  // The write's quorum and the read's share one node.
  quorum: {
    ms: 2_200,
    height: 600,
    cluster: { ...threeNodes(2, 2), hinted_handoff: false },
    script: [
      put('0ms', 'Alice', 'A', ['milk']),
      { at: '100ms', crash: ['C'] },
      put('100ms', 'Alice', 'A', ['milk', 'eggs']),
      { at: '2s', restart: ['C'] },
      { crash: ['A'] },
      get('2100ms', 'Bob', 'C'),
    ],
  },
  // Two writes descend from one version, and neither from the other.
  versions: {
    ms: 400,
    cluster: threeNodes(2, 2),
    script: [
      put('0ms', 'Alice', 'A', ['milk']),
      get('100ms', 'Bob', 'C'),
      put('200ms', 'Alice', 'B', ['milk', 'eggs']),
      put('200ms', 'Bob', 'C', ['milk', 'jam']),
      get('300ms', 'Alice', 'A'),
    ],
  },
  // Bob misses a finished write, which is sequential but not linearizable.
  history: {
    ms: 1_000,
    cluster: threeNodes(1, 1),
    clients: ['Alice', 'Bob', 'Carol'],
    script: [
      put('0ms', 'Alice', 'A', ['milk']),
      { at: '100ms', link: { from: 'A', to: 'C', delay: '300ms' } },
      put('100ms', 'Alice', 'A', ['milk', 'eggs']),
      get('115ms', 'Carol', 'B'),
      get('200ms', 'Bob', 'C'),
      get('600ms', 'Bob', 'C'),
    ],
  },
  // A join moves only some of the keys.
  keys: { ms: 5_000, cluster: { nodes: 5, virtual_nodes: 4 }, script: [{ fill: 300 }, { at: '1s', join: ['F'] }] },
  // Seven hashes find the one cart that differs.
  repair: {
    ms: 1_000,
    cluster: { ...threeNodes(2, 2), merkle_tree: 'binary-8' },
    script: [
      ...[1, 3, 4, 5, 7, 10, 17, 19].map((cart) => ({ seed: { key: `cart:${cart}`, value: ['milk'] } })),
      { wipe: { nodes: ['B'], key: 'cart:10' } },
      { anti_entropy: { between: ['A', 'B'] } },
    ],
  },
  // With this seed, the nodes that know of a join double in each round.
  gossip: {
    ms: 2_900,
    seed: 23,
    cluster: { nodes: 7, gossip: { every: '1s' }, gossip_only: true },
    script: [{ join: ['H'] }],
  },
  // A hot cart fills its three replicas while the other nodes idle.
  load: {
    ms: 4_000,
    height: 825,
    cluster: { nodes: 8, virtual_nodes: 16, capacity: 100 },
    script: [{ traffic: { visits_per_second: 50, keys: 1_000, hot_percent: 60 } }],
  },
};

/** Rounds the rare colors at the edges of shapes, so that the file compresses well. Fills keep their color. */
function shrunk(screenshot) {
  const picture = PNG.sync.read(screenshot);
  const pixels = new Uint8Array(picture.data);
  const palette = gifenc.quantize(pixels, 256);
  const colors = new Uint32Array(pixels.buffer);
  const counts = new Map();
  for (const color of colors) counts.set(color, (counts.get(color) ?? 0) + 1);
  gifenc.applyPalette(pixels, palette).forEach((nearest, at) => {
    if (counts.get(colors[at]) < 200) picture.data.set(palette[nearest], at * 4);
  });
  // The default filters and run-length coding suit photographs, not flat colors.
  return PNG.sync.write(picture, { colorType: 2, filterType: 0, deflateStrategy: 0 });
}

const folder = process.argv[2];
mkdirSync(folder, { recursive: true });
const browser = await chromium.launch(launchOptions());
for (const [view, { ms, height = 660, script, ...run }] of Object.entries(VIEWS)) {
  const page = await browser.newPage({ locale: 'en-GB', timezoneId: 'UTC' });
  const scenario = { view, network, clients: ['Alice', 'Bob'], ...run, script: [...script, { advance: `${ms}ms` }] };
  // The stage is 800 px wide in this window.
  SCREENS.docs = { width: 1_096, height };
  await open(page, { viewport: 'docs', calm: true, fragment: opened(scenario, ms * 1_000) });
  await expect(page.locator('.stage')).toHaveAttribute('data-view', view);
  const path = join(folder, `${view}.png`);
  writeFileSync(path, shrunk(await page.getByTestId('stage').screenshot({ animations: 'disabled' })));
  console.log(path);
  await page.close();
}
for (const [name, prepare] of Object.entries(TASKS)) {
  const page = await browser.newPage({ locale: 'en-GB', timezoneId: 'UTC' });
  await prepare(page, folder);
  await page.mouse.move(0, 0);
  const path = join(folder, `${name}.png`);
  writeFileSync(path, shrunk(await page.screenshot({ animations: 'disabled' })));
  console.log(path);
  await page.close();
}
await browser.close();
