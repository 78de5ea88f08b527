// Manipulating messages and branches.

import { clientIs, messageIs, nodeIs, outcomeIs, putsInFlight, silentReplicas, stores } from './checks.mjs';
import { expect } from './fixtures.mjs';
import { story, storyEveryWay } from './hand.mjs';
import { axe, targets } from './helpers.mjs';
import { notifies, says } from './sentences.mjs';

const card = (page) => page.getByTestId('message-inspector');
const end = (page) => page.getByTestId('message-end');
const leastTarget = (hand) => (hand.way === 'touch' ? 44 : 24);

/** Starts Alice's put and opens the message to the third replica. */
async function openCopy(hand, page) {
  await hand.open();
  await hand.press('put-0');
  await hand.press('step-forward');
  await stores(page, 3, []);
  await selectCopy(hand, page);
}

async function selectCopy(hand, page) {
  await hand.show('flights');
  await hand.press(putsInFlight(page, 'B → D').first());
  await expect(card(page)).toContainText('B → D');
}

storyEveryWay('touch', 'a message is held, released, delayed, duplicated, and delivered at once', async (hand, page) => {
  await openCopy(hand, page);
  await hand.press('hold');
  await messageIs(page, 'held');
  await hand.press('release');
  await expect(end(page)).toHaveText(/^0\.0\d\d s$/);
  await hand.type('delay-field', '0.2 s');
  await expect(end(page)).toHaveText('0.200 s');
  await hand.press('duplicate');
  await hand.show('flights');
  await expect(putsInFlight(page, 'B → D')).toHaveCount(2);
  await selectCopy(hand, page);
  await axe(page);
  await targets(page, leastTarget(hand));
  await hand.press('deliver');
  await messageIs(page, 'arrived');
  await stores(page, 3, ['milk']);
});

story('a message is dropped, and its replica gets the put from a stand-in', async (hand, page) => {
  await openCopy(hand, page);
  await hand.press('drop');
  await messageIs(page, 'lost', 'dropped');
  await hand.finish();
  await outcomeIs(page, 'ok');
  await expect(silentReplicas(page)).toHaveText(['D']);
  await stores(page, 3, ['milk']);
});

story('dropping a past message keeps the original branch', async (hand, page) => {
  await hand.open();
  await hand.press('put-0');
  await hand.finish();
  await hand.show('account');
  // The second line says that the request has reached its coordinator.
  await hand.press(page.locator('.log-line').nth(1));
  await expect(card(page)).toContainText('Alice → B');
  await axe(page);
  await hand.press('never-happened');
  await expect(page.getByTestId('caption')).toHaveAttribute('data-compares');
  await clientIs(page, 0, 'unknown');
  await hand.press('branches');
  await expect(page.locator('.branch-name')).toHaveCount(2);
  await says(page.locator('.branch-name'), 'branches: names without a request', 'B');
  await hand.press('branch-0');
  await hand.finish();
  await outcomeIs(page, 'ok');
});

storyEveryWay('touch', 'all messages are held, and a put succeeds as they are delivered one by one', async (hand, page) => {
  await hand.open({ plays: true });
  await hand.press('hold-all');
  await hand.show('client-0');
  await hand.press('put-0');
  await hand.show('waiting');
  const waiting = (kind) => page.getByTestId('waiting').locator(`[data-kind=${kind}]`).getByTestId(/^deliver-/);
  const copies = waiting('replica-put');
  await expect(copies).toHaveCount(2);
  await clientIs(page, 0, 'waiting');
  await axe(page);
  await targets(page, leastTarget(hand));
  await hand.press(copies.first());
  await expect(copies).toHaveCount(1);
  await hand.press(waiting('stored'));
  await clientIs(page, 0, 'ok');
  await expect(copies, 'the other copy waits still').toHaveCount(1);
});

storyEveryWay('keys', 'a kill is taken back and done again; branches are named, listed, shown and deleted', async (hand, page) => {
  await hand.open();
  await hand.press('put-0');
  await hand.finish();
  await hand.toNode(3, 'kill');
  await nodeIs(page, 3, 'down');
  await hand.press('undo');
  await nodeIs(page, 3, 'up');
  await hand.press('redo');
  await nodeIs(page, 3, 'down');
  await hand.press('undo');
  await hand.show('client-1');
  await expect(page.getByTestId('node-menu')).toBeHidden();
  await hand.press('put-1');
  const inSecondRow = (id) => page.locator('.branch-row').nth(1).getByTestId(id);
  const branches = page.getByTestId('branches');
  await hand.press('branches');
  await hand.type('branch-name', 'All are up');
  await expect(page.locator('.branch-name')).toHaveText([/./, 'All are up']);
  // On a phone, the key's handle has scrolled halfway under the top bar, and axe would measure only the half that shows.
  await page.evaluate(() => scrollBy(0, -60));
  await axe(page);
  await targets(page, leastTarget(hand));
  await hand.press('branch-0');
  await nodeIs(page, 3, 'down');
  await hand.press('branches');
  await hand.press(inSecondRow(/^doom-branch/));
  await says(page.locator('.branch-question'), 'branches: confirm deleting', 'All are up');
  await hand.press(inSecondRow(/^keep-branch/));
  await hand.press(inSecondRow(/^doom-branch/));
  await hand.press(inSecondRow(/^delete-branch/));
  await notifies(page, 'information', 'a branch is deleted', 'All are up');
  await expect(branches).toBeHidden();
  await nodeIs(page, 3, 'down');
});

story('acting in the past shows where to find the old branch', async (hand, page) => {
  await hand.open();
  await hand.press('put-0');
  await hand.finish();
  await hand.press('step-back');
  await hand.press('step-back');
  await expect(page.getByTestId('past-note')).toBeVisible();
  await hand.toNode(3, 'pause');
  await notifies(page, 'information', 'a pause in the past', 'D');
  await axe(page);
  await hand.press('branches');
  await hand.press('branch-0');
  await nodeIs(page, 3, 'up');
  await hand.finish();
  await outcomeIs(page, 'ok');
});
