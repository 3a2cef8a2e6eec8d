// A scene gets its frames only when it is shown, and the reader can act while that takes its time.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTask } from 'node:timers/promises';
import { SvgRenderer } from '../core/widgets/svg.js';
import { handOverToStage, travelAndShow } from '../views/lab/model/hand-over.js';
import { frameOf } from '../views/stage/frame.js';
import { figureHandlers } from '../views/story/handlers.js';
import { SceneSource } from '../views/story/source.js';
import { RulesPanel } from '../views/why/panel.js';
import { StageRules, lastReport } from '../views/why/stage-rules.js';
import { wasm } from './packages.js';
import { openLive } from './paused-player.js';
import { openStage } from './stories.js';

const TRAFFIC = 'num_nodes = 3\nnum_clients = 1\ntraffic = true\nopens_at = "2s"';

SvgRenderer.prototype.render = () => {};

/** Lets each view take longer than a slice, and nothing else take any time, whatever the speed of this computer. */
function slowDownViews(t) {
  const view = t.mock.method(wasm.Playground.prototype, 'view');
  t.mock.method(performance, 'now', () => 100 * view.mock.callCount());
  return view;
}

async function untilPreparing(player) {
  const before = player.scenes.current;
  while (player.scenes.current === before) await nextTask();
  assert.notEqual(player.shownScene, player.scenes.current);
}

test('catching up with a run prepares one scene, and leaves the session where it is', async (t) => {
  const { session, scenes, source } = await openStage(TRAFFIC);
  const known = scenes.number;
  session.runUntil(5e6, Infinity);
  const { jumpId } = session;
  const view = t.mock.method(wasm.Playground.prototype, 'view');

  await source.whenReady();

  const added = scenes.number - known;
  assert.ok(added > 10);
  // Each caption needs a view, and so do the start and the end.
  assert.ok(view.mock.callCount() <= scenes.current.frames.length + added + 2, `${view.mock.callCount()} views`);
  assert.equal(session.jumpId, jumpId);
});

test('a scene loses its frames after a few others, and gets the same ones again', async () => {
  const { session, scenes, move } = await openStage(TRAFFIC);
  const { number } = scenes;
  const { frames } = scenes.current;
  for (let i = 0; i < 10; i += 1) await move(() => scenes.back());
  assert.deepEqual(scenes.current.frames.at(-1), frameOf(session.view));

  await move(() => scenes.goTo(number));

  assert.notEqual(scenes.current.frames, frames);
  assert.deepEqual(scenes.current.frames, frames);
});

test('the scene on screen keeps its frames, however many others are read', async () => {
  const { scenes } = await openStage(TRAFFIC);
  const { frames } = scenes.current;
  for (const scene of scenes.earlier) assert.equal(scene.frames.at(-1).step, scene.to);
  assert.equal(scenes.current.frames, frames);
});

test('a hidden stage prepares its own branch, although the session has left it', async () => {
  const { session, scenes, source } = await openStage(TRAFFIC);
  source.isVisible = false;
  await session.seekStep(1);
  session.apply('crash n1');

  const { frames, to } = scenes.earlier.at(-1);

  assert.equal(frames.at(-1).step, to);
  assert.ok(frames.at(-1).nodes[0].isUp);
});

test('an action while the next scene is being prepared does not skip that scene', async (t) => {
  const player = await openLive(t, TRAFFIC);
  const { scenes } = player;
  slowDownViews(t);
  player.navigation.nextScene();
  await untilPreparing(player);
  const { first } = scenes.current;

  assert.ok(scenes.app.apply('caption', 'crash n1'));
  await player.whenReady();

  assert.deepEqual([scenes.current.place, scenes.current.from], [0, first]);
});

const LONG_SCENE = `num_nodes = 3
script = '''
say "First."
at 1s heal
say "Second."
at 2s heal
say "Third."
'''`;

