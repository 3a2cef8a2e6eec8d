// A build may share its directory with the user's files, and must never lose one of them.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { CHUNK } from '../../tools/bundle/chunks.mjs';
import { MANIFEST, OutputDirectory, copyBuiltFiles, listFiles } from '../../tools/shared/output-directory.mjs';
import { findEarlierBuild, integrityOf } from '../../tools/site/earlier-builds.mjs';
import { originalOf, planSite } from '../../tools/site/file-plan.mjs';

const OWN = {
  CNAME: 'raft.example',
  'README.md': 'My course',
  'docs/syllabus.html': 'Week 1',
  'notes-SEMESTER.js': 'Looks like a chunk',
  'room/notes-SEMESTER.js': 'So does this',
  'room/plan.html': 'Room 101',
  's/photo.png': 'A photo',
  'scenarios/mine.toml': 'title = "Mine"',
};
const PAGE = '<title>Raft Playground</title>\n<script type="module" src="./main.js"></script>\n';

function write(folder, files) {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    fs.writeFileSync(join(folder, name), content);
  }
}

function folderWith(t, files) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'output-'));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  write(folder, files);
  return folder;
}

function contentOf(folder) {
  const names = listFiles(folder).filter((name) => name !== MANIFEST);
  return Object.fromEntries(names.map((name) => [name, fs.readFileSync(join(folder, name), 'utf8')]));
}

const build = (folder, files) => new OutputDirectory(folder, findEarlierBuild).update((fresh) => write(fresh, files));
const check = async (folder) => new OutputDirectory(folder, findEarlierBuild).check(await planSite());

/** A small site in the form that the releases 0.1.1 to 0.1.5 wrote. */
function earlierSite() {
  const listed = { 'index.html': PAGE, 'raft_bg.wasm': 'wasm', 'docs/gone.html': 'old', 'chunk-AAAAAAAA.js': 'old' };
  const checksums = Object.fromEntries(Object.entries(listed).map(([name, text]) => [name, integrityOf(text)]));
  const files = {
    ...listed,
    'service-worker.js': `self.files = ${JSON.stringify(checksums, undefined, 1)};\n`,
    '404.html': 'Not found',
    'room/team-BBBBBBBB.js': 'var a;export{a};',
    'all_protocols_bg.wasm': 'wasm',
  };
  for (const [name, text] of Object.entries(files)) files[`${name}.gz`] = gzipSync(text);
  return { ...files, 'chunk-AAAAAAAA.js.map': '{}', _headers: '/*\n  Access-Control-Allow-Origin: *\n' };
}

test('a second build replaces and removes only the files of the first', async (t) => {
  const folder = folderWith(t, { ...OWN, '.git/HEAD': 'gh-pages' });
  await check(folder);
  await build(folder, { 'index.html': '1', 'docs/old.html': '1', 'gone/deep/a.js': '1', 'edited.js': '1' });
  write(folder, { 'edited.js': 'mine now' });
  await check(folder);
  await build(folder, { 'index.html': '2' });

  assert.deepEqual(contentOf(folder), { ...OWN, 'edited.js': 'mine now', 'index.html': '2' });
  assert.equal(fs.readFileSync(join(folder, '.git/HEAD'), 'utf8'), 'gh-pages');
  assert.ok(!fs.existsSync(join(folder, 'gone')));

  const copy = folderWith(t, {});
  copyBuiltFiles(folder, copy);
  assert.deepEqual(listFiles(copy), ['index.html']);
});

test('whatever is in the way is named, both before and after the build, and nothing changes', async (t) => {
  const elsewhere = folderWith(t, {});
  const obstacles = [
    ['index.html', (folder) => write(folder, { 'index.html': 'edited' })],
    ['docs/index.html', (folder) => write(folder, { 'docs/index.html': 'mine' })],
    ['docs/index.html', (folder) => write(folder, { 'docs/index.html/a': 'mine' })],
    ['docs', (folder) => write(folder, { docs: 'mine' })],
    ['docs', (folder) => fs.symlinkSync(elsewhere, join(folder, 'docs'))],
    [MANIFEST, (folder) => write(folder, { [MANIFEST]: '<<<<<<< HEAD' })],
    [MANIFEST, (folder) => write(folder, { [MANIFEST]: '{"format": 2, "files": []}' })],
  ];
  for (const [name, obstruct] of obstacles) {
    const folder = folderWith(t, {});
    await build(folder, { 'index.html': '1', 'old.js': '1' });
    obstruct(folder);
    const before = contentOf(folder);
    const namesIt = ({ message }) => message.includes(join(folder, name));
    await assert.rejects(check(folder), namesIt);
    await assert.rejects(build(folder, { 'index.html': '2', 'docs/index.html': '2' }), namesIt);
    assert.deepEqual(contentOf(folder), before);
  }
});

