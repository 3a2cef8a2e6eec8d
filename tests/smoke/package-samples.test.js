// The manual's programs for the npm package.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';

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
