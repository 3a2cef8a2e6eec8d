// The build ignores the files that editors and file managers leave in its source directories.

import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { recordStories } from '../../tools/bundle/recordings.mjs';
import { readLessons } from '../../tools/lessons/lesson-files.mjs';
import { readManual } from '../../tools/manual/manual.mjs';
import { copySourceFiles } from '../../tools/shared/source-files.mjs';

/** Copies these files and directories into a new folder. */
function copyOf(t, ...paths) {
  const folder = mkdtempSync(join(tmpdir(), 'strays-'));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const path of paths) cpSync(path, join(folder, path), { recursive: true });
  return folder;
}

/** Adds what Finder, Explorer, Vim and Emacs would leave beside this file. */
function addStrays(directory, name) {
  for (const stray of ['.DS_Store', `._${name}`, 'Thumbs.db', `.${name}.swp`, `${name}~`, `#${name}#`])
    writeFileSync(join(directory, stray), '\0\0\0\x01Bud1');
  symlinkSync('ada@laptop.1234', join(directory, `.#${name}`));
}

/** A copy of www/ with the built simulation and a single scenario. */
function copyOfOneStory(t) {
  const www = join(copyOf(t, 'www/scenarios/election.toml'), 'www');
  mkdirSync(join(www, 'pkg'));
  symlinkSync(resolve('www/pkg/raft'), join(www, 'pkg/raft'));
  return www;
}

test('scenarios are recorded and copied without strays', async (t) => {
  const www = copyOfOneStory(t);
  addStrays(join(www, 'scenarios'), 'election.toml');

  await recordStories(www);
  const recorded = readdirSync(join(www, 'pkg/recordings')).filter((name) => name.endsWith('.json'));
  assert.deepEqual(recorded, ['election.json']);

  await copySourceFiles(join(www, 'scenarios'), join(www, 'copy'), '.toml');
  assert.deepEqual(readdirSync(join(www, 'copy')), ['election.toml']);
});

test('the error about a broken scenario names its file', async (t) => {
  const www = copyOfOneStory(t);
  writeFileSync(join(www, 'scenarios/draft.toml'), 'script = ');
  await assert.rejects(recordStories(www), /scenarios\/draft\.toml: /);
});

test('lessons and the manual are read without strays', async (t) => {
  const root = copyOf(t, 'www/teaching/course/lessons', 'docs', 'README.md', 'CHANGELOG.md');
  const readAll = async () => ({
    lessons: await readLessons('en', join(root, 'www/teaching/course/lessons')),
    manual: await readManual(root),
  });
  const clean = await readAll();

  addStrays(join(root, 'www/teaching/course/lessons'), '01-one-server.md');
  addStrays(join(root, 'docs'), 'install.md');
  addStrays(join(root, 'docs/pictures'), 'election.3.svg');
  assert.deepEqual(await readAll(), clean);
});
