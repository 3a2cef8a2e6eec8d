// What the menus of the front page offer, and what their entries do to the run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { headingOf, stageMenuOf } from '../core/session/menus.js';
import { RUN } from '../shell/front-page/run.js';
import { openShared, openStage, textOf } from './stories.js';

const node = (id) => ({ kind: 'node', id });
const client = (id) => ({ kind: 'client', id });
const message = ({ id }) => ({ kind: 'message', id });
const labelsOf = ({ app }, thing) => stageMenuOf(app, thing).map(({ label }) => label);
const disconnected = ({ session }) => session.view.disconnected_clients ?? [];

/** Chooses an entry on a paused stage. */
async function choose({ app, scenes, source }, thing, label) {
  const action = stageMenuOf(app, thing).find((each) => each.label === label);
  assert.ok(action, `${label} is not among ${labelsOf({ app }, thing)}`);
  scenes.interrupt(() => app.runAction(thing, action));
  assert.equal(app.feedback('caption'), '');
  await source.whenReady();
}

async function run({ app, source }, command) {
  app.run(command);
  assert.equal(app.feedback('caption'), '');
  await source.whenReady();
}

test('quick writes leave at once, from different connected clients and with different values', async () => {
  const stage = await openStage(RUN);
  await choose(stage, client('c2'), 'Disconnect');
  await choose(stage, node('n1'), 'Write a=4 here');
  stage.scenes.write('n3');
  await run(stage, 'request');
  const requests = stage.session.view.clients.map(({ running }) => running?.text);
  assert.deepEqual(requests, ['put a 4', undefined, 'put b 5', 'put c 6', undefined]);
});

test('a suggested key is new even while the stores are empty after a restart', async () => {
  const stage = await openStage(RUN);
  await stage.act(() => stage.scenes.write('n3'));
  stage.app.apply('caption', ...stage.session.view.nodes.map(({ id }) => `crash ${id}`), 'resume');
  assert.ok(labelsOf(stage, node('n1')).includes('Write b=5 here'));
});

test('Disconnect is one scene, spares the request in flight, and outlasts Heal', async () => {
  const stage = await openStage(RUN);
  await choose(stage, node('n3'), 'Write a=4 here');
  const { number } = stage.scenes;
  await choose(stage, client('c1'), 'Disconnect');
  assert.equal(stage.scenes.number, number + 1);

  stage.app.apply('caption', 'isolate n1', 'heal');
  stage.app.seekTime(stage.session.view.now + 100_000);
  assert.equal(stage.session.view.committed, 4);
  assert.deepEqual(disconnected(stage), ['c1']);
});

for (const isSaved of [false, true]) {
  test(`Undo and Redo go by whole actions in a ${isSaved ? 'saved' : 'new'} run`, async () => {
    let stage = await openStage(RUN);
    const { hash } = stage.session.view;
    await choose(stage, client('c1'), 'Disconnect');
    await choose(stage, client('c2'), 'Disconnect');
    stage.app.apply('caption', 'start n6');
    await stage.source.whenReady();
    await choose(stage, client('c1'), 'Reconnect');
    if (isSaved) stage = await openShared(stage.session);

    const state = () => `${stage.session.view.nodes.length}:${disconnected(stage)}`;
    const states = ['6:c2', '6:c1,c2', '5:c1,c2', '5:c1'];
    for (const expected of states) {
      assert.equal(state(), expected);
      assert.ok(stage.app.canUndo);
      await run(stage, 'undo');
    }
    assert.equal(stage.session.view.hash, hash);
    assert.ok(!stage.app.canUndo);
    assert.doesNotMatch(stage.session.script(), /loss c/);
    for (const expected of states.reverse()) {
      const { number } = stage.scenes;
      await run(stage, 'redo');
      assert.equal(state(), expected);
      assert.equal(stage.scenes.number, number + 1);
    }
  });
}

test('a task that counts all steps does not offer Disconnect', async () => {
  const stage = await openStage(textOf('task_no_majority'));
  assert.ok(!labelsOf(stage, client('c1')).includes('Disconnect'));
});

test('the menu of a server is short, and has its links in a second menu', async () => {
  const stage = await openStage(RUN);
  const labels = ['Crash', 'Write a=4 here', 'Pause server', 'Isolate', 'Fire heartbeat timer', 'Cut or heal a link…'];
  assert.deepEqual(labelsOf(stage, node('n3')), labels);
  assert.doesNotMatch(headingOf(stage.session, node('n3')).facts, /nextIndex/);

  stage.app.apply('caption', 'cut n2->n3');
  const { submenu } = stageMenuOf(stage.app, node('n3')).at(-1);
  assert.equal(submenu.map(({ step }) => step).join(), 'cut n3--n1,heal n3--n2,cut n3--n4,cut n3--n5');
});

test('a store that overwrites lets the menus change x and read it at any server', async () => {
  const stage = await openStage(`overwrite = true\n${RUN}`);
  await choose(stage, node('n3'), 'Write x=2 here');
  await choose(stage, node('n3'), 'Write x=3 here');
  await choose(stage, node('n1'), 'Read x here');
  const { text, to } = stage.session.view.clients[2].running;
  assert.deepEqual([text, to], ['get x', 'n1']);
});

test('a delayed duplicate is still in flight when its receiver has committed a later write', async () => {
  const stage = await openStage(RUN);
  const { app, session } = stage;
  const copies = () => session.view.messages.filter(({ to, content }) => to === 'n1' && content?.key === 'a');
  await choose(stage, node('n3'), 'Write a=4 here');
  await choose(stage, message(session.view.messages[0]), 'Deliver now');
  await choose(stage, message(copies()[0]), 'Duplicate');
  await choose(stage, message(copies()[1]), 'Delay by 200ms');
  await choose(stage, node('n3'), 'Write b=5 here');

  app.seekTime(Math.max(...copies().map(({ arrives }) => arrives)) - 1);
  assert.equal(copies().length, 1);
  assert.equal(session.view.nodes[0].node.committed, 5);
});

test('a server that has missed a term can pass it with one choice, unless pre-vote is on', async () => {
  const stage = await openStage(RUN);
  const label = 'Fire it 2 times, to reach term 3';
  await stage.act('crash n3');
  await choose(stage, node('n3'), 'Restart');
  assert.doesNotMatch(labelsOf(stage, node('n2')).join(), /times/);
  stage.app.apply('caption', 'set pre_vote true');
  assert.ok(!labelsOf(stage, node('n3')).includes(label));

  stage.app.apply('caption', 'set pre_vote false');
  await stage.source.whenReady();
  await choose(stage, node('n3'), label);
  assert.match(stage.scenes.current.sentence, /^n3 .* asks for votes in term 3/);
});
