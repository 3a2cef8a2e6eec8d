// Stored values, lecture files and links of each release keep their meaning, and those of a newer version are refused.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { readLessons } from '../../tools/lessons/lesson-files.mjs';
import { COUNT, KINDS, LEVELS } from '../../tools/lessons/exercises.mjs';
import { ruleListsOf } from '../../tools/lessons/lesson-end.mjs';
import { loadSimulation } from '../../tools/shared/simulation.mjs';
import { decodeLink } from '../core/session/share-link.js';
import { parseOptions } from '../core/session/url-options.js';
import { parseResult } from '../teaching/course/exam.js';
import { addressOf, parseAddress } from '../teaching/course/exercise-html.js';
import { currentName, outcomesOf, readProgress, rightAnswers, saveProgress } from '../teaching/course/progress.js';
import { adoptEarlierLectures, lectureDrafts } from '../teaching/lecture/drafts.js';
import { writeLecture } from '../teaching/lecture/lecture-file.js';
import { PANEL_NAMES } from '../views/lab/panels/index.js';
import { isNewerPreference, readPreference, savePreference } from '../core/widgets/preferences.js';
import { useStorage, useTab } from './fake-storage.js';
import { wasm } from './packages.js';
import { releasedFiles } from './released-files.js';

const fast = await loadSimulation('www/pkg/fast/fast_bg.wasm');
const offered = { kinds: Object.keys(KINDS), levels: LEVELS, count: COUNT };
const ruleLists = (await readLessons()).flatMap(ruleListsOf);
const stored = releasedFiles('storage.json').map(({ release, text }) => ({ release, ...JSON.parse(text) }));

/**
 * @param {string | null | undefined} text of the lecture that this release wrote
 * @param {string} release
 */
function assertLecture(text, release) {
  const { title, part } = wasm.read_lecture(text ?? '');
  assert.deepEqual({ title, part }, stored.find((each) => each.release === release).meant.lecture);
}

for (const { release, storage, meant } of stored) {
  test(`${release}: preferences, the edited lecture and the progress`, () => {
    useStorage(storage);
    for (const [name, value] of Object.entries(meant.preferences)) {
      assert.equal(readPreference(/** @type {any} */ (name)), value);
    }
    if (meant.lecture) assertLecture(readPreference('lecture'), release);
    // This stores the progress again, in today's form.
    saveProgress('another', (progress) => progress);
    for (const [lesson, questions] of Object.entries(meant.right ?? {})) {
      const names = questions.map((/** @type {string} */ name) => currentName(lesson, name));
      assert.deepEqual(rightAnswers(lesson), new Set(names.filter(Boolean)), lesson);
      assert.equal(readProgress()[lesson].isDone, meant.done.includes(lesson));
    }
    for (const [lesson, questions] of Object.entries(meant.wrong ?? {})) {
      const names = questions.map((/** @type {string} */ name) => currentName(lesson, name));
      const wrong = [...outcomesOf(lesson)].filter(([, isRight]) => !isRight).map(([name]) => name);
      assert.deepEqual(new Set(wrong), new Set(names.filter(Boolean)), lesson);
    }
  });
}

for (const { release, storage, meant } of stored.filter((each) => each.meant.lecture)) {
  test(`${release}: the lecture editor has its current draft, and the unfinished one before it`, async (t) => {
    t.mock.method(globalThis, 'fetch', async (url) => {
      const name = url.pathname.split('/').at(-1);
      return new Response(await readFile(new URL(`../scenarios/${name}`, import.meta.url)));
    });
    useStorage(storage);
    useTab();
    await adoptEarlierLectures(lectureDrafts(), wasm, 'en');

    useTab();
    const { current, others } = lectureDrafts();
    assertLecture(writeLecture(current.lecture), release);
    if (meant.previousDraft) assert.deepEqual(others[0].value.lecture, meant.previousDraft);
    assert.deepEqual([readPreference('lecture'), readPreference('lecture-drafts')], [null, null]);
  });
}

for (const { release, text } of releasedFiles('lecture.toml')) {
  test(`${release}: a lecture file`, () => assertLecture(text, release));
}

for (const { release, text } of releasedFiles('links.json')) {
  test(`${release}: links to clusters, a lecture, an exercise and a result`, async () => {
    const { clusters, lecture, exercise, exam } = JSON.parse(text);
    const urlOf = (/** @type {{ link: string }} */ { link }) => new URL(link, 'http://page/');
    for (const cluster of clusters) {
      const query = urlOf(cluster).searchParams;
      const { settings, speed, errors } = parseOptions((name) => query.get(name), wasm, PANEL_NAMES);
      assert.deepEqual([settings, speed, errors], [cluster.settings, cluster.speed, []]);
    }
    if (lecture) assertLecture((await decodeLink(urlOf(lecture).hash))?.text, release);
    if (exercise) {
      const { kind, level, seed, answer } = exercise;
      assert.deepEqual(parseAddress(urlOf(exercise).search, offered), { kind, level, seed });
      /** @type {import('../core/model/types.js').ExerciseQuestion} */
      const { choices } = fast.exercise(kind, seed, level).question;
      assert.deepEqual(
        choices.filter(({ is_right }) => is_right).map(({ id }) => id),
        answer,
      );
    }
    if (exam) {
      const result = parseResult(urlOf(exam).hash, ruleLists);
      assert.ok(typeof result === 'object');
      assert.deepEqual(
        result.rules.filter((_, at) => !result.answers[at]),
        exam.toPractise,
      );
    }
  });
}

test('a preference is stored with its version, and one of a newer version is neither used nor changed', () => {
  const newer = '{"format":2,"value":"sepia"}';
  const storage = useStorage({ 'raft-playground.theme': newer, 'raft-playground.lessons': newer });
  savePreference('text', 'big');
  assert.equal(storage.getItem('raft-playground.text'), '{"format":1,"value":"big"}');
  assert.deepEqual([readPreference('text'), isNewerPreference('text')], ['big', false]);
  assert.deepEqual([readPreference('theme'), isNewerPreference('theme')], [null, true]);
  savePreference('theme', 'dark');
  savePreference('theme', undefined);
  saveProgress('election', (progress) => progress);
  assert.equal(storage.getItem('raft-playground.theme'), newer);
  assert.equal(storage.getItem('raft-playground.lessons'), newer);
});

test('a link never leads to another exercise than its own', () => {
  const search = addressOf('coexist', 3, 30).replace('practice.html', '');
  assert.deepEqual(parseAddress(search, offered), { kind: 'coexist', level: 3, seed: 30 });
  assert.deepEqual(parseAddress('', offered), { kind: offered.kinds[0], level: 1, seed: 1 });
  assert.equal(parseAddress(search.replace('format=1', 'format=2'), offered), 'newer');
  for (const wrong of ['?kind=new-kind', '?level=4', '?seed=31', '?seed=1.5']) {
    assert.equal(parseAddress(wrong, offered), 'unknown', wrong);
  }
});
