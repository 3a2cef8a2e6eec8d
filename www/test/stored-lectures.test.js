// The lectures in tests/released/RELEASE/lectures/ show what their release showed.
// src/addons/room/tests/stored_lectures.rs asks the same of a room.
//
// The JSON file beside each lecture has what the reader of its release made of the stories of its release: the scene of
// the story at which each scene began, and the lecturer's own texts. Our captions and notes may change, so they come
// from today's stories. www/test/split-scenes.json names the scenes into which a scene of a release was split later.
// The lecturer's questions are listed without their position `after`, which changes when a story gets more scenes.
// `slide` has the lines, note, diagram and answer of a slide, and `unasked` the scenes whose questions the lecturer has
// removed.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, sep } from 'node:path';
import { test } from 'node:test';
import { parse } from 'smol-toml';
import { isNumbered, sceneIds } from '../core/model/scene-ids.js';
import { loadLecture } from '../teaching/lecture/load-lecture.js';
import { wasm } from './packages.js';

/** @typedef {{ scene: string, say?: string, note?: string }} ShownScene */

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');
/** @param {string} name */
const shippedStory = (name) => read(`www/scenarios/${name}.toml`);
/** @param {string} text */
const load = (text) => loadLecture(text, wasm, async (name) => shippedStory(name));

/** @type {Record<string, Record<string, string[]>>} */
const SPLIT = JSON.parse(read('www/test/split-scenes.json'));

/**
 * The scenes by their IDs. `start` counts the lines before a scene that are no texts.
 *
 * @param {string} text
 */
function scenesOf(text) {
  const lines = String(parse(text).script)
    .split('\n')
    .filter((line) => line !== '' && !/^(note|ask|point) /.test(line));
  const says = lines.flatMap((line, at) => (line.startsWith('say ') ? [at] : []));
  const { scenes } = wasm.read_outline(text);
  const ids = sceneIds(scenes.map(({ name }) => name));
  return new Map(scenes.map(({ sentence, notes }, at) => [ids[at], { start: says[at] - at, sentence, notes }]));
}

/**
 * @param {string} release
 * @param {{ scenario?: string, text?: string }} part
 * @param {ShownScene[]} shown
 */
function expectedScenes(release, { scenario = '', text }, shown) {
  const story = scenesOf(text ?? shippedStory(scenario));
  return shown.flatMap(({ scene, say, note }) => {
    const pieces = SPLIT[release]?.[`${scenario} ${scene}`] ?? [scene];
    // The lecturer's sentence tells the whole scene.
    return (say ? pieces.slice(0, 1) : pieces).map((id) => {
      const { start, sentence, notes } = story.get(id) ?? assert.fail(`${scenario} has lost its scene ${id}`);
      return { start, sentence: say ?? sentence, notes: note ? [note] : notes };
    });
  });
}

/**
 * The IDs of the scenes that end with a question of the story.
 *
 * @param {string} text
 */
function askingScenes(text) {
  const { scenes, lines } = wasm.read_outline(text);
  const asking = scenes.filter(({ line }, at) => lines.slice(line, scenes[at + 1]?.line).some(isQuestion));
  return asking.map(({ id }) => id);
}

/** @param {{ kind: string }} line */
const isQuestion = ({ kind }) => kind === 'ask';

const files = readdirSync('tests/released', { recursive: true }).filter((file) => /lectures.*\.toml$/.test(file));
assert.ok(files.length > 0);
for (const file of files) {
  const [release] = file.split(sep);
  const path = `tests/released/${file}`;
  test(`${release}: ${basename(path)} shows what it showed`, async () => {
    const { parts: shown, ...ownTexts } = JSON.parse(read(path.replace(/toml$/, 'json')));
    const { parts, warnings, ...texts } = await load(read(path));
    assert.deepEqual([texts, warnings, parts.length], [ownTexts, [], shown.length]);
    for (const [at, part] of parse(read(path)).part.entries()) {
      const { title = parts[at].title, slide, scenes, unasked = [], questions = [] } = shown[at];
      const place = `part ${at + 1}`;
      assert.equal(parts[at].title, title, place);
      if (slide) {
        const { slide: lines, note, diagram, answer } = parts[at];
        assert.deepEqual({ lines, note, diagram, answer }, { diagram: undefined, answer: undefined, ...slide }, place);
      } else {
        assert.deepEqual([...scenesOf(parts[at].text).values()], expectedScenes(release, part, scenes), place);
        for (const id of unasked) assert.ok(!askingScenes(parts[at].text).includes(id), `${place} asks after ${id}`);
      }
      const asked = (parts[at].questions ?? []).map(({ text, kind, choices, scene }) => ({
        text,
        kind,
        choices,
        scene,
      }));
      assert.deepEqual(asked, questions, `the questions of ${place}`);
    }
  });
}

test('an appended scene follows the last one, and a format line counts in any spelling', async () => {
  const story = `script = '''\nsay 0a "Before."\nsay "One."\nsay "Two."\nsay 2a "After."\n'''`;
  const shown = async (/** @type {string} */ head, /** @type {number} */ skip) => {
    const { parts } = await loadLecture(`${head}\n[[part]]\nscenario = "x"\nskip = ${skip}`, wasm, async () => story);
    return wasm.read_outline(parts[0].text).scenes.map(({ sentence }) => sentence);
  };
  assert.deepEqual(await shown('', 1), ['Two.', 'After.']);
  assert.deepEqual(await shown('', 2), ['Before.', 'One.']);
  assert.deepEqual(await shown('Format = 1', 2), ['Before.', 'One.', 'After.']);
});

test('each inserted scene of a shipped story is skipped with the scene that it was split from', async () => {
  const splits = Object.values(SPLIT).flatMap(Object.entries);
  for (const file of readdirSync('www/scenarios').filter((each) => each.endsWith('.toml') && each !== 'list.toml')) {
    const name = basename(file, '.toml');
    const names = wasm.read_outline(shippedStory(name)).scenes.map((scene) => scene.name);
    if (!isNumbered(names)) continue;
    const story = [...scenesOf(shippedStory(name))];
    const inserted = sceneIds(names).filter((id) => !Number(id));
    for (const id of inserted) {
      const [origin, pieces] =
        splits.find(([key, ids]) => key.startsWith(`${name} `) && ids.includes(id)) ??
        assert.fail(`add the scene ${id} of ${name} to www/test/split-scenes.json`);
      const { parts } = await load(`[[part]]\nscenario = "${name}"\nskip = [${origin.split(' ')[1]}]`);
      const others = story.filter(([each]) => !pieces.includes(each)).map(([, scene]) => scene);
      assert.deepEqual([...scenesOf(parts[0].text).values()], others, origin);
    }
  }
});
