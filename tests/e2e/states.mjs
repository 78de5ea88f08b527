// The page states used for checks and screenshots, and how to reach each.

import { deflateRawSync } from 'node:zlib';
import * as runs from './runs.mjs';

/** Returns the URL fragment that opens a run at `at` microseconds. */
export const opened = (run, at) => `at=${at}&run=${encodeURIComponent(JSON.stringify({ version: 1, ...run }))}`;
const clients = ['Alice', 'Bob'];
const put = (client, key, value) => ({ put: { client, key, value, via: 'A' } });

/** A joining node receives keys before gossip has reached every node. */
const JOINING = {
  cluster: { preset: 'cassandra', nodes: 5 },
  clients,
  script: [
    ...['cart:42', 'cart:43', 'cart:44', 'cart:45'].map((key) => put('Alice', key, ['milk'])),
    { at: '5s', join: ['F'] },
  ],
};

/** A second leader is promoted while the first is unavailable, without fencing. */
const TWO_LEADERS = {
  cluster: { preset: 'mysql', nodes: 5, leader: 'A' },
  clients,
  script: [
    put('Alice', 'cart:42', ['milk']),
    { at: '1s', partition: [['A', 'Alice'], ['B', 'C', 'D', 'E', 'Bob']] },
    { at: '1100ms', promote: { node: 'B', fence: false } },
    { at: '1200ms', put: { client: 'Alice', key: 'cart:42', value: ['milk', 'eggs'], via: 'A' } },
    { at: '1200ms', put: { client: 'Bob', key: 'cart:42', value: ['milk', 'jam'], via: 'B' } },
  ],
};

/** Two clients each write one cell of a row. */
const ROW = {
  cluster: { preset: 'cassandra', nodes: 5 },
  clients,
  script: [
    put('Alice', 'user:7', { name: 'Ada', town: 'London' }),
    { at: '200ms', ...put('Bob', 'user:7', { town: 'Paris' }) },
    { at: '400ms', get: { client: 'Alice', key: 'user:7', via: 'C' } },
  ],
};

/** A stale read: R = W = 1, and one link is slow. */
export const STALE = {
  cluster: {
    nodes: ['A', 'B', 'C'], preference: { '*': ['A', 'B', 'C'] }, quorum: { n: 3, r: 1, w: 1 }, read_repair: 'none',
  },
  network: { latency: { fixed: '4ms' }, client_latency: { fixed: '2ms' } },
  clients,
  script: [
    put('Alice', 'cart:42', ['milk']),
    { at: '100ms', link: { from: 'A', to: 'B', delay: '40ms' } },
    { at: '120ms', get: { client: 'Alice', key: 'cart:42', via: 'A' } },
    { at: '140ms', ...put('Alice', 'cart:42', ['milk', 'eggs']) },
    { at: '149ms', get: { client: 'Bob', key: 'cart:42', via: 'B' } },
  ],
};

/** A client whose clock is five seconds fast writes first, so the later write is lost. */
export const FAST_CLOCK = {
  cluster: { preset: 'cassandra', nodes: ['A', 'B', 'C', 'D'] },
  clients,
  script: [
    { skew: { client: 'Alice', offset: '5s' } },
    { skew: { node: 'C', offset: '-200ms' } },
    put('Alice', 'cart:42', ['milk']),
    { at: '200ms', put: { client: 'Bob', key: 'cart:42', value: ['bread'], via: 'B' } },
    { at: '400ms', get: { client: 'Bob', key: 'cart:42', via: 'A' } },
  ],
};

/** Three groups that cannot reach each other; the clients are in two of them. */
export const IN_THREE = {
  cluster: { nodes: ['Sx', 'Sy', 'Sz', 'Su', 'Sv'] },
  clients,
  script: [
    { put: { client: 'Alice', key: 'cart:42', value: ['milk'], via: 'Sx' } },
    { at: '1s', partition: [['Sx', 'Sy', 'Alice'], ['Sz', 'Su', 'Bob'], ['Sv']] },
    { skew: { node: 'Sx', offset: '5s' } },
    { at: '1100ms', put: { client: 'Alice', key: 'cart:42', value: ['milk', 'eggs'], via: 'Sx' } },
  ],
};

/** A one-way partition between two groups. */
const ONE_WAY = {
  cluster: { nodes: 6 },
  clients,
  script: [
    put('Alice', 'cart:42', ['milk']),
    { at: '1s', partition: { from: ['A', 'B', 'C', 'Alice', 'Bob'], to: ['D', 'E', 'F'] } },
  ],
};

/** Riak before 2.0: siblings under one clock. */
export const SHARED_CLOCK = {
  cluster: { preset: 'riak', versioning: 'vector-clock', nodes: 5 },
  clients,
  script: [
    put('Alice', 'cart:42', ['milk']),
    { at: '100ms', put: { client: 'Bob', key: 'cart:42', value: ['bread'], via: 'B' } },
    { at: '200ms', get: { client: 'Bob', key: 'cart:42', via: 'C' } },
  ],
};

