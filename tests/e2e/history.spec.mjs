// Typing a history from an exam, and changing it in the picture.

import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';

const linearizable = (page, answer) => page.getByRole('button', { name: `Linearizable: ${answer}` });

test('the ladder follows a tap, the arrow keys and a drag, and a reload keeps the result', async ({ page }) => {
  const [text, knob] = [page.getByTestId('own-history-text'), page.getByRole('slider', { name: /^P3.*call/ })];
  await open(page, { calm: true, plays: true, viewport: 'phone', fragment: 'history=' });
  const example = await text.inputValue();
  await expect(linearizable(page, 'no')).toBeVisible();
  await page.getByRole('button', { name: /^P3, R/ }).click();
  await expect(linearizable(page, 'yes')).toBeVisible();

  await text.fill(example);
  await knob.focus();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(linearizable(page, 'yes')).toBeVisible();
  await expect(knob).toBeFocused();
  await axe(page);

  await text.fill(example);
  await expect(linearizable(page, 'no')).toBeVisible();
  const target = await page.getByRole('slider', { name: /^P2.*call/ }).boundingBox();
  await knob.hover();
  await page.mouse.down();
  await page.mouse.move(target.x, target.y, { steps: 4 });
  await page.mouse.up();
  await expect(linearizable(page, 'yes')).toBeVisible();

  await text.fill('W1(x)a -> R2(x)a');
  await expect(page.getByTestId('history-reading').getByRole('listitem')).toHaveText(['P1: W(x)a', 'P2: R(x)a']);

  await text.fill(example);
  const unfinished = `${await text.inputValue()} R(`;
  await text.fill(unfinished);
  await expect(page.getByTestId('own-history-problem')).toContainText('3');
  await page.getByTestId('share-history').click();
  // Leaving stores the run, and that must not clear the address.
  for (let reloads = 0; reloads < 2; reloads += 1) {
    await page.reload();
    await expect(text).toHaveValue(unfinished);
  }
});
