// A user's empty folder, and the servers that they start in it. All end with the tests. This needs no npm package.

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after } from 'node:test';

export const TARGET = resolve(process.env.CARGO_TARGET_DIR ?? 'target');
/** An empty folder for the user's files. */
export const HOME = mkdtempSync(join(tmpdir(), 'raft-playground-'));
/**
 * An environment in which a program finds no other one, and writes only to `HOME`. Sockets need SystemRoot on Windows.
 */
export const BARE = { PATH: HOME, HOME, TMPDIR: HOME, TEMP: HOME, SystemRoot: process.env.SystemRoot };

/** @type {(() => unknown)[]} */
export const cleanups = [];
/** Ends all servers and browsers so far. */
export const cleanUp = () => Promise.all(cleanups.splice(0).map((cleanup) => cleanup()));
after(cleanUp);
// Windows cannot remove the files of a process that is still ending.
process.on('exit', () => rmSync(HOME, { recursive: true, force: true, maxRetries: 20 }));

/** Each server prints the address of its page, and last how to stop it. */
const STARTED = /(?:Open|master listens at|Watch at|Raft Playground:) (http\S+).*Ctrl-C/s;

/**
 * Starts a server on a free port, and waits until it prints its address.
 *
 * @param {string[]} command without `--port`
 * @param {import('node:child_process').SpawnOptionsWithoutStdio} [options]
 * @returns {Promise<{ url: string, output: string, server: import('node:child_process').ChildProcess }>}
 */
export function serve([program, ...args], options) {
  const server = spawn(program, [...args, '--port', '0'], { cwd: HOME, ...options });
  cleanups.push(() => server.kill('SIGKILL'));
  let output = '';
  return new Promise((done, fail) => {
    server.stderr.on('data', (text) => (output += text));
    server.stdout.on('data', (text) => {
      const url = STARTED.exec((output += text))?.[1];
      if (url) done({ url, output, server });
    });
    server.once('close', (status) => fail(new Error(`exit status ${status}\n${output}`)));
  });
}
