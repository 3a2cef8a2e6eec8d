// Runs the commands at the top of docs/command-line.md as a newcomer would: in their order, in a shell, in an empty
// folder.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { BARE, cleanUp, HOME, serve, TARGET } from '../crates/programs.js';
import { readVersions } from './manuals.js';

function readLines(page) {
  const [introduction] = page.split('\n## ');
  return [...introduction.matchAll(/(?:^|`)(raft-playground [^`#\n]*[^`#\s])/gm)].map(([, line]) => line);
}

const versions = readVersions('docs/command-line.md', readLines);
const lines = new Set(versions.flatMap(({ sample }) => sample));
const cwd = join(HOME, 'empty');
mkdirSync(cwd);
// The program of a clone may have to build its page first, so it keeps the tools and their home.
const env = { ...process.env, XDG_DATA_HOME: HOME, TMPDIR: BARE.TMPDIR, PATH: `${TARGET}/debug:${process.env.PATH}` };

test('the guide has commands', () => {
  for (const { path, sample } of versions) assert.ok(sample.length >= 10, path);
});

for (const line of lines) {
  test(line, { timeout: 600_000 }, async (t) => {
    if (!/^raft-playground (serve|master|cluster)\b/.test(line))
      return void execFileSync('sh', ['-c', line], { cwd, env });
    t.after(cleanUp);
    const onLoopback = line.replace('--listen', '--listen 127.0.0.1');
    const { url } = await serve(['sh', '-c', `exec ${onLoopback} "$@"`, 'sh'], { cwd, env });
    assert.match(await (await fetch(url)).text(), /^<!doctype html>/i);
  });
}
