// The license notices of every archive can be collected, although only one of the archives can be built here.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { listCrates, programNotices } from '../../tools/package/licenses.mjs';

const workflow = readFileSync('.github/workflows/programs.yml', 'utf8');
const targets = [...workflow.matchAll(/target: ([\w-]+) }/g)].map(([, target]) => target);

test('the workflow builds archives for Linux, macOS and Windows', () => {
  for (const system of ['linux', 'darwin', 'windows']) assert.ok(targets.join().includes(system), system);
});

for (const target of targets) {
  test(`the notices for ${target} name each of its crates`, () => {
    const notices = programNotices(target);
    const headings = listCrates(target).map(([name, version]) => `== ${name} ${version} (Rust; `);
    assert.ok(headings.length > 50);
    assert.deepEqual(
      headings.filter((heading) => !notices.includes(heading)),
      [],
    );
  });
}
