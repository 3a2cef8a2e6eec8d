// The routes of each release answer as they did, and the npm package has its files and types. The lists are in
// tests/released/.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { findMissing, listNpmPackage } from '../../tools/compat/public-names.mjs';
import { listAnswers } from '../../tools/compat/routes.mjs';
import { releasedFiles } from '../../www/test/released-files.js';
import { PROGRAM } from '../addons/room/e2e/room-server.js';

for (const { release, text } of releasedFiles('routes.json', '.')) {
  for (const [server, recorded] of Object.entries(JSON.parse(text))) {
    test(`\`${server}\` has the routes and the JSON fields of ${release}`, async () => {
      const answers = await listAnswers(PROGRAM, server, Object.keys(recorded));
      const missing = Object.entries(recorded).flatMap(([request, parts]) =>
        parts.filter((part) => !answers[request].includes(part)).map((part) => `${request}: ${part}`),
      );
      assert.deepEqual(missing, []);
    });
  }
}

test('no public file or entry point of the npm package of a release is gone', () => {
  assert.deepEqual(findMissing(['npm-file', 'npm-entry'], listNpmPackage()), []);
});

test('the TypeScript of docs/embedding/reference.md compiles with the types in the npm package', (context) => {
  const cwd = mkdtempSync(join(tmpdir(), 'figure-types-'));
  context.after(() => rmSync(cwd, { recursive: true }));
  // Behind a link, the types would find files of the repository that the package lacks.
  cpSync('target/npm', join(cwd, 'node_modules/raft-playground'), { recursive: true });
  writeFileSync(
    join(cwd, 'figure.mts'),
    readFileSync('docs/embedding/reference.md', 'utf8').split('```ts\n')[1].split('```')[0],
  );
  const flags = '--strict --noEmit --skipDefaultLibCheck --module nodenext figure.mts'.split(' ');
  const { status, stdout } = spawnSync(resolve('node_modules/.bin/tsc'), flags, { cwd, encoding: 'utf8' });
  assert.deepEqual([status, stdout], [0, '']);
});
