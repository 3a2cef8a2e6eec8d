// The built page has the notices of all software in it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { listCrates, listPackages } from '../../tools/package/licenses.mjs';

test('LICENSES.txt names each npm package and each crate in the page', () => {
  const text = readFileSync('dist/LICENSES.txt', 'utf8');
  const names = [...listPackages().map((name) => `${name} (npm)`), ...listCrates().map(([name]) => `${name} (Rust)`)];
  assert.ok(names.includes('uplot (npm)') && names.includes('serde (Rust)'));
  assert.deepEqual(
    names.filter((name) => !text.includes(`== ${name}\n`)),
    [],
    'run: node tools/licenses.mjs',
  );
  assert.match(text, /== uplot \(npm\)\n[^=]*Copyright/);
});
