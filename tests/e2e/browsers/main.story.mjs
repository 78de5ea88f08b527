// The main user flows, run in every browser.

import { PAUSED } from '../checks.mjs';
import { expect, named, test } from './reader.mjs';

const converged = `${named('agreement')}[data-agreement=converged]`;
/** Selects the key's three replicas and any stand-ins. */
const holders = '.replica-rows > li';

test('a put plays by itself until its quorum has stored it', async ({ reader }) => {
  await reader.open();
  await reader.choose('speed', '6');
  await reader.click('put-0');
  await reader.isSaved();
  await reader.click('unfold-log');
  await reader.sees('.is-outcome .log-text', 'Alice');
  await reader.showKey();
  await reader.sees(converged);
  await reader.sees(PAUSED);
});

test('a killed replica gets its copy from a stand-in once it is back', async ({ reader }) => {
  await reader.open();
  const [first, second] = await reader.replicas();
  await reader.choose('coordinator-0', String(first));
  await reader.toNode(second, 'kill');
  await reader.click('put-0');
  await reader.finish();
  await reader.isSaved();
  await reader.showKey();
  await reader.counts(holders, 4);
  await reader.toNode(second, 'restart');
  await reader.finish();
  await reader.showKey();
  await reader.counts(holders, 3);
  await reader.sees(converged);
});

test('two clients conflict, and one merges both carts', async ({ reader }) => {
  await reader.open();
  await reader.click('put-0');
  await reader.click('put-1');
  await reader.finish();
  await reader.click('get-0');
  await reader.finish();
  await reader.click('open-client-0');
  await reader.counts(`${named('siblings-0')} .sibling-cart`, 2);
  await reader.hasVersions(2);
  await reader.click('merge-0');
  await reader.finish();
  await reader.hasVersions(1);
});

/** Captures the page's text and stage, accurate to a tenth of a pixel. */
async function moment(reader) {
  await reader.click('unfold-log');
  await reader.sees(named('account'));
  const logged = await reader.texts(named('account'));
  await reader.showKey();
  const shown = await reader.texts(['now', 'replicas'].map(named).join());
  const drawn = await reader.visit.read(() => {
    const picture = document.querySelector('.stage-picture').cloneNode(true);
    // A piece flies in, or makes way, only if the user saw the change. It ends in the same place either way.
    for (const piece of picture.querySelectorAll('.enters, .glides, .glides-again')) {
      piece.removeAttribute('class');
      piece.style.cssText = '';
    }
    return picture.innerHTML;
  });
  return [...logged, ...shown, drawn];
}

test('steps are taken back, and forward again to the same picture', async ({ reader }) => {
  await reader.open();
  await reader.click('put-0');
  await reader.finish();
  const seen = [];
  for (let count = 0; count < 6; count += 1) {
    seen.push(await moment(reader));
    await reader.press('ArrowLeft');
  }
  while (seen.length > 0) {
    await reader.press('ArrowRight');
    expect(await moment(reader)).toEqual(seen.pop());
  }
  await reader.press('Home');
  await reader.sees(named('now'), '0.000 s');
});

test('a shared link opens the same run at the same moment', async ({ reader }) => {
  await reader.open();
  await reader.click('put-0');
  await reader.click('put-1');
  await reader.finish();
  await reader.press('ArrowLeft', 4);
  await reader.click('share');
  const address = () => reader.visit.read(() => location.hash.slice(1));
  await expect.poll(address).toContain('at=');
  const [fragment, here] = [await address(), await moment(reader)];
  await reader.visit.goTo('about:blank');
  await reader.open(fragment);
  await reader.sees(PAUSED);
  expect(await moment(reader)).toEqual(here);
  await reader.finish();
  await reader.hasVersions(2);
});
