// Opening a run over another gives the same page as opening it in a fresh tab.

import { sample } from './effort.mjs';
import { expect, test } from './fixtures.mjs';
import { open, VIEWPORTS } from './helpers.mjs';
import { finish, openFile, press, step } from './runs.mjs';

const FIRST = {
  version: 1,
  cluster: { nodes: ['Amber', 'Basil', 'Cedar', 'Dill', 'Elder', 'Fern'] },
  clients: ['Alice', 'Bob'],
  script: [{ seed: { key: 'cart:7', value: ['milk'] } }],
};
const NAMES = [...FIRST.cluster.nodes, ...FIRST.clients, 'cart:7'];
const SECOND = {
  version: 1,
  cluster: { nodes: ['N1', 'N2', 'N3'], quorum: { n: 2, r: 1, w: 1 } },
  clients: ['Carol', 'Dave'],
};
const link = (run) => `at=0&run=${encodeURIComponent(JSON.stringify(run))}`;

/** Returns all text in every panel, including labels, tooltips and field values. */
async function texts(page) {
  return page.evaluate(() => {
    const found = [];
    // The live region keeps the previous run's last announcement, but doesn't repeat it.
    const isSpoken = (element) => element.closest('[data-testid=announcer]');
    // Undo returns to the previous run.
    const isWayBack = (element) => element.closest('[data-testid=undo]');
    const elements = [...document.querySelectorAll('.page, .page *')].filter(
      (element) => !isSpoken(element) && !isWayBack(element),
    );
    for (const element of elements) {
      const own = [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE);
      found.push(...own.map((node) => node.textContent));
      for (const name of ['aria-label', 'aria-valuetext', 'title', 'placeholder']) found.push(element.getAttribute(name));
      if (element.matches('input, select')) found.push(element.value);
    }
    return found.filter(Boolean);
  });
}

/** Fills every panel of the first run and chooses a coordinator. */
async function fill(page) {
  await press(page, 'put-0');
  await press(page, 'put-1');
  await finish(page);
  await press(page, 'get-0');
  await step(page, 2);
  await page.keyboard.press('1');
  await page.keyboard.press('m');
}

const WAYS = {
  link: async (page) => {
    await page.evaluate((fragment) => window.location.replace(`#${fragment}`), link(SECOND));
    await expect(page.getByTestId('controls-0')).toContainText('Carol');
  },
  file: async (page) => {
    const buffer = Buffer.from(JSON.stringify(SECOND));
    await openFile(page, { name: 'run.json', mimeType: 'application/json', buffer });
  },
};

for (const viewport of sample(Object.keys(VIEWPORTS), 'phone')) {
  for (const [way, openSecond] of sample(Object.entries(WAYS), 'link')) {
    test(`nothing is left of the run before, opened by ${way} on a ${viewport}`, async ({ page, context }) => {
      await open(page, { viewport, fragment: link(FIRST) });
      const before = await texts(page);
      for (const name of FIRST.clients) expect(before.join('\n')).toContain(name);
      await fill(page);
      const filled = [...before, ...(await texts(page))].join('\n');
      for (const name of NAMES) expect(filled).toContain(name);
      await openSecond(page);
      if (viewport === 'phone') {
        await expect(page.getByTestId('open-client-0')).toHaveText('Carol');
        await expect(page.getByTestId('turn-to-1')).toHaveText('Dave');
      }
      const now = await texts(page);
      for (const name of NAMES) {
        expect(now.filter((text) => text.includes(name)), `${name} is of the run before`).toEqual([]);
      }
      const fresh = await context.newPage();
      await open(fresh, { viewport, fragment: link(SECOND) });
      expect(now).toEqual(await texts(fresh));
    });
  }
}