/** Returns operation `number`. Alice writes and Bob reads, except for one blind write by Bob that Alice merges. */
const operation = (number) => {
  const key = 'cart:42';
  if (number === 41) return { put: { client: 'Bob', key, value: ['jam'] } };
  if (number === 42) return { get: { client: 'Alice', key } };
  if (number === 43) return { merge: { client: 'Alice', key, rule: 'union' } };
  return number % 2 === 0 ? { put: { client: 'Alice', key, value: ['milk', `${number}`] } } : { get: { client: 'Bob', key } };
};

/** Returns a run of `count` operations, 40 ms apart. */
export const operations = (count) => ({
  clients,
  script: Array.from({ length: count }, (_, number) => ({ at: `${number * 40}ms`, ...operation(number) })),
});

/** Sixty operations, one of which creates siblings. */
export const OPERATIONS = operations(60);

/** Returns a run with `nodes` nodes, one crash and a put. */
export const crowd = (nodes) => ({
  seed: 42,
  cluster: { nodes, virtual_nodes: 4 },
  clients,
  script: [{ crash: ['D'] }, put('Alice', 'cart:42', ['milk', 'eggs']), { run_until: 'idle' }],
});

/** Returns a run on six nodes with four tokens each, where B, C and F are the cart's replicas. */
const onSix = (script, cluster = {}, network = {}) => ({
  seed: 42,
  cluster: { nodes: 6, virtual_nodes: 4, ...cluster },
  network: { latency: { fixed: '10ms' }, client_latency: { fixed: '10ms' }, ...network },
  clients,
  script: [...script, { run_until: 'idle' }],
});
const write = (at, client, value, via = 'C') => ({ at, put: { client, key: 'cart:42', value, via } });
const read = (at, client, via) => ({ at, get: { client, key: 'cart:42', via } });
const MILK = write('0ms', 'Alice', ['milk']);
const EGGS = write('1s', 'Alice', ['milk', 'eggs']);
const CRASH = { at: '900ms', crash: ['B'] };

/** Links to moments that must be understandable from the stage alone. */
export const MOMENTS = {
  put: opened(onSix([MILK, EGGS]), 1_015_000),
  refusal: opened(onSix([MILK, CRASH, { suspect: { node: 'C', peer: 'B' } }, EGGS], { quorum: { n: 3, r: 1, w: 3 }, quorum_mode: 'strict' }), 1_100_000),
  siblings: opened(onSix([MILK, read('500ms', 'Bob', 'F'), EGGS, write('1s', 'Bob', ['milk', 'jam'], 'F'), read('2s', 'Alice', 'F')]), 2_100_000),
  stale: opened(
    onSix([MILK, { at: '900ms', link: { from: 'C', to: 'F', delay: '100ms' } }, EGGS, read('1030ms', 'Bob', 'F')], { quorum: { n: 3, r: 1, w: 1 }, read_repair: 'none' }),
    1_065_000,
  ),
  hint: opened(onSix([MILK, CRASH, EGGS]), 3_000_000),
  partition: opened(onSix([MILK, { at: '900ms', partition: [['E', 'F', 'Alice'], ['A', 'B'], ['C', 'D', 'Bob']] }, write('1s', 'Alice', ['milk', 'eggs'], 'F')]), 4_000_000),
  storm: opened(
    onSix([MILK, write('5ms', 'Bob', ['jam'], 'F'), read('10ms', 'Alice', 'A'), read('15ms', 'Bob', 'D')], {}, { latency: { uniform: ['10ms', '80ms'] }, loss: '1/4' }),
    48_000,
  ),
  leader: opened(
    onSix([write('0ms', 'Alice', ['milk'], 'A'), { at: '500ms', crash: ['A'] }, { promote: { node: 'C' } }, EGGS], { preset: 'mysql', nodes: 4, leader: 'A' }),
    1_100_000,
  ),
  twelve: opened(crowd(12), 2_000_000),
  'sixty-four': opened(crowd(64), 2_000_000),
};

/** Twelve nodes with a slow one, a hot cart and full queues. */
const OVERLOADED = {
  view: 'load',
  cluster: { nodes: 12, ring: { from: 0, to: 359 }, capacity: 100 },
  script: [{ capacity: { node: 'B', per_second: 20 } }, { traffic: { visits_per_second: 100, keys: 1_000, hot_percent: 25 } }, { advance: '3s' }],
};

const book = (at, client, via) => ({ at, put: { client, key: 'seat', value: [client], via, if: { absent: true } } });
/** Bob's transaction overtakes Alice's. */
const CONTENDED = { view: 'quorum', ...onSix([book('0ms', 'Alice', 'A'), book('25ms', 'Bob', 'C')], { preset: 'cassandra', nodes: 3 }) };

