// Using the presenter view, and using controls during playback.

import { isPaused, isPlaying } from './checks.mjs';
import { expect } from './fixtures.mjs';
import { story, storyEveryWay } from './hand.mjs';
import { axe, targets } from './helpers.mjs';
import { isLabeled } from './sentences.mjs';
import { opened } from './states.mjs';

/** A slow network, on which a put takes seconds. */
const SLOW = {
  fragment: opened({ network: { latency: { fixed: '400ms' }, client_latency: { fixed: '400ms' } }, clients: ['Alice', 'Bob'] }, 0),
  plays: true,
};

storyEveryWay('keys', 'the presenter view hides the header and the details, time goes on in it, and they come back', async (hand, page) => {
  await hand.open();
  await hand.press('put-0');
  await hand.finish();
  const panels = page.locator('.top-bar, .steps').filter({ visible: true });
  await expect(panels).not.toHaveCount(0);
  const before = await page.getByTestId('now').innerText();
  await hand.press('more');
  await axe(page);
  await hand.press('present');
  await expect(panels).toHaveCount(0);
  await axe(page);
  await targets(page, hand.way === 'touch' ? 44 : 24);
  await hand.press('step-back');
  await expect(page.getByTestId('now')).not.toHaveText(before);
  await hand.press('present-end');
  await expect(panels).not.toHaveCount(0);
});

storyEveryWay('touch', 'the screen goes black, and comes back as it was', async (hand, page) => {
  await hand.open();
  await hand.press('more');
  await hand.press('present');
  await hand.press('present-blank');
  await expect(page.getByTestId('blank')).toBeVisible();
  await axe(page);
  await hand.press(page.getByTestId('blank').getByRole('button'));
  await expect(page.getByTestId('blank')).toHaveCount(0);
  await expect(page.getByTestId('bar')).toBeVisible();
  await hand.open({ fragment: 'lesson=quorum&present=1' });
  await isLabeled(page.locator('.present-button'), 'controls: presenter view');
});

storyEveryWay('keys', 'the link is shown as a code for the phones of a room', async (hand, page) => {
  await hand.open();
  await hand.press('share');
  await axe(page);
  await hand.press('show-code');
  const code = page.getByTestId('link-code');
  await expect(code.getByRole('img')).toBeInViewport({ ratio: 1 });
  await axe(page);
  await targets(page, hand.way === 'touch' ? 44 : 24);
  await hand.press('close-code');
  await expect(code).toHaveCount(0);
});

story('a run that plays is accessible too, and is stopped', async (hand, page) => {
  await hand.open(SLOW);
  await hand.press('put-0');
  await isPlaying(page);
  await isLabeled(page.getByTestId('play'), 'controls: play while playing');
  await axe(page);
  await targets(page, 24);
  await isPlaying(page);
  await hand.press('play');
  await isPaused(page);
});