test('the line endings of a checkout on Windows are no edit', async (t) => {
  for (const isEarlier of [true, false]) {
    const folder = folderWith(t, isEarlier ? earlierSite() : {});
    if (!isEarlier) await build(folder, { 'index.html': PAGE });
    write(folder, { 'index.html': PAGE.replaceAll('\n', '\r\n') });
    await build(folder, { 'index.html': '2' });
    assert.deepEqual(contentOf(folder), { 'index.html': '2' });
  }
});

test('a build that was interrupted while it wrote can be repeated', async (t) => {
  const folder = folderWith(t, OWN);
  await build(folder, { 'a.js': '1', 'c.js': '1', 'old.js': '1' });
  const fillDisk = (_, to) => {
    fs.writeFileSync(to, 'half');
    throw new Error('the disk is full');
  };
  t.mock.method(fs, 'copyFileSync').mock.mockImplementationOnce(fillDisk, 2);
  syncBuiltinESMExports();
  await assert.rejects(build(folder, { 'a.js': '2', 'b.js': '2', 'c.js': '2' }), /disk is full/);
  t.mock.restoreAll();
  syncBuiltinESMExports();

  await build(folder, { 'a.js': '3', 'c.js': '3' });
  assert.deepEqual(contentOf(folder), { ...OWN, 'a.js': '3', 'c.js': '3' });
});

test('a site or a dist/ of an earlier release is rebuilt, and keeps what the user has added', async (t) => {
  const scripts = { 'main.js': 'old', 'all_protocols.js': 'old', 'chunk-AAAAAAAA.js': 'var a;export{a};' };
  for (const earlier of [earlierSite(), { 'index.html': PAGE, 'raft_bg.wasm': '', ...scripts }]) {
    const folder = folderWith(t, { ...earlier, ...OWN });
    await check(folder);
    await build(folder, { 'index.html': '2' });
    assert.deepEqual(contentOf(folder), { ...OWN, 'index.html': '2' });
  }
});

test('what the user has replaced in an earlier site, or put beside our wasm, is not taken for ours', async (t) => {
  for (const name of ['index.html', '404.html', '_headers', 'docs/index.html']) {
    for (const files of [earlierSite(), { 'raft_bg.wasm': '' }]) {
      const folder = folderWith(t, { ...files, [name]: 'mine' });
      await assert.rejects(check(folder), ({ message }) => message.includes(`${join(folder, name)}\n`));
    }
  }
});

test('the check for conflicts knows every file of the web app', async () => {
  const { folders, hasFile } = await planSite();
  const built = JSON.parse(fs.readFileSync(join('dist', MANIFEST))).files.map(([name]) => name);
  const unplanned = built.filter((name) => !hasFile(name) && !CHUNK.test(originalOf(name)));
  assert.deepEqual(unplanned, [], `add these to tools/site/file-plan.mjs: ${unplanned}`);
  for (const name of built.filter((name) => name.includes('/'))) assert.ok(folders.includes(name.split('/')[0]), name);
});

test('the scripts for the site and the npm package refuse to overwrite a page of the user', (t) => {
  for (const script of ['tools/site/site.mjs', 'tools/npm-package.mjs']) {
    const folder = folderWith(t, { ...OWN, 'index.html': 'mine' });
    const { status, stderr } = spawnSync(process.execPath, [script, folder], { encoding: 'utf8' });
    assert.equal(status, 1);
    assert.ok(stderr.includes(join(folder, 'index.html')), stderr);
    assert.deepEqual(contentOf(folder), { ...OWN, 'index.html': 'mine' });
  }
});
