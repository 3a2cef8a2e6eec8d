// What every archive of the program must do. This also runs on Windows and macOS, without npm packages.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { checksumOf, TAR } from '../../tools/package/archive.mjs';
import { BARE, cleanUp, HOME, serve } from './programs.js';

/** Unpacks an archive into a new folder, and returns the path of its program. */
export function unpack(archive, folder) {
  assert.equal(readFileSync(`${archive}.sha256`, 'utf8'), checksumOf(archive));
  mkdirSync(folder);
  execFileSync(TAR, ['-xf', archive, '--strip-components', '1'], { cwd: folder });
  const program = archive.endsWith('.zip') ? 'raft-playground.exe' : 'raft-playground';
  const files = ['LICENSE-APACHE', 'LICENSE-MIT', 'LICENSES.txt', 'README.txt', program];
  assert.deepEqual(readdirSync(folder).sort(), files);
  assert.match(readFileSync(join(folder, 'LICENSES.txt'), 'utf8'), /== lit-html .*== tokio /s);
  return join(folder, program);
}

async function fetchOk(url, options) {
  const response = await fetch(url, options);
  if (!response.ok) assert.fail(`${url}: ${response.status} ${await response.text()}`);
  return response;
}

/** On a busy computer, a request can run out of time during an election. */
async function askNode(url, options) {
  const response = await fetch(url, options);
  return response.status >= 500 ? askNode(url, options) : response.json();
}

/** The page comes with its wasm, and that compiles. */
async function checkPage(url) {
  assert.match(await (await fetchOk(url)).text(), /^<!doctype html>/i);
  await WebAssembly.compileStreaming(fetchOk(new URL('/raft_bg.wasm', url)));
}

/** Adds a test for each server of a program, which finds neither Rust nor Node. */
export function testServers(program) {
  const start = (...args) => serve([program, ...args], { env: BARE });
  const options = { timeout: 120_000 };

  test('serve has the page', options, async (t) => {
    t.after(cleanUp);
    await checkPage((await start('serve')).url);
  });

  test('master opens a room, and has it again after it was killed', options, async (t) => {
    t.after(cleanUp);
    const command = ['master', 'ten_minutes', '--state', join(HOME, 'state')];
    const { output, server } = await start(...command);
    const [, room, code] = /join at (http\S+\/(\w+))/.exec(output);
    await checkPage(room);
    await new Promise((done) => server.once('close', done).kill('SIGKILL'));
    assert.match((await start(...command)).output, new RegExp(`Room ${code} goes on`));
  });

  test('cluster stores keys, also beyond some snapshots', options, async (t) => {
    t.after(cleanUp);
    const { url, output } = await start('cluster', '--snapshot-every', '5');
    await checkPage(url);
    const [first, , last] = [...output.matchAll(/listens at (http\S+)/g)].map(([, node]) => `${node}v1/keys/x`);
    for (let value = 1; value <= 20; value += 1)
      assert.ok((await askNode(`${first}?overwrite=true`, { method: 'PUT', body: `{"value":"${value}"}` })).ok);
    assert.equal((await askNode(last)).value, '20');
  });
}
