// A story is the same from its recording, and live.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { LiveScenes } from '../views/story/live-scenes.js';
import { Quiz, reasonFor } from '../views/story/quiz.js';
import { RecordedScenes } from '../views/story/recorded-scenes.js';
import { unpackRecording } from '../views/story/recording.js';
import { SceneSource } from '../views/story/source.js';
import { suggestChanges } from '../views/story/suggestions.js';
import { reasonsOf } from '../teaching/lecture/poll-reasons.js';
import { ENGLISH } from '../core/texts/languages.js';
import { applyPart, wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

const read = (path) => readFileSync(new URL(path, import.meta.url));
const textOf = (name) => read(`../scenarios/${name}.toml`).toString();
const recorded = (name) => new RecordedScenes(unpackRecording(JSON.parse(read(`../pkg/recordings/${name}.json`))));

async function live(text) {
  const session = new Session(wasm, {});
  const app = new App(session, new SessionPlayer(session, false));
  assert.ok(await app.open('open', text, { isPaused: true }), app.feedback('open'));
  const scenes = new LiveScenes(app);
  await scenes.next();
  return scenes;
}

/** All scenes, as JSON has them. */
async function tell(scenes) {
  const told = [];
  for (let number = 1; number <= scenes.total; number += 1) {
    assert.equal(await scenes.goTo(number), undefined);
    const question = await scenes.question();
    told.push({ id: scenes.id, sentence: scenes.current.sentence, frames: scenes.current.frames, question });
  }
  assert.ok(scenes.isOver);
  return JSON.parse(JSON.stringify(told));
}

const questionsOf = async (scenes) => (await tell(scenes)).map(({ question }) => question);

for (const { name, text } of shippedScenarios.filter((scenario) => /^ask /m.test(scenario.text))) {
  test(`${name} has the same scenes and questions from each source, and they can be answered`, async () => {
    const told = await tell(recorded(name));
    assert.deepEqual(await tell(await live(text)), told);

    const asked = text.split(/^say /m).map((scene) => /^ask "(.*?)" /m.exec(scene)?.[1]);
    assert.deepEqual(
      told.map(({ question }) => question?.text),
      asked.slice(1),
    );
    for (const question of told.flatMap((scene) => scene.question ?? [])) {
      const right = new Quiz(question);
      const wrong = new Quiz(question);
      for (const { id, is_right: isRight } of question.choices) (isRight ? right : wrong).toggle(id);
      for (const quiz of [right, wrong]) quiz.check();
      assert.match(right.feedback(ENGLISH), /^Right\. \S/);
      assert.match(wrong.feedback(ENGLISH), /^Not quite\. \S/);
      assert.equal(reasonsOf(question, [], ENGLISH).length, question.kind === 'yes-no' ? 1 : 2);
      for (const at of question.choices.keys()) assert.doesNotMatch(reasonFor(question, at, ENGLISH.translate), /`/);
    }
  });
}

test('a choice can be taken back until the answer is checked', async () => {
  const quiz = new Quiz((await questionsOf(recorded('election_restriction'))).find((each) => each?.kind === 'nodes'));
  quiz.toggle('n1');
  quiz.toggle('n1');
  assert.equal(quiz.hasChosen, false);
  quiz.check();
  quiz.toggle('n1');
  assert.equal(quiz.hasChosen, false);
});

test('a question is still there if a lecture leaves out a scene before it', async () => {
  const [, ...rest] = await questionsOf(recorded('replication'));
  assert.deepEqual(await questionsOf(await live(applyPart(textOf('replication'), { skip: [1] }))), rest);
});

test('no skipped scene changes the answer to a question that is still asked', async () => {
  const keysOf = async (text) => {
    const questions = (await questionsOf(await live(text))).filter(Boolean);
    return questions.map(({ text, choices }) => `${text} ${choices.map((choice) => choice.is_right)}`);
  };
  const story = textOf('election_restriction');
  const keys = await keysOf(story);
  for (let scene = 1; scene <= 8; scene++) {
    for (const key of await keysOf(applyPart(story, { skip: [scene] })))
      assert.ok(keys.includes(key), `${scene}: ${key}`);
  }
});

test('an `expect` that fails is reported in its scene, also if a question has looked ahead', async () => {
  const text = textOf('election_restriction').replace(/^(ask [^]*?^say .*\n)/m, '$1expect down n2\n');
  const errorsOf = async (asks) => {
    const scenes = await live(text);
    const errors = [];
    while (errors.length < scenes.total && errors.at(-1) === undefined) {
      if (asks) await scenes.question();
      errors.push(await scenes.next());
    }
    return errors;
  };
  const errors = await errorsOf(false);
  assert.match(errors.at(-1), /down n2/);
  assert.deepEqual(await errorsOf(true), errors);
});

const createSource = (goLive) => new SceneSource({ goLive, onRun() {}, onMove() {}, onError: assert.fail });

test('changes of a recording wait for the live run, and each becomes a scene', async () => {
  const scenes = await live(textOf('election'));
  await scenes.goTo(6);
  const source = createSource(async () => (source.open(scenes), scenes));
  source.open(recorded('election'));
  source.scenes.goTo(6);
  for (const { change } of suggestChanges(source.scenes.current.frames.at(-1), ENGLISH)) source.whenLive(change, true);
  await source.queueCommand(() => {});
  assert.equal(scenes.number, 6 + 4);
  assert.match(scenes.app.session.script(), /crash n1\n.*put c1 .*\n.*get c\d .*\n.*partition n1 n2 \| n3 n4 n5/);
});

test('a story that opens while another run is still being filmed has all its scenes', async (context) => {
  const scenes = await live('num_nodes = 3');
  const { session } = scenes.app;
  const source = createSource();
  source.open(scenes);
  // As on a slow computer, one event is filmed after the other.
  let now = 0;
  context.mock.method(performance, 'now', () => (now += 30));
  // Polling could miss the filming, because Node may finish it within one turn of its event loop.
  const filming = Promise.withResolvers();
  context.mock.method(scenes, 'prepareFrames', () => {
    filming.resolve();
    return LiveScenes.prototype.prepareFrames.call(scenes);
  });
  await session.open(textOf('partition'));
  source.whenReady();
  await filming.promise;
  assert.ok(source.pendingMove);
  await session.open(textOf('one_server'));
  await source.move(() => undefined);
  await source.move(() => scenes.goTo(2));
  assert.deepEqual(
    [scenes.number, scenes.current.sentence],
    [2, 'A client stores x=1, and the server confirms the write.'],
  );
});

test('a step waits for a scene that is on its way, and a key that is held down does not run ahead', async () => {
  const source = createSource();
  source.open(recorded('election'));
  source.move(() => new Promise(setImmediate).then(() => source.scenes.goTo(3)));
  const numbers = [];
  const press = () =>
    source.queueCommand(() => source.move(() => source.scenes.next()).then(() => numbers.push(source.scenes.number)));
  await Promise.all(Array.from({ length: 10 }, press));
  assert.deepEqual(numbers, [4, 5]);
  assert.equal(source.isBusy, false);
});
