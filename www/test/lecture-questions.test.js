// A student must not be able to answer a built-in lecture's questions without knowing Raft.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LECTURES } from '../core/model/lectures.js';
import { loadLecture } from '../teaching/lecture/load-lecture.js';
import { unpackRecording } from '../views/story/recording.js';
import { wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

const read = (path) => readFileSync(path, 'utf8');
const scenesOf = (story) => unpackRecording(JSON.parse(read(`www/pkg/recordings/${story}.json`))).scenes;

/** The yes-or-no questions that a lecture asks, each with its scene and the one before it. */
async function yesNoQuestionsOf(name) {
  const lecture = read(`www/teaching/lecture/lectures/${name}.toml`);
  const { parts, warnings } = await loadLecture(lecture, wasm, async (story) => read(`www/scenarios/${story}.toml`));
  assert.deepEqual(warnings, []);

  const questions = [];
  for (const { story, text } of parts.filter(({ slide }) => !slide)) {
    const scenes = scenesOf(story);
    for (const [at, scene] of scenes.entries()) {
      const { question } = scene;
      if (question?.kind !== 'yes-no') continue;
      const line = text.split('\n').find((each) => each.startsWith(`ask "${question.text}"`));
      if (line) questions.push({ ...question, line, scene, before: scenes[at - 1] });
    }
  }
  return questions;
}

/** The unfinished counts at the end of a scene, which the picture labels as in “needs 3 votes”. */
function openCounts({ frames }) {
  const describe = (node, { index }) => `${node.id} counts ${index ? `copies of entry ${index}` : 'votes'}`;
  const isOpen = ({ granted, needed }) => granted.length < needed;
  return frames.at(-1).nodes.flatMap((node) => node.counts.filter(isOpen).map((count) => describe(node, count)));
}

for (const name of Object.keys(LECTURES)) {
  const questions = await yesNoQuestionsOf(name);

  test(`${name}: always saying yes, or always no, is right at most two times in three`, () => {
    const yes = questions.filter(({ choices }) => choices.find(({ id }) => id === 'yes').is_right).length;
    assert.ok(3 * Math.max(yes, questions.length - yes) <= 2 * questions.length, `${yes} of ${questions.length}`);
  });

  test(`${name}: no question asks whether a count is enough after the previous scene has shown what it needs`, () => {
    for (const { text, line, scene, before } of questions) {
      const asksForMajority = /" (now )?(leader|committed) /.test(line);
      if (!asksForMajority || !before) continue;
      const shownEarlier = openCounts(scene).filter((count) => openCounts(before).includes(count));
      assert.deepEqual(shownEarlier, [], text);
    }
  });
}

test('a scene with a question hides the commits, so its caption announces none', () => {
  for (const { name } of shippedScenarios.filter(({ text }) => /^ask /m.test(text))) {
    for (const { sentence } of scenesOf(name).filter(({ question }) => question)) {
      assert.doesNotMatch(sentence, /\b(commits|committed|applies|applied)\b/, name);
    }
  }
});
