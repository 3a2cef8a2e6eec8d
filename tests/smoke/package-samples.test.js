// The manual's programs for the npm package run and compile. tests/crates/npm.test.js installs the package itself.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../crates/programs.js';
import { readBlocks, readVersions } from './manuals.js';

// Behind a link, the types would find files of the repository that the package lacks.
cpSync('target/npm', join(HOME, 'node_modules/raft-playground'), { recursive: true });

function expectOutput(command, args, expected) {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: HOME, encoding: 'utf8', timeout: 120_000 });
  assert.deepEqual([status, stdout], [0, expected], stdout + stderr);
}

for (const { path, sample } of readVersions('docs/sim.md', (page) => readBlocks(page, 'js')[0])) {
  test(`in Node, the example of ${path} prints what its comments say`, () => {
    const comments = [...sample.matchAll(/^console\.log.*; \/\/ (.*)/gm)].map(([, text]) => `${text}\n`);
    assert.ok(comments.length > 0);
    writeFileSync(join(HOME, 'program.mjs'), sample);
    expectOutput(process.execPath, ['program.mjs'], comments.join(''));
  });
}

for (const { path, sample } of readVersions('docs/embedding/reference.md', (page) => readBlocks(page, 'ts')[0])) {
  test(`the TypeScript of ${path} compiles with the types in the npm package`, () => {
    writeFileSync(join(HOME, 'figure.mts'), sample);
    const flags = '--strict --noEmit --skipDefaultLibCheck --module nodenext figure.mts'.split(' ');
    expectOutput(resolve('node_modules/.bin/tsc'), flags, '');
  });
}
