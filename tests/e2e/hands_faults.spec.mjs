// Changing faults, the network and the cluster type from the page.

import { captionText, LAW, LINK_CHANGE, logLines, nodeIs, putsInFlight, silentReplicas, stores } from './checks.mjs';
import { THOROUGH } from './effort.mjs';
import { expect } from './fixtures.mjs';
import { story, storyEveryWay } from './hand.mjs';
import { axe, targets } from './helpers.mjs';
import { isLabeled, notifies, says } from './sentences.mjs';
import { opened } from './states.mjs';

const node = (page, number) => page.getByTestId(`node-${number}`);
const standing = (page) => page.locator('.standing-group');
const leastTarget = (hand) => (hand.way === 'touch' ? 44 : 24);

async function group(hand, page, member, number) {
  const choice = page.getByTestId(`group-node-${member}-${number}`).getByRole('radio');
  await hand.press(choice);
  await expect(choice).toBeChecked();
}

storyEveryWay('pointer', 'a node is killed, started again, paused, woken, and loses its disk', async (hand, page) => {
  await hand.open();
  for (const [action, state] of [['kill', 'down'], ['restart', 'up'], ['pause', 'paused'], ['resume', 'up'], ['wipe', 'up']]) {
    await hand.toNode(3, action);
    await nodeIs(page, 3, state);
    await isLabeled(node(page, 3), `stage: a node that is ${state}`, 'D');
  }
  await says(captionText(page), 'log: the third replica is wiped', 'D');
});

story('a dead node gets back an old disk, and another is replaced', async (hand, page) => {
  await hand.open();
  await hand.press('put-0');
  await hand.finish();
  await hand.toNode(3, 'kill');
  const menu = await hand.menuOf(3);
  await hand.type('disk-3', '0 s', menu);
  await says(captionText(page), 'log: a disk is restored', '0.000 s');
  await page.keyboard.press('Escape');
  await hand.toNode(1, 'kill');
  await hand.show('account');
  const told = await logLines(page).count();
  await hand.toNode(1, 'replace');
  await hand.show('account');
  await says(logLines(page).nth(told), 'log: one of two dead nodes is replaced', 'B');
  await says(captionText(page), 'log: a replacement waits for a dead node', 'D');
});

story('a node is cut off from all others, and reached again', async (hand, page) => {
  await hand.open();
  await hand.toNode(5, 'cut-off');
  await expect(page.getByTestId('partition-tag')).toBeVisible();
  await axe(page);
  await hand.toNode(5, 'heal');
  await expect(page.getByTestId('partition-tag')).toBeHidden();
});

// An ordinary run has these flows in faults.spec.mjs.
if (THOROUGH) {
  storyEveryWay('pointer', 'the clock of a node is set five seconds ahead', async (hand, page) => {
    await hand.open();
    const menu = await hand.menuOf(5);
    await hand.type('clock-node-5', '5 s', menu);
    await expect(page.locator('.nodes .status')).toContainText([/\+5 s/]);
    await hand.press('clock-slower-node-5', menu);
    await expect(page.locator('.nodes .status')).toContainText([/\+4 s/]);
    await axe(page);
  });

  story('where time-stamps decide, the clock of a client is set too', async (hand, page) => {
    await hand.open({ fragment: opened({ cluster: { preset: 'cassandra', nodes: 5 }, clients: ['Alice', 'Bob'] }, 0) });
    await hand.show('client-0');
    await hand.type('clock-client-0', 'soon');
    await notifies(page, 'warning', 'an invalid clock offset', 'soon');
    await axe(page);
    await hand.type('clock-client-0', '5 s');
    await expect(page.locator('.clients .clock-offset')).toHaveText(/\+5 s/);
  });

  storyEveryWay('keys', 'a partition in three groups is made, healed in part, and as a whole', async (hand, page) => {
    await hand.open();
    await hand.show('partition-card');
    for (const [member, number] of [[2, 2], [3, 2], [4, 3], [5, 3]]) await group(hand, page, member, number);
    await hand.press('partition-apply');
    await expect(standing(page)).toHaveCount(3);
    await axe(page);
    await targets(page, leastTarget(hand));
    await hand.press('heal-group-2');
    await expect(standing(page)).toHaveCount(2);
    await says(captionText(page), 'log: one group is healed', 'C', 'D');
    await hand.press('partition-heal-all');
    await expect(standing(page)).toHaveCount(0);
  });

  story('a partition one way lets messages through the other way', async (hand, page) => {
    await hand.open();
    await hand.press('one-way');
    await group(hand, page, 5, 2);
    await hand.press('partition-apply');
    await says(page.getByTestId('standing-2').locator('.standing-reach'), 'network: a group that hears nothing', '1');
    await hand.press('heal-group-2');
    await expect(standing(page)).toHaveCount(0);
  });
}

