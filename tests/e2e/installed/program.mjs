// Tests the installed program, in a folder that holds nothing else.

import { spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { outcomeIs } from '../checks.mjs';
import { expect, test as base } from '../fixtures.mjs';
import { open } from '../helpers.mjs';

const folder = () => join(process.env.QUORUMSCOPE_INSTALLS, base.info().project.name);
const program = () => join(folder(), 'bin/quorumscope');

const test = base.extend({
  /** Starts the server and returns the address that it prints. */
  start: async ({}, use) => {
    let server;
    await use(async (...words) => {
      server = spawn(program(), [...words, '--no-browser'], { cwd: folder(), stdio: ['ignore', 'pipe', 'inherit'] });
      for await (const line of createInterface(server.stdout)) return new URL(line.match(/http:\S+/)[0]);
      throw new Error('the program exited without printing an address');
    });
    server?.kill();
  },
});

test('serve shows the page on this machine, and a put succeeds', async ({ page, start }) => {
  const address = await start('serve');
  expect(address.hostname).toBe('127.0.0.1');
  await open(page, { address: address.href });
  await page.getByTestId('put-0').click();
  await page.getByTestId('to-end').click();
  await outcomeIs(page, 'ok');
  expect((await fetch(`${address}bin/quorumscope`)).status).toBe(404);
});

test('open shows a scenario file', async ({ page, start }) => {
  writeFileSync(join(folder(), 'mine.json'), JSON.stringify({ version: 1, clients: ['Zoë'] }));
  await page.goto((await start('open', 'mine.json')).href);
  await expect(page.getByTestId('open-client-0')).toContainText('Zoë');
});

test('open gives a short address for a scenario that is too long for a command line', async ({ page, start }) => {
  const about = randomBytes(150_000).toString('hex');
  writeFileSync(join(folder(), 'long.json'), JSON.stringify({ version: 1, about, clients: ['Zoë'] }));
  const { href } = await start('open', 'long.json');
  expect(href.length).toBeLessThan(100);
  await page.goto(href, { waitUntil: 'commit' });
  await expect(page.getByTestId('open-client-0')).toContainText('Zoë', { timeout: 30_000 });
});

test('the page includes the license notices', async ({ start }) => {
  const page = await (await fetch(await start('serve'))).text();
  for (const part of ['The Quorumscope maintainers', '- yew ', 'The Inter Project Authors']) expect(page.includes(part), part).toBe(true);
});

test('a script gets an error for a taken port, a missing file or no command', async ({ start }) => {
  const { port } = await start('serve');
  for (const words of [['serve', '--port', port], ['open', 'missing.json'], []]) {
    const ended = spawnSync(program(), words, { cwd: folder(), encoding: 'utf8', timeout: 60_000 });
    expect([ended.status, ended.stdout], words.join(' ')).toEqual([2, '']);
    expect(ended.stderr).not.toBe('');
  }
});
