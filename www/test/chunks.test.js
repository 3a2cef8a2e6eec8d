// What the build does to the chunks that esbuild has written.

import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { finishChunks } from '../../tools/bundle/chunks.mjs';
import { listFiles } from '../../tools/shared/output-directory.mjs';

const LAB = 'chunks/lab-AAAAAAAA.js';
const MAIN = `import("./${LAB}");new URL("./lab.css",import.meta.url)`;

function finish(t, chunks) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'chunks-'));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  fs.mkdirSync(join(folder, 'chunks'));
  const files = { 'main.js': MAIN, 'raft.js': '', ...chunks };
  for (const [name, code] of Object.entries(files)) fs.writeFileSync(join(folder, name), code);
  finishChunks(folder);
  return Object.fromEntries(listFiles(folder).map((name) => [name, fs.readFileSync(join(folder, name), 'utf8')]));
}

test('a chunk finds the files beside the entry points', (t) => {
  const files = finish(t, { [LAB]: 'import a from"./raft.js";new URL(`./s/${a}.toml`,import.meta.url)' });
  assert.equal(files[LAB], 'import a from"../raft.js";new URL(`../s/${a}.toml`,import.meta.url)');
  assert.equal(files['main.js'], MAIN);
});

test('chunks that no entry point leads to are removed with their source maps', (t) => {
  const files = finish(t, {
    [LAB]: 'import"./used-BBBBBBBB.js"',
    'chunks/used-BBBBBBBB.js': '',
    'chunks/dead-CCCCCCCC.js': 'import("./dead.de-DDDDDDDD.js")',
    'chunks/dead-CCCCCCCC.js.map': '{}',
    'chunks/dead.de-DDDDDDDD.js': '',
  });
  assert.deepEqual(Object.keys(files), [LAB, 'chunks/used-BBBBBBBB.js', 'main.js', 'raft.js']);
});

test('the build fails if a chunk would look for a file in the wrong place', (t) => {
  assert.throws(() => finish(t, { [LAB]: 'new URL(name,import.meta.url)' }), /lab-AAAAAAAA.js uses import.meta/);
  assert.throws(() => finish(t, { [LAB]: 'import"./sim.js"' }), /imports chunks\/sim.js, which wasn't built/);
});