test('an action does not wait for the frames of a scene, and Undo brings back that whole scene', async (t) => {
  const undisturbed = await openLive(t, LONG_SCENE);
  await undisturbed.navigation.nextScene();
  const { frames } = undisturbed.shownScene;
  const player = await openLive(t, LONG_SCENE);
  const { app } = player.scenes;
  const view = slowDownViews(t);
  player.navigation.nextScene();
  await untilPreparing(player);

  assert.ok(app.apply('caption', 'crash n1'));
  await player.whenReady();
  assert.ok(view.mock.callCount() < frames.length / 2, `${view.mock.callCount()} views`);

  app.run('undo');
  await player.whenReady();
  await player.navigation.goTo(2);
  assert.deepEqual(player.shownScene.frames, frames);
});

test('an action right after a seek applies at its step, and leaves the stage paused', async (t) => {
  const player = await openLive(t, TRAFFIC);
  const { app, earlier } = player.scenes;
  const step = earlier.find(({ first, to }) => to - first > 3).to - 1;
  player.playback.unpause();
  slowDownViews(t);
  app.seekStep(step);
  await untilPreparing(player);

  assert.ok(app.apply('caption', 'crash n1'));
  await player.whenReady();

  assert.deepEqual([player.shownScene.place, player.shownScene.from], [0, step]);
  assert.ok(player.playState.isPaused);
});

/** A stage that is preparing the scene after a press of Back or Next. */
async function openAndPress(t, button) {
  const player = await openLive(t, TRAFFIC);
  slowDownViews(t);
  player.navigation[button]();
  await untilPreparing(player);
  return player;
}

/** Enters each input as a key or a click would, and waits until the stage has followed the last one. */
async function enter(player, ...inputs) {
  const queue = player.scenes.app.inputs;
  for (const input of inputs) queue.add(input);
  await new Promise((resolve) => queue.add(resolve));
  await player.whenReady();
}

test('presses of Back and an action while frames are being prepared all count, in their order', async (t) => {
  const player = await openAndPress(t, 'back');
  const { app, earlier } = player.scenes;
  const back = () => player.navigation.back();

  await enter(player, back, back, back, () => app.apply('caption', 'crash n1'));

  assert.match(player.sentence, /n1 crashes/);
  assert.equal(player.shownScene.from, earlier.at(-3).to);
});

test('a click on the timeline does not overtake a press of Back', async (t) => {
  const player = await openAndPress(t, 'back');
  const { app, earlier } = player.scenes;
  app.inputs.add(() => player.navigation.back());

  await travelAndShow(app, player, () => app.seekStep(earlier[3].to));
  await enter(player);

  assert.equal(player.frame.step, earlier[3].to);
});

test('waiting seeks end at the last one, even if each takes several slices', async (t) => {
  const player = await openLive(t, TRAFFIC);
  const { app, earlier } = player.scenes;
  const steps = [-2, -4, -6].map((index) => earlier.at(index).to);
  // Each slice lasts long enough for a timer to fire, and gets only a few events further.
  const continueSeek = wasm.Playground.prototype.continue_seek;
  t.mock.method(wasm.Playground.prototype, 'continue_seek', function (count) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    return continueSeek.call(this, Math.min(count, 4));
  });
  player.navigation.back();

  await Promise.all(steps.map((step) => travelAndShow(app, player, () => app.seekStep(step))));
  await enter(player);

  assert.equal(player.frame.step, steps.at(-1));
});

test('input does not wait for a scene that Play is loading', async (t) => {
  const player = await openLive(t, TRAFFIC);
  // Play does nothing while the stage is still following the opened run.
  await player.whenReady();
  slowDownViews(t);
  player.playback.resume();
  assert.ok(player.isBusy);
  await untilPreparing(player);
  assert.equal(player.scenes.app.inputs.isBlocked, false);
  await player.whenReady();
});

test('after a jump, the rules panel finds the last rule of an earlier scene in slices', async (t) => {
  const player = await openLive(t, TRAFFIC);
  const { scenes } = player;
  await player.navigation.goTo(scenes.earlier.findLastIndex(({ first, to }) => to - first > 3) + 1);
  await enter(player, () => scenes.app.apply('caption', 'crash n1'));
  const expected = lastReport(scenes.earlier);
  assert.ok(expected);
  const { number } = scenes;
  // The camera keeps only a few scenes, so this drops the frames of the earlier one.
  for (const other of [1, 2, 3, 4, number]) await player.navigation.goTo(other);
  const view = slowDownViews(t);
  const show = t.mock.method(RulesPanel.prototype, 'show', () => {});

  new StageRules({ querySelector() {} }, player).follow(player.frame);

  assert.ok(view.mock.callCount() <= 2, `${view.mock.callCount()} views`);
  const { report } = await new Promise((resolve) => show.mock.mockImplementation(resolve));
  assert.deepEqual(report, expected);
});

