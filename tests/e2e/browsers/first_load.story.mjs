// A first visit with the second part of the Wasm binary delayed. first_load.spec.mjs covers more cases in
// Chromium.

import { PAUSED } from '../checks.mjs';
import { blockedCalls, slowHost } from '../slow_host.mjs';
import { expect, named, test } from './reader.mjs';

test('kill, put, get, play and step never freeze while the second part is late @split', async ({ reader }) => {
  const host = await slowHost();
  await reader.visit.goTo(host.address);
  await reader.sees(named('first-minute'));
  await reader.watchForFaults();
  await reader.click('node-1');
  for (const beat of ['saved', 'returned', 'conflict', 'merged']) {
    await reader.sees(`[data-beat=${beat}]`);
    await reader.click(beat === 'merged' ? 'skip' : 'first-onward');
  }
  await reader.sees('.loading-status:not(:empty)');
  host.release();
  await reader.click('put-0');
  await reader.click('step-back');
  await reader.sees(PAUSED);
  expect(await reader.visit.read(blockedCalls)).toEqual([]);
});

test('a click on the picture is carried out once the program runs @split', async ({ reader }) => {
  const host = await slowHost('_bg.wasm');
  await reader.visit.goTo(host.address);
  await reader.watchForFaults();
  await reader.clickOn('[data-stands-for=node-1][style]');
  host.release();
  await reader.sees('.node.state-down');
  expect(await reader.visit.read(blockedCalls)).toEqual([]);
});
