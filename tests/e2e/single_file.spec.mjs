// Downloads and popups of the single-file page. browsers/single_file.story.mjs has the main flows.

import { pathToFileURL } from 'node:url';
import { singleFile } from './browser.mjs';
import { outcomeIs } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { axe, open } from './helpers.mjs';
import { reveal } from './places.mjs';
import { openFile, press } from './runs.mjs';

test('the single file saves a run and shows the systems page without loading anything else', async ({ page, context }) => {
  const address = pathToFileURL(singleFile()).href;
  const requests = [];
  context.on('request', (request) => requests.push(request.url()));
  await open(page, { address });
  await page.getByTestId('put-0').click();
  await page.getByTestId('to-end').click();
  await outcomeIs(page, 'ok');
  await axe(page);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'save-file')]);
  await openFile(page, await download.path());

  await reveal(page, 'systems-link');
  const [systems] = await Promise.all([context.waitForEvent('page'), page.getByTestId('systems-link').click()]);
  await expect(systems.getByRole('table').first()).toBeVisible();
  expect(requests.filter((url) => !/^(blob|data):/.test(url))).toEqual([address, `${address}?read=systems`]);
});

test('the single file runs where only inline scripts are allowed', async ({ page, baseURL }) => {
  const policy = "default-src 'self' 'unsafe-inline' data: blob:; script-src 'self' 'unsafe-eval' 'unsafe-inline'";
  const address = `${baseURL}course-file.html`;
  await page.route(address, (route) => route.fulfill({ path: singleFile(), headers: { 'Content-Security-Policy': policy } }));
  await open(page, { address });
  await page.getByTestId('put-0').click();
  await page.getByTestId('to-end').click();
  await outcomeIs(page, 'ok');
});
