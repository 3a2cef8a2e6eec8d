// An action in the middle of a scene: it keeps all that has shown, discards the rest, and Undo brings that back.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { frameOf } from '../views/stage/frame.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { openStage, textOf } from './stories.js';

/** Changes nothing that a frame shows, and is possible in every run at every moment. */
const HARMLESS = 'drift n1 +1%';

/** Acts as the stage does while it shows this step. */
async function actAt({ app, scenes, source }, step, ...actions) {
  scenes.moveTo(step);
  scenes.markSeen(step);
  scenes.syncLabClock();
  const isAccepted = scenes.interrupt(() => app.apply('caption', ...actions));
  await source.whenReady();
  return isAccepted;
}

async function undo({ app, source }) {
  app.run('undo');
  await source.whenReady();
}

/** The stage with the first long scene of a story, and a step in the middle of that. */
async function openInsideScene() {
  const stage = await openStage(textOf('replication'));
  while (stage.scenes.current.frames.length < 4) await stage.move(() => stage.scenes.next());
  const scene = stage.scenes.current;
  return { ...stage, scene, step: scene.frames[2].step };
}

const pictureOf = ({ nodes, clients, messages, cuts, committed }) => ({ nodes, clients, messages, cuts, committed });

/**
 * The start of a scene, its middle, and its last step but one. Each try takes a replay, so all steps would take
 * minutes.
 */
const framesToTry = (frames) => new Set([frames[0], frames[frames.length >> 1], frames.at(-2) ?? frames[0]]);

for (const { name, text } of shippedScenarios) {
  test(`${name}: an action keeps what has shown and discards the rest, and Undo brings that back`, async () => {
    const stage = await openStage(text);
    const { session, scenes } = stage;
    for (let count = 0; count < 20; count += 1) {
      const { current: scene, number } = scenes;
      const { hash } = session.view;
      for (const frame of scene.startsTask ? [] : framesToTry(scene.frames)) {
        const where = `scene ${number}, step ${frame.step}`;
        assert.ok(await actAt(stage, frame.step, HARMLESS), where);
        assert.equal(session.view.timeline.end_steps, frame.step + 1, where);
        assert.deepEqual(pictureOf(frameOf(session.view)), pictureOf(frame), where);
        assert.deepEqual([scenes.current.place, scenes.current.from], [0, frame.step], where);
        assert.equal(scenes.earlier.at(-1).frames.at(-1).step, frame.step, where);

        await undo(stage);
        assert.equal(session.view.steps, frame.step, where);
        // The start of a scene is the end of the one before.
        await stage.move(() => scenes.goTo(number));
        assert.deepEqual([scenes.current.sentence, scenes.current.to], [scene.sentence, scene.to], where);
        assert.equal(session.view.hash, hash, where);
      }
      if (scenes.isOver || session.scenario.lines.length === 0) break;
      await stage.move(() => scenes.next());
    }
    assert.equal(session.scriptPosition.failed, undefined);
    session.close();
  });
}

test('a future that nobody has seen leaves no branch, and one that was seen does', async () => {
  const unseen = await openInsideScene();
  await actAt(unseen, unseen.step, 'crash n2');
  assert.equal(unseen.session.view.timeline.branches, 1);

  const seen = await openInsideScene();
  seen.scenes.markSeen(seen.scene.to);
  await actAt(seen, seen.step, 'crash n2');
  assert.equal(seen.session.view.timeline.branches, 2);
});

test('a shortened scene loses its question, and a sentence that has not come true', async () => {
  const stage = await openInsideScene();
  stage.scene.question = { text: 'Is it committed?' };
  await actAt(stage, stage.step, 'crash n2');
  const shortened = stage.scenes.earlier.at(-1);
  assert.equal(shortened.to, stage.step);
  assert.equal(shortened.question, undefined);
  assert.notEqual(shortened.sentence, stage.scene.sentence);
  assert.notEqual(shortened.sentence, '');
});