test('a click on a server during the seek of Back opens its menu after all earlier presses', async (t) => {
  const player = await openLive(t, TRAFFIC);
  player.isInteractive = true;
  const { app, number } = player.scenes;
  const openedIn = [];
  app.addPanel('stage-menu', () => openedIn.push(player.scenes.number));
  // As on a slow computer, each seek takes several slices.
  let now = 0;
  t.mock.method(performance, 'now', () => (now += 30));
  player.navigation.back();
  while (!app.session.isTravelling) await nextTask();
  app.inputs.add(() => player.navigation.back());

  figureHandlers(player, { hasQuiz: () => false, evidenceLabel() {} }).onMenu({ kind: 'node', id: 'n1' });
  await enter(player);

  assert.deepEqual([...openedIn, player.scenes.number], [number - 2, number - 2]);
});

test('Space while the next scene is being prepared pauses', async (t) => {
  const player = await openAndPress(t, 'next');
  player.playback.toggle();
  await player.whenReady();
  assert.deepEqual([player.playback.isRunning, player.frame.step], [false, player.shownScene.first]);
});

test('panels that show the session do not get the end of a scene while it is being prepared', async (t) => {
  const player = await openLive(t, TRAFFIC);
  player.playhead.sessionFollows = true;
  slowDownViews(t);
  player.navigation.nextScene();
  await untilPreparing(player);
  assert.equal(player.scenes.app.session.view.steps, player.scenes.current.first);
  await player.whenReady();
});

for (const [phase, wait] of Object.entries({ cut: () => nextTask(), prepared: untilPreparing })) {
  test(`after the Lab, an action applies at its moment while the scenes are still being ${phase}`, async (t) => {
    const stage = await openLive(t, TRAFFIC);
    const { app } = stage.scenes;
    stage.playback.unpause();
    stage.setVisible(false);
    app.session.runUntil(3e6, Infinity);
    const { steps } = app.session.view;
    slowDownViews(t);
    const handOver = handOverToStage(app, { stage, showStage: () => stage.setVisible(true) });
    await wait(stage);

    assert.ok(app.apply('caption', 'crash n1'));
    await handOver;
    await stage.whenReady();

    assert.deepEqual([stage.shownScene.place, stage.shownScene.from], [0, steps]);
    assert.equal(stage.playState.isFrozen, false, 'the action shows');
    assert.ok(stage.playState.isPaused, 'as the Lab was');
  });
}

test('a drag on the timeline ends at its last step, however far the scenes lag behind', async (t) => {
  const stage = await openLive(t, TRAFFIC);
  const { app } = stage.scenes;
  const steps = [2, 5, 8].map((index) => stage.scenes.earlier[index].to);
  slowDownViews(t);

  const drags = [];
  for (const step of steps) {
    drags.push(travelAndShow(app, stage, () => app.seekStep(step)));
    await nextTask();
  }
  await Promise.all(drags);
  await stage.whenReady();

  assert.deepEqual([stage.frame.step, app.session.view.steps], [steps[2], steps[2]]);
});

test('only a move that takes long gets a notice, which ends with it', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const reports = [];
  const source = new SceneSource({ onMove() {}, onSlowMove: (isSlow) => reports.push(isSlow) });
  await source.move(() => t.mock.timers.tick(100));
  await source.move(() => t.mock.timers.tick(1000));
  assert.deepEqual(reports, [false, true, false]);
});

test('a panic while frames are being prepared is reported like any other', async (t) => {
  const { session, scenes } = await openStage(TRAFFIC);
  t.mock.method(wasm.Playground.prototype, 'view', () => {
    throw new WebAssembly.RuntimeError('unreachable');
  });
  assert.ok(scenes.earlier[0].frames.length > 0);
  assert.ok(session.failure);
});