story('on all links messages are slow, some are lost, and some come twice', async (hand, page) => {
  await hand.open();
  await hand.press('get-0');
  await hand.finish();
  await hand.press('weather-storm');
  await says(page.getByTestId('weather-about'), 'network: a storm');
  await hand.choose('law-nodes', { value: LAW.fixed });
  await hand.type('delay-nodes-0', '0.2 s');
  await expect(captionText(page)).toContainText('200 ms');
  await hand.type('chance-loss', 'many');
  await notifies(page, 'warning', 'an invalid share', 'many');
  await axe(page);
  await hand.type('chance-loss', '0');
  await hand.type('chance-duplicate', '100');
  await expect(page.getByTestId('chance-duplicate')).toHaveValue('100 %');
  await hand.show('client-0');
  await hand.press('put-0');
  await hand.press('step-forward');
  await hand.show('flights');
  await expect(putsInFlight(page, 'B → D')).toHaveCount(2);
});

storyEveryWay('touch', 'on one link all messages are lost until it is cleared', async (hand, page) => {
  await hand.open();
  await hand.choose('link-from', { label: 'B' });
  await hand.choose('link-to', { label: 'D' });
  await hand.choose('link-change', { value: LINK_CHANGE.drop });
  await hand.press('link-apply');
  const rule = page.getByTestId('link-rule');
  await expect(rule).toContainText('B → D');
  await axe(page);
  await hand.show('client-0');
  await hand.press('put-0');
  await hand.finish();
  await hand.show('request');
  // D misses the put, and gets it later from a stand-in.
  await expect(silentReplicas(page)).toHaveText(['D']);
  await stores(page, 3, ['milk']);
  await hand.show('link-rule');
  await hand.press(rule.getByRole('button'));
  await expect(rule).toHaveCount(0);
  await hand.choose('link-change', { value: LINK_CHANGE.delay });
  await hand.type('link-amount', '2 s');
  await says(rule.locator('.standing-words > span'), 'network: a delayed link', '2 s');
});

storyEveryWay('touch', 'the cluster becomes like Cassandra; a rule of it is changed, and changed back', async (hand, page) => {
  await hand.open();
  await hand.choose('setup-system', { label: 'Cassandra' });
  await hand.show('choose-read_repair');
  const rule = page.getByTestId('knob-read_repair');
  const usual = await page.getByTestId('choose-read_repair').inputValue();
  await hand.choose('choose-read_repair', { label: 'none' });
  await expect(rule.locator('.knob-usual')).toContainText('Cassandra');
  await axe(page);
  await targets(page, leastTarget(hand));
  await hand.press('reset-knobs');
  await expect(rule.locator('.knob-usual')).toHaveCount(0);
  await expect(page.getByTestId('choose-read_repair')).toHaveValue(usual);
});

story('nodes and clients are named, and one more node joins', async (hand, page) => {
  await hand.open();
  await hand.show('system');
  await hand.type('node-names', 'Sx, Sy, Sx');
  await notifies(page, 'error', 'a node is named twice', 'Sx');
  await axe(page);
  await hand.type('node-names', 'Sx, Sy, Sz');
  await expect(page.locator('.node-button')).toHaveCount(3);
  await expect(node(page, 0)).toHaveAccessibleName(/\bSx\b/);
  await hand.type('client-names', 'Ann, Ben');
  await expect(page.locator('.client-name')).toHaveText(['Ann', 'Ben']);
  await hand.press('action-join');
  await expect(page.locator('.node-button')).toHaveCount(4);
});
