// Compares the page's text with the snapshot in tests/sentences. tests/shared/snapshot.rs explains UPDATE_EXPECTED.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';

/** Compares `text` with the snapshot entry `id`, which has the form `topic: name`. */
export function hold(id, text) {
  expect(text, id).toMatch(/\S/);
  const found = text.split('\n').filter(Boolean).map((line) => `  ${line}\n`).join('');
  const file = new URL(`../sentences/${id.split(': ')[0]}.txt`, import.meta.url);
  const snapshot = existsSync(file) ? readFileSync(file, 'utf8').replaceAll('\r', '') : '';
  const entries = snapshot.split(/^(?=\S)/m);
  const entry = entries.find((one) => one.startsWith(`${id}\n`)) ?? '';
  if (process.env.UPDATE_EXPECTED) {
    // Node can't lock a file, so two workers could lose each other's entries.
    expect(test.info().config.workers, 'to rewrite sentences, pass --workers=1').toBe(1);
    writeFileSync(file, [...entries.filter((one) => one !== entry), `${id}\n${found}`].sort().join(''));
    return;
  }
  expect(found, `${id}: to accept the new wording, run cargo xtask sentences`).toBe(entry.slice(id.length + 1));
}

/** Waits until the text contains `data`. The exact wording isn't known while rewriting. */
async function holdWhenReady(read, id, data) {
  let text;
  const isReady = () => text.trim() && data.every((part) => text.includes(part));
  const look = async () => {
    text = (await read()).map((one) => one.replaceAll(/\s+/g, ' ').trim()).join('\n');
    return isReady() ? true : text;
  };
  await expect.poll(look, `${id}: a text with ${JSON.stringify(data)}`).toBe(true);
  hold(id, text);
}

/** Compares the text of all matches with the snapshot, one per line. `data` lists required substrings. */
export function says(locator, id, ...data) {
  return holdWhenReady(() => locator.allTextContents(), id, data);
}

/** Like `says`, for the `aria-label` of all matches. */
export function isLabeled(locator, id, ...data) {
  return holdWhenReady(() => locator.evaluateAll((all) => all.map((one) => one.ariaLabel ?? '')), id, data);
}

/** Like `says`, for the newest notice with the given `tone` (information, warning or error). */
export function notifies(page, tone, name, ...data) {
  return says(page.locator(`.notice.is-${tone} .notice-text`).last(), `notices: ${name}`, ...data);
}
