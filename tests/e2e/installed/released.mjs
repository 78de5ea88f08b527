// Scripts written for version 0.1.0 can still use `serve` and `open`. Only an installed program has the page,
// so `tests/released` can check no more than their arguments.

import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect, test as base } from '../fixtures.mjs';

const FIXTURES = fileURLToPath(new URL('../../released/', import.meta.url));
const CARTS = 'scenarios/two-carts-at-a-fixed-pace.json';

const program = () => join(process.env.QUORUMSCOPE_INSTALLS, base.info().project.name, 'bin/quorumscope');

const test = base.extend({
  /** A mock `xdg-open` that records its argument. It's the only program on the server's PATH. */
  opener: async ({}, use, info) => {
    const folder = info.outputPath('bin');
    const record = join(folder, 'xdg-open.called');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'xdg-open'), '#!/bin/sh\nprintf %s "$1" > "$0.called"\n', { mode: 0o755 });
    await use({ folder, opened: () => (existsSync(record) ? readFileSync(record, 'utf8') : null) });
  },
  /** Starts a server and returns the address in its first line. */
  start: async ({ opener }, use) => {
    const servers = [];
    await use(async (...words) => {
      const server = spawn(program(), words, { cwd: FIXTURES, env: { PATH: opener.folder }, stdio: ['ignore', 'pipe', 'inherit'] });
      servers.push(server);
      for await (const line of createInterface(server.stdout)) return new URL(line.match(/http:\S+/)[0]);
      throw new Error('the program exited without printing an address');
    });
    for (const server of servers) server.kill();
  },
});

const run = (...words) => spawnSync(program(), words, { cwd: FIXTURES, encoding: 'utf8', timeout: 60_000 });

for (const command of [['serve'], ['open', CARTS]]) {
  test(`released: ${command[0]} serves the page on its port, without a browser`, async ({ start, opener }) => {
    const address = await start(...command, '--no-browser', '--port', '0');
    expect(address.hostname).toBe('127.0.0.1');
    for (const path of ['/', '/index.html']) {
      const response = await fetch(new URL(path, address));
      expect([response.status, response.headers.get('content-type')]).toEqual([200, 'text/html; charset=utf-8']);
      expect(await response.text()).toMatch(/<html/);
    }
    expect(run(...command, '--no-browser', `--port=${address.port}`).status, 'the port is taken').toBe(2);
    expect(opener.opened()).toBeNull();
  });

  // Other systems start their browser by an absolute path, which a mock can't replace.
  if (process.platform === 'linux') {
    test(`released: ${command[0]} opens the address that it prints`, async ({ start, opener }) => {
      const address = await start(...command, '--port', '0');
      await expect.poll(opener.opened).toBe(address.href);
    });
  }
}

test('released: two servers can run without --port', async ({ start }) => {
  const [first, second] = [await start('serve', '--no-browser'), await start('serve', '--no-browser')];
  expect(second.port).not.toBe(first.port);
});

test('released: open puts a scenario, a lesson or a link in the address', async ({ start }) => {
  for (const source of [CARTS, 'lessons/a-dead-replica.json', 'example=two-carts']) {
    const address = await start('open', source, '--no-browser', '--port', '0');
    expect(address.hash, source).toBe(`#${run('link', source).stdout.trim()}`);
  }
});
