// Compares the page's text with the snapshot in tests/sentences. See docs/testing.md.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { expect } from '@playwright/test';

/** The file that collects sentences while `cargo xtask sentences` runs. */
const RECORDING = process.env.QUORUMSCOPE_RECORD_SENTENCES;

/** Compares `text` with the snapshot entry `id`, which has the form `topic: name`. */
export function hold(id, text) {
  expect(text, id).toMatch(/\S/);
  const found = text.split('\n').filter(Boolean).map((line) => `  ${line}\n`).join('');
  if (RECORDING) {
    // Use a single write so that output from parallel tests doesn't interleave.
    appendFileSync(RECORDING, `${id}\n${found}`);
    return;
  }
  const file = new URL(`../sentences/${id.split(': ')[0]}.txt`, import.meta.url);
  const snapshot = existsSync(file) ? readFileSync(file, 'utf8').replaceAll('\r', '') : '';
  const entry = snapshot.split(/^(?=\S)/m).find((one) => one.startsWith(`${id}\n`)) ?? '';
  expect(found, `${id}: to accept the new wording, run cargo xtask sentences`).toBe(entry.slice(id.length + 1));
}

/** Waits until the text contains `data`. The exact wording isn't known while recording. */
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