test('a refused action leaves the scene whole', async () => {
  const stage = await openInsideScene();
  assert.equal(await actAt(stage, stage.step, 'restart n2'), false);
  assert.equal(stage.scenes.current, stage.scene);
  assert.equal(stage.scenes.step, stage.step);
  stage.app.setFeedback('caption');
  await stage.move(() => stage.scenes.next());
  assert.equal(stage.scenes.current.from, stage.scene.to);
});

test('Redo makes the scene short again, and the action follows it', async () => {
  const stage = await openInsideScene();
  await actAt(stage, stage.step, 'crash n2');
  const { hash } = stage.session.view;
  await undo(stage);
  stage.app.run('redo');
  await stage.source.whenReady();
  assert.equal(stage.session.view.hash, hash);
  assert.deepEqual([stage.scenes.current.from, stage.scenes.current.to], [stage.step, stage.step + 1]);
  assert.equal(stage.scenes.earlier.at(-1).to, stage.step);
});

test('Redo does not bring back the scenes of another branch of the same length', async () => {
  const stage = await openInsideScene();
  const { app, scenes, source, step } = stage;
  await actAt(stage, step - 1, HARMLESS);
  await actAt(stage, step, 'crash n2');
  await stage.move(() => scenes.back());
  await actAt(stage, step, 'crash n3');
  await stage.move(() => scenes.back());
  await actAt(stage, step - 1, 'crash n1');
  await undo(stage);
  await stage.move(() => scenes.next());
  await undo(stage);

  app.run('redo');
  await source.whenReady();
  await stage.move(() => scenes.next());

  assert.match(scenes.current.sentence, /n3 crashes/);
});

test('a script changes the run at the end of the scene, also while the reader has paused inside it', async () => {
  const { session, scenes, source, scene, step } = await openInsideScene();
  scenes.moveTo(step);
  assert.equal(session.apply('crash n2'), undefined);
  await source.whenReady();
  assert.equal(scenes.earlier.at(-1), scene);
  assert.equal(scenes.current.from, scene.to);
});

test('after Undo, a change at an earlier step gets its own scene, and the later scenes go', async () => {
  const stage = await openInsideScene();
  const { session, scenes, source, scene, step } = stage;
  await actAt(stage, scene.to, 'crash n2');
  await undo(stage);
  session.seekStep(step);
  await source.whenReady();
  scenes.isAtSoughtStep = true;
  assert.equal(session.apply('crash n3'), undefined);
  await source.whenReady();
  assert.deepEqual([scenes.current.place, scenes.current.from], [0, step]);
  assert.equal(scenes.earlier.at(-1).to, step);
});

test('no action lands before the start of a task', async () => {
  const stage = await openStage(`num_nodes = 3
script = '''
say "n1 wins."
timeout n1
settle
goal "Make n2 the leader." leader n2
'''`);
  const { frames, to } = stage.scenes.current;
  await actAt(stage, frames[1].step, 'crash n2');
  assert.equal(stage.scenes.current.from, to);
  assert.equal(stage.session.goal().steps, 1);
});

test('a saved run goes on after an action as the stage does, and not with the rest of the story', async () => {
  const stage = await openInsideScene();
  await actAt(stage, stage.step, 'crash n1');
  const shared = await openStage(stage.session.script());
  assert.equal(shared.session.view.hash, stage.session.view.hash);
  assert.equal(shared.session.scriptPosition.next, shared.session.scenario.lines.length, 'no line is left to play');
  for (const { session } of [stage, shared]) await session.seekTime(session.view.now + 1e6);
  assert.equal(shared.session.view.hash, stage.session.view.hash);
});

test('a seek from outside into a known scene goes to that scene, and keeps the later ones', async () => {
  const { session, scenes, source, move, scene, step } = await openInsideScene();
  await move(() => scenes.next());
  const later = scenes.current;
  session.seekStep(step);
  await source.whenReady();
  assert.deepEqual([scenes.current, scenes.step, session.view.steps], [scene, step, step]);
  await move(() => scenes.next());
  assert.equal(scenes.current, later);
});
