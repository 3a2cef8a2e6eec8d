// Links, branches, sessions and saved runs of each release open in the page as the runs that this release showed.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { encodeLink, readPastedText } from '../core/session/share-link.js';
import { Playground, openText, wasm } from './packages.js';

const RELEASED = new URL('../../tests/released/', import.meta.url);
const FOLDERS = readdirSync(RELEASED)
  .map((release) => `${release}/stored/`)
  .filter((folder) => existsSync(new URL(folder, RELEASED)));

/** @param {string} path */
const read = (path) => readFileSync(new URL(path, RELEASED), 'utf8');

/**
 * The hash of each link and branch of a release.
 *
 * @param {string} folder
 * @returns {Record<string, string>}
 */
const openedHashes = (folder) =>
  Object.fromEntries(Array.from(read(`${folder}opened.txt`).matchAll(/^(\S+) (\w{16})$/gm), (row) => row.slice(1)));

/**
 * Opens a link or a text, as if it was dropped.
 *
 * @param {string} dropped
 */
async function open(dropped) {
  const session = new Session(wasm, {});
  const { text, error } = await readPastedText(dropped);
  assert.equal(error ?? (await session.open(text)), undefined);
  return session;
}

test('every link opens as the same run, also after it is shared again', async () => {
  assert.ok(FOLDERS.length >= 2);
  for (const folder of FOLDERS) {
    for (const [name, hash] of Object.entries(openedHashes(folder)).filter(([name]) => name.startsWith('link'))) {
      const link = read(folder + name);
      const session = await open(link);
      const hasHash = (await readPastedText(link)).text?.includes('hash = ');
      assert.equal(session.view.hash, hash, folder + name);
      // Typed logs have no terms, so the page says which ones it has inferred.
      const notice = name === 'link-typed-logs.txt' ? /^n2, n3, n4 and n5 start in term 5[^.]*\.$/ : /^$/;
      assert.match(session.notice ?? '', hasHash ? notice : /^This run was saved by an older version/, folder + name);
      const again = await open(await encodeLink(session.script()));
      assert.equal(again.view.hash, hash, folder + name);
      assert.match(again.notice ?? '', notice, folder + name);
    }
  }
});

test('the rest of the script in a link plays under the rules of its release', async () => {
  for (const folder of FOLDERS) {
    const core = openText((await open(read(`${folder}link-in-a-script.txt`))).script());
    while (core.continue_seek(1000) === undefined);
    const { lines } = core.story();
    // No script has more scenes than lines.
    for (let scene = 0; scene < lines.length && core.script_position().next < lines.length; scene += 1) {
      core.start_seek('scene', 0);
      while (core.continue_seek(1000) === undefined);
    }
    const { next, failed } = core.script_position();
    assert.deepEqual([next, failed], [lines.length, undefined], folder);
  }
});

test('a saved run and a link in format 8 point at what they pointed at', async () => {
  const atN1 = (/** @type {number} */ step) => ({ step, pointer: { kind: 'servers', nodes: ['n1'] } });
  const expected = { 'saved-pointers.toml': [atN1(1), atN1(3)], 'link-in-a-script.txt': [atN1(1)] };
  for (const [name, pointers] of Object.entries(expected)) {
    const { text = '' } = await readPastedText(read(`dd9743db/stored/${name}`));
    assert.match(text, /^format = 8\n/, name);
    const core = openText(text);
    while (core.continue_seek(1000) === undefined);
    assert.deepEqual(core.pointers_since(0).pointers, pointers, name);
  }
});

test('a branch without a hash gets the rules of the run that it joins', async () => {
  for (const folder of FOLDERS) {
    const session = await open(read(`${folder}branch-shown.toml`));
    const error = await session.importBranches([{ name: 'other', text: read(`${folder}branch-other.toml`) }]);
    assert.equal(error, undefined);
    const { id, end_steps: steps } = session.branches()[1];
    session.switchBranch(id);
    await session.seekStep(steps);
    assert.equal(session.view.hash, openedHashes(folder)['branch-other.toml'], folder);
  }
});

test('a dropped saved run opens at its start, and warns only if it is different', async () => {
  const same = await open(read('e15841b/stored/saved-with-loss.toml'));
  assert.deepEqual([same.view.steps, same.notice ?? ''], [0, '']);
  assert.match(same.script(), /^early_probe = false$/m);
  const different = await open(read('e15841b/stored/saved-snapshot-bug.toml'));
  assert.match(different.notice ?? '', /a bug was corrected/);
});

test('a scenario is tried against its hash in slices, so that the page can cancel', () => {
  const core = openText('traffic = true\nlength = "999999s"\nhash = "0123456789abcdef"');
  assert.equal(core.continue_seek(100), undefined);
});

test('a saved run that is too large to be tried opens all the same', async () => {
  const script = 'script = "timeout n1\\nat 450ms pause n2"';
  const session = await open(`heartbeat = "1ms"\nlength = "99999s"\nhash = "0123456789abcdef"\n${script}`);
  assert.equal(session.view.steps, 0);
  assert.match(session.notice ?? '', /may replay differently/);
});

test('the page reads the format that it writes, and refuses the next one as the command line does', () => {
  // Only a file with a `point` line is written in the newest format.
  const pointing = Playground.open([['script', 'point server n1', true]]);
  const format = Number(/^format = (\d+)\n/.exec(pointing.script())?.[1]);
  assert.doesNotThrow(() => openText(`format = ${format}`));
  const sentence = new RegExp(
    `his scenario uses format ${format + 1}, but this version only reads formats up to ${format}: open it with a newer version`,
  );
  assert.throws(() => openText(`nodes = [1, 2]\nformat = ${format + 1}`), sentence);
  assert.throws(() => Playground.open([['format', String(format + 1), false]]), sentence);
});