const change = (at, kind, client, via, fields) => ({ at, [kind]: { client, key: 'cart:42', via, ...fields } });
const merging = (script) => ({ view: 'versions', ...onSix(script, { preset: 'riak', nodes: 3 }) });
/** Alice removes the eggs while Bob adds them again. */
const ADD_WINS = merging([
  change('0ms', 'add', 'Alice', 'A', { item: 'eggs' }),
  change('100ms', 'remove', 'Alice', 'A', { item: 'eggs' }),
  change('100ms', 'add', 'Bob', 'C', { item: 'eggs' }),
]);
const COUNTED = merging([change('0ms', 'increment', 'Alice', 'A', { by: 3 }), change('0ms', 'increment', 'Bob', 'C', { by: -1 })]);

const packed = (json) => deflateRawSync(JSON.stringify(json)).toString('base64url');
const assignment = { title: 'Week 3', lessons: [{ key: 'quorum' }], practice: { ring: 2 } };
const ASSIGNMENT = packed(assignment);
const HAND_IN = packed({ assignment, work: { student: 'Zoë', practice: { ring: { 1: { nodes: ['A'] } } } } });

async function startHomework(page) {
  await page.getByTestId('student-name').fill('Zoë');
  await page.keyboard.press('Enter');
  await page.getByTestId('hand-in').waitFor();
}

/** Each state has a name, setup steps and an optional link. */
export const STATES = [
  { name: 'idle', steps: async () => {} },
  { name: 'mid-put', steps: runs.midPut },
  { name: 'node-down', steps: runs.hintForDown },
  { name: 'siblings', steps: runs.siblings },
  { name: 'repair', steps: runs.repair },
  { name: 'deleted', steps: runs.deleted },
  { name: 'partition', steps: runs.partition },
  { name: 'branches', steps: runs.branches },
  { name: 'joining', fragment: opened(JOINING, 5_400_000), steps: async () => {} },
  { name: 'two-leaders', fragment: opened(TWO_LEADERS, 1_300_000), steps: async () => {} },
  { name: 'row', fragment: opened(ROW, 500_000), steps: runs.finish },
  { name: 'stale', fragment: opened(STALE, 170_000), steps: runs.finish },
  { name: 'fast-clock', fragment: opened(FAST_CLOCK, 600_000), steps: runs.finish },
  { name: 'shared-clock', fragment: opened(SHARED_CLOCK, 400_000), steps: runs.finish },
  { name: 'in-three', fragment: opened(IN_THREE, 1_106_000), steps: async () => {} },
  { name: 'in-three-card', fragment: opened(IN_THREE, 1_106_000), steps: runs.showPartition },
  { name: 'one-way', fragment: opened(ONE_WAY, 1_000_000), steps: async () => {} },
  { name: 'clock-menu', fragment: opened(IN_THREE, 1_106_000), steps: (page) => page.getByTestId('node-0').click() },
  { name: 'three-puts', steps: (page) => runs.threePuts(page, [0, 1, 2]) },
  { name: 'sixty-operations', fragment: opened(OPERATIONS, 1_200_000), steps: async () => {} },
  { name: 'overloaded', fragment: opened(OVERLOADED, 3_000_000), steps: async () => {} },
  { name: 'sequence', fragment: opened({ ...STALE, view: 'sequence' }, 170_000), steps: runs.finish },
  { name: 'contended', fragment: opened(CONTENDED, 400_000), steps: async () => {} },
  { name: 'add-wins', fragment: opened(ADD_WINS, 200_000), steps: async () => {} },
  { name: 'counted', fragment: opened(COUNTED, 100_000), steps: async () => {} },
  { name: 'own-clocks', fragment: 'clocks=a=(1,0,0);b=(2,0,0);c=(1,1,0);d=(2,1,0);e=(1,0,1)', steps: async () => {} },
  { name: 'error', fragment: 'at=0&run={', steps: async () => {} },
  { name: 'node-menu', steps: runs.openNodeMenu },
  { name: 'more-menu', steps: (page) => runs.openMenu(page, 'more') },
  { name: 'system', steps: runs.openSystem },
  { name: 'network', steps: runs.openNetwork },
  { name: 'help', steps: runs.openHelp },
  { name: 'homework-set', fragment: `homework=${ASSIGNMENT}`, steps: (page) => page.getByTestId('homework-link').waitFor() },
  { name: 'homework-checklist', fragment: `assignment=${ASSIGNMENT}`, steps: startHomework },
  { name: 'homework-receipt', fragment: `handin=${HAND_IN}`, steps: (page) => page.getByTestId('hand-in-receipt').waitFor() },
  {
    name: 'homework-marks',
    fragment: `handin=${HAND_IN}`,
    steps: async (page) => {
      await page.getByTestId('receipt-mark').click();
      await page.getByTestId('marks-row').waitFor();
    },
  },
  { name: 'homework-paper', fragment: `print=${ASSIGNMENT}`, steps: (page) => page.getByTestId('paper').waitFor() },
  { name: 'revision-sheet', fragment: 'revision', steps: (page) => page.getByTestId('paper').waitFor() },
  { name: 'panic', steps: runs.panic, fails: true },
];

export const stateOf = (name) => STATES.find((state) => state.name === name);
