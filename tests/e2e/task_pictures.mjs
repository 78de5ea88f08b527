// The pictures of the docs' task pages, which view_pictures.mjs saves. Each follows the steps that its page gives.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { SCREENS } from './browser.mjs';
import { open } from './helpers.mjs';
import { finish, press } from './runs.mjs';

async function visit(page, fragment, height = 660) {
  SCREENS.docs = { width: 1_096, height };
  await open(page, { viewport: 'docs', calm: true, fragment });
}

/** Alice puts 1 and 2, and Bob reads 1 because C's copy of 2 is dropped. */
async function staleNumber(page) {
  await visit(page, 'values=numbers&nodes=3&r=1');
  for (const request of ['put-0', 'put-0', 'get-1']) {
    await press(page, request);
    await finish(page);
  }
  await press(page, 'view-sequence');
  const chooser = page.getByTestId('change-chooser');
  await expect(async () => {
    await chooser.press('ArrowUp');
    expect(await chooser.textContent()).toMatch(/Alice.*2.*\bB\b.*\bC\b/);
  }).toPass({ intervals: [0], timeout: 20_000 });
  await chooser.press('Enter');
  await page.getByTestId('change-menu').getByRole('button', { name: 'Drop it' }).click();
  await expect(page.getByTestId('caption')).toContainClass('is-warning');
  await chooser.blur();
}

/** Each name, where its line starts and where it points, in pixels. Move them when the layout changes. */
const PARTS = [
  ['card', 84, 125, 84, 80],
  ['disc', 570, 26, 510, 50],
  ['hub', 400, 100, 400, 143],
  ['slot', 510, 225, 436, 231],
  ['cart', 690, 390, 603, 390],
  ['note', 690, 425, 592, 412],
  ['lane', 150, 130, 236, 110],
  ['stall', 365, 730, 430, 690],
];

/** Names the parts on the pictures of the Ring and Quorum views. */
async function parts(page, folder) {
  const image = (view, y) => `<image y="${y}" href="data:image/png;base64,${readFileSync(join(folder, `${view}.png`), 'base64')}"/>`;
  const labels = PARTS.map(([name, x, y, toX, toY]) => `<path d="M${x} ${y}L${toX} ${toY}"/>
    <rect x="${x - 27}" y="${y - 12}" width="54" height="24" rx="4"/>
    <text x="${x}" y="${y + 5}" fill="white" stroke="none">${name}</text>`);
  await page.setViewportSize({ width: 800, height: 878 });
  await page.setContent(`<body style="margin: 0; font: bold 16px sans-serif">
    <svg width="800" height="878" fill="purple" stroke="purple" stroke-width="2" text-anchor="middle">
      ${image('ring', 0)}${image('quorum', 472)}${labels.join('')}
      <rect x="430" y="588" width="110" height="108" fill="none" stroke-dasharray="5"/>
    </svg>`);
}

/** Each function brings a new page to the state that its picture shows. */
export const TASKS = {
  parts,
  numbers: staleNumber,
  async export(page) {
    await staleNumber(page);
    await press(page, 'share');
    await page.getByText('Steps for slides…').click();
    await expect(page.getByTestId('share-dialog').getByRole('img')).toBeVisible();
  },
  lesson: (page) => visit(page, 'lesson=quorum&step=2'),
  presenter: (page) => visit(page, 'example=stale-read&present=1', 616),
  async marking(page) {
    await visit(page, 'marks', 760);
    const path = (name) => fileURLToPath(new URL(`../released/0.4.0/homework/hand-ins/${name}.txt`, import.meta.url));
    await page.getByTestId('marks-files').setInputFiles(['mixed', 'right'].map(path));
    await expect(page.getByTestId('marks-row')).toHaveCount(2);
    await page.getByTestId('marks-summary').evaluate((summary) => summary.scrollIntoView());
  },
  async why(page) {
    await visit(page, 'example=stale-read&at=150000', 760);
    await press(page, 'ask-why');
    await expect(page.getByTestId('alternative').last()).toBeEnabled();
  },
  async risks(page) {
    await visit(page, 'nodes=6&sloppy=off', 790);
    await press(page, 'open-risks');
    await press(page, 'show-back-in-time');
    await page.getByTestId('to-end').click();
    await expect(page.getByTestId('caption')).toContainClass('is-warning');
  },
  shop: (page) => visit(page, 'example=shop&at=12000000', 760),
};
