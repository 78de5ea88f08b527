// Asking why, and comparing a fork with its run. tests/it/why_cases.rs checks the explanations themselves.
import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { story, storyEveryWay } from './hand.mjs';
import { axe, open, targets } from './helpers.mjs';
import { says } from './sentences.mjs';
import { caseFragment } from './why_cases.mjs';

const STALE = { fragment: caseFragment('stale-reads', 'a lost copy'), calm: true };
const alternatives = (page) => page.getByTestId('alternative');
const asks = (page, question) => expect(page.getByTestId('why')).toHaveAttribute('data-question', question);

storyEveryWay('touch', 'a stale read is explained, and compared with R = 2', async (hand, page) => {
  await hand.open(STALE);
  // An explanation unfolds a phone's sheet, which takes its room from the stage.
  if (hand.way === 'touch') await hand.press('sheet-more');
  await page.evaluate(() => scrollTo(0, 0));
  const now = await page.getByTestId('now').textContent();
  const stage = await page.getByTestId('stage').boundingBox();
  await hand.press('ask-why');
  await expect(page.locator('#why-title')).toBeFocused();
  await expect(page.getByTestId('causes').getByRole('listitem')).toHaveCount(3);
  await expect(page.getByTestId('stage').locator('.cause-mark')).toHaveCount(3);
  await expect(page.locator('.veil'), 'only B is dimmed').toHaveCount(1);
  expect(await page.getByTestId('stage').boundingBox()).toEqual(stage);
  await expect(alternatives(page).last()).toBeEnabled();
  await expect(alternatives(page).nth(0)).toHaveAttribute('data-differs', 'true');
  await expect(alternatives(page).last(), 'only changes that help are listed').toHaveAttribute('data-differs', 'true');
  await expect(page.getByTestId('why-lead')).toContainText('eggs');
  await says(page.locator('.what-if > p'), 'controls: what an alternative replays', 'value');

  await hand.press(alternatives(page).first());
  await expect(page.locator('#comparison-title')).toBeFocused();
  await expect(page.getByTestId('outcomes').locator('[data-differs=true] td')).toHaveText([/milk”/, /milk, eggs/]);
  await hand.press('first-difference');
  await expect(page.getByTestId('shared-time')).toHaveText(/^105/);
  await expect(page.getByTestId('compared-run').locator('.halo')).toHaveCount(2);

  await hand.press('close-comparison');
  await hand.press('close-why');
  await expect(page.getByTestId('ask-why')).toBeFocused();
  await expect(page.getByTestId('now'), 'the run is as it was').toHaveText(now);
});

story('a node offers its own questions, and acting closes the explanation', async (hand, page) => {
  await hand.open({ fragment: caseFragment('beliefs', 'a hint'), calm: true });
  for (const [node, question] of [[2, 'missing'], [3, 'hint'], [1, 'copy'], [0, 'suspicion']]) {
    await hand.menuOf(node);
    await hand.press(`why-${question}`);
    await asks(page, question);
  }
  await hand.press('get-1');
  await expect(page.getByTestId('why')).toHaveCount(0);
});

for (const [topic, name, question] of sample([['lost-writes', 'a fast node', 'lost-write'], ['missing', 'a hint on a dead node', 'missing']], 'lost-writes')) {
  story(`Why? picks the surprise after ${name}`, async (hand, page) => {
    await hand.open({ fragment: caseFragment(topic, name), calm: true, reducedMotion: 'reduce' });
    await hand.press('ask-why');
    await asks(page, question);
    await expect(alternatives(page).last()).toBeEnabled();
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('why')).toHaveCount(0);
  });
}

for (const [viewport, theme] of sample([['desk', 'light'], ['phone', 'dark'], ['sideways', 'light']], 'phone')) {
  test(`the explanation and the comparison are accessible: ${viewport}, ${theme}`, async ({ page }) => {
    await open(page, { ...STALE, viewport, theme });
    for (const [button, shown] of [['ask-why', 'why'], ['alternative', 'comparison']]) {
      await page.getByTestId(button).first().click();
      await expect(page.getByTestId(shown)).toBeVisible();
      await axe(page);
      await targets(page);
      expect(await page.getByTestId(shown).evaluate((it) => it.scrollWidth <= it.clientWidth)).toBe(true);
    }
  });
}
