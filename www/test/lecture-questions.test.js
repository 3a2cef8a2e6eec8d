// A student must not be able to answer a built-in lecture's questions without knowing Raft.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LECTURES } from '../core/model/lectures.js';
import { loadLecture } from '../teaching/lecture/load-lecture.js';
import { RecordedScenes } from '../views/story/recorded-scenes.js';
import { unpackRecording } from '../views/story/recording.js';
import { wasm } from './packages.js';
import { openLive, openPlayer } from './paused-player.js';
import { shippedScenarios } from './shipped-scenarios.js';

const read = (path) => readFileSync(path, 'utf8');
const recordingOf = (story) => unpackRecording(JSON.parse(read(`www/pkg/recordings/${story}.json`)));

/** The yes-or-no questions that a lecture asks. */
async function yesNoQuestionsOf(name) {
  const lecture = read(`www/teaching/lecture/lectures/${name}.toml`);
  const { parts, warnings } = await loadLecture(lecture, wasm, async (story) => read(`www/scenarios/${story}.toml`));
  assert.deepEqual(warnings, []);

  const questions = [];
  for (const { story, text } of parts.filter(({ slide }) => !slide)) {
    const asked = wasm.read_outline(text).questions;
    for (const { question } of recordingOf(story).scenes) {
      if (question?.kind === 'yes-no' && asked.includes(question.text)) questions.push(question);
    }
  }
  return questions;
}

for (const name of Object.keys(LECTURES)) {
  const questions = await yesNoQuestionsOf(name);

  test(`${name}: always saying yes, or always no, is right at most two times in three`, () => {
    const yes = questions.filter(({ choices }) => choices.find(({ id }) => id === 'yes').is_right).length;
    assert.ok(3 * Math.max(yes, questions.length - yes) <= 2 * questions.length, `${yes} of ${questions.length}`);
  });
}

const SOURCES = {
  recorded: (t, story) => openPlayer(t, new RecordedScenes(recordingOf(story))),
  live: (t, story) => openLive(t, read(`www/scenarios/${story}.toml`)),
};

for (const [source, open] of Object.entries(SOURCES)) {
  test(`a ${source} story hides what a count needs from its start, if it asks its questions`, async (t) => {
    const player = await open(t, 'election');
    const hiddenByScene = async (hasQuestions) => {
      player.setControls('all', hasQuestions);
      const hidden = [];
      for (const number of [1, 2, 3, 4]) {
        await player.navigation.goTo(number);
        hidden.push(player.hidden);
      }
      return hidden;
    };
    assert.deepEqual(await hiddenByScene(true), ['thresholds', 'thresholds', 'verdicts and roles', 'nothing']);
    assert.deepEqual(await hiddenByScene(false), ['nothing', 'nothing', 'nothing', 'nothing']);
  });
}

test('a scene with a question hides the commits, so its caption announces none', () => {
  for (const { name } of shippedScenarios.filter(({ text }) => /^ask /m.test(text))) {
    for (const { sentence } of recordingOf(name).scenes.filter(({ question }) => question)) {
      assert.doesNotMatch(sentence, /\b(commits|committed|applies|applied)\b/, name);
    }
  }
});
