// The workbench hides empty cards, keeps its layout stable, and keeps every control reachable.

import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open, reload } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, kill, press, siblings, step } from './runs.mjs';
import { MOMENTS } from './states.mjs';

const calm = true;

test('it opens with at most 54 controls and 86 words', async ({ page }) => {
  await open(page, { calm });
  const { controls, words } = await page.locator('.page :not([data-testid=view-description])').evaluateAll((all) => {
    const seen = all.filter((one) => one.checkVisibility({ opacityProperty: true, visibilityProperty: true }));
    const texts = seen.flatMap((one) => [one.placeholder, ...[...one.childNodes].map((child) => child.nodeValue)]);
    return {
      controls: seen.filter((one) => one.matches('a[href], button, input, select, summary, [tabindex="0"]')).length,
      words: texts.join(' ').split(/\s+/).filter((word) => /\w/.test(word)).length,
    };
  });
  console.log(`${controls} controls, ${words} words`);
  expect(controls).toBeLessThanOrEqual(54);
  expect(words).toBeLessThanOrEqual(86);
  await expect(page.locator('.side .card:visible')).toHaveCount(0);
  await axe(page);
});

for (const viewport of sample(['desk', 'projector'], 'projector')) {
  test(`cards, panels and notices move and cover nothing, on a ${viewport}`, async ({ page }) => {
    await open(page, { viewport, calm });
    const places = () =>
      page.getByTestId(/^(node-\d|put-\d|get-\d|scenes|share)$/).evaluateAll((all) =>
        all.map((one) => {
          const { x, y, width, height } = one.getBoundingClientRect();
          return [x, y, one.contains(document.elementFromPoint(x + width / 2, y + height / 2))];
        }),
      );
    const before = await places();
    await siblings(page);
    for (const control of ['node-2', 'kill-2', 'undo', 'open-rules', 'open-network', 'open-client-0', 'unfold-log']) {
      await press(page, control);
      expect(await places(), control).toEqual(before);
    }
  });
}

test('a healthy run shows no orange or red', async ({ page }) => {
  await open(page);
  const alarms = page.locator('.tag-wait, .tag-bad, .is-warn, .is-warning, .is-bad').filter({ visible: true });
  await press(page, 'put-0');
  await expect(alarms).toHaveCount(0);
  await finish(page);
  await expect(alarms).toHaveCount(0);
  await (await reveal(page, 'stepper-W')).getByRole('button').first().click();
  await expect(await reveal(page, 'arithmetic')).toHaveAttribute('data-verdict', 'gap');
  await expect(alarms).toHaveCount(0);
});

test('one notice shows at a time', async ({ page }) => {
  await open(page, { calm, fragment: 'example=nothing' });
  await page.keyboard.press('Control+z');
  await expect(page.locator('.notice')).toHaveClass([/is-information/]);
  await page.locator('.notice button').click();
  await expect(page.locator('.notice'), 'the error has waited').toHaveClass([/is-error/]);
});

test('an item that was typed but not confirmed is part of the put', async ({ page }) => {
  await open(page, { calm });
  await page.getByTestId('add-item-0').pressSequentially('jam');
  await press(page, 'put-0');
  await finish(page);
  await expect(page.locator('.node.is-keeper').first()).toContainText('jam');
});

test('a drag across the timeline zooms in, and a reload keeps it unfolded', async ({ page }) => {
  await open(page, { calm });
  await siblings(page);
  await press(page, 'unfold-timeline');
  const [now, frame] = [await page.getByTestId('now').innerText(), page.locator('.overview-window')];
  const { x, y, width } = await page.getByTestId('scrubber').boundingBox();
  await page.mouse.move(x + 60, y + 20);
  await page.mouse.down();
  await page.mouse.move(x + 140, y + 20, { steps: 3 });
  await expect(page.locator('.zoom-span')).toBeVisible();
  expect((await frame.boundingBox()).width).toBeGreaterThan(width * 0.9);
  await page.mouse.up();
  await expect.poll(async () => (await frame.boundingBox()).width).toBeLessThan(width / 2);
  await expect(page.getByTestId('now')).toHaveText(now);
  await reload(page);
  await expect(page.getByTestId('timeline')).toBeVisible();
});

test('one kind of message can be hidden, on the stage and in the timeline', async ({ page }) => {
  await open(page);
  await siblings(page);
  await press(page, 'put-0');
  await press(page, 'choose-put-keep-mine');
  await step(page, 3);
  const replies = page.locator('.flight.role-reply, .timeline .role-reply .stroke[d^=M]');
  await expect(replies).not.toHaveCount(0);
  await page.getByTestId('hide-messages').selectOption('2');
  await expect(replies).toHaveCount(0);
  await expect(page.locator('.timeline .role-request .stroke[d^=M]')).not.toHaveCount(0);
});

const SMALL = { '200 % zoom': [720, 450], '320 px': [320, 568], 'an upright tablet': [768, 1024], 'a phone held sideways': [844, 390] };

for (const [screen, [width, height]] of sample(Object.entries(SMALL), '320 px', 'a phone held sideways')) {
  test.describe(screen, () => {
    test.use({ hasTouch: width !== 720 });

    test('everything is in reach without scrolling sideways', async ({ page }) => {
      await open(page, { calm, fragment: MOMENTS.stale });
      await page.setViewportSize({ width, height });
      const tooWide = () =>
        page.locator('html, .top-bar, .bar, .transport, .right, .fold-buttons, .caption, .menu, dialog').evaluateAll((all) =>
          all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.className),
        );
      await expect(page.locator('.caption-text')).toBeInViewport({ ratio: 1 });
      await kill(page, 1);
      const controls = ['put-1', 'undo', 'redo', 'sloppy', 'rare-rules', 'action-join', 'weather-rain', 'one-way', 'close-panel', 'unfold-log'];
      for (const control of [...controls, 'unfold-timeline', 'zoom-in', 'step-back', 'scenes', 'scene-fast-clock', 'cue', 'help']) {
        await press(page, control);
        expect(await tooWide(), control).toEqual([]);
        for (const name of ['undo', 'redo']) await expect(page.getByTestId(name)).toBeInViewport({ ratio: 1 });
      }
    });
  });
}

test('projector size leaves Undo and the whole header in sight', async ({ page }) => {
  await open(page, { calm, viewport: 'hall', fragment: MOMENTS.stale });
  await press(page, 'more');
  await page.getByTestId('more-menu').getByRole('checkbox').check();
  for (const name of ['undo', 'redo', 'more', 'unfold-timeline']) await expect(page.getByTestId(name)).toBeInViewport({ ratio: 1 });
});

test('with forced colors, axe finds nothing and the open panel is marked', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await open(page, { calm, fragment: MOMENTS.siblings });
  await axe(page);
  await press(page, 'unfold-log');
  await expect(page.getByTestId('unfold-log')).toHaveCSS('text-decoration-line', 'underline');
  await press(page, 'open-rules');
  await axe(page);
});
