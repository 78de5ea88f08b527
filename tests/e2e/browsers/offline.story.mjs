// The service worker in Firefox. ../offline.spec.mjs covers more cases in Chromium.

import { Host, SECOND_RELEASE } from '../own_host.mjs';
import { expect, named, test } from './reader.mjs';

async function visitOnce(reader) {
  const host = await Host.start();
  await reader.visit.goTo(`${host.address}#scene=1`);
  await reader.sees('html[data-offline]');
  return host;
}

test('after one visit, everything opens without the host @offline @split', async ({ reader }) => {
  const host = await visitOnce(reader);
  expect(host.sent).toEqual([...new Set(host.sent)]);
  host.stop();
  // A new query makes the browser load the page again.
  await reader.visit.goTo(`${host.address}guide.html`);
  await reader.sees('figure svg', ' ');
  await reader.visit.goTo(`${host.address}?1#lesson=cap`);
  await reader.sees(named('lesson-onward'));
  await reader.visit.goTo(`${host.address}?2#story=Kill B; Alice puts 1`);
  await reader.counts(named('step'), 2);
  await reader.visit.goTo(`${host.address}?3#preset=riak`);
  await reader.watchForFaults();
  await reader.click('put-0');
  await reader.counts(named('step'), 1);
});

test('an open tab keeps its release until it loads again @offline @split', async ({ reader }) => {
  const host = await visitOnce(reader);
  host.hasSecondRelease = true;
  await reader.visit.read(() => location.assign('#lesson=quorum'));
  await reader.sees(named('lesson-onward'));
  expect((await reader.texts('#app')).join()).not.toContain(SECOND_RELEASE);
  await reader.visit.goTo(`${host.address}?again#lesson=quorum`);
  await reader.sees('#app', SECOND_RELEASE);
  await reader.watchForFaults();
  await reader.sees('html[data-offline]');
});
