// Compared clusters share the time, the actions and the branches of the first one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { restart } from '../core/session/restart.js';
import { Comparison } from '../views/lab/model/comparison.js';
import { openInNewPage, openPage } from './saved-page.js';

async function compareWith(t, protocol, settings = {}) {
  const page = await openPage(t, { isOnStage: false });
  await page.app.start({ protocol: 'raft', seed: 4, ...settings });
  Comparison.start(page.app, [protocol]);
  await page.app.seekTime(800_000);
  return { ...page, other: page.app.player.comparison.apps[0] };
}

const countDown = ({ player }) => player.allSessions.map(({ view }) => view.nodes.filter(({ up }) => !up).length);
const hashes = ({ player }) => player.allSessions.map(({ view }) => view.hash);

test('they have the same time, and one that cannot take a step says so', async (t) => {
  const { app, session, other } = await compareWith(t, 'single_server', { traffic: true });
  app.run('next-event');
  assert.equal(session.view.now, other.session.view.now);
  app.apply('caption', 'crash leader');
  app.run('undo');
  const follower = session.view.nodes.find(({ node }) => node.role !== 'leader' && node.id !== 'n1');
  app.apply('caption', `crash ${follower.id}`);
  assert.deepEqual(countDown(app), [1, 0]);
  assert.match(other.feedback('caption'), /^This cluster stays as it is, because none of its servers/);
  app.run('previous-key-event');
  assert.equal(session.view.now, other.session.view.now);
});

test('another branch shows its own faults in every cluster', async (t) => {
  const { app } = await compareWith(t, 'multi_paxos');
  app.apply('caption', 'crash n4');
  await app.seekTime(1_000_000);
  const before = hashes(app);
  await app.seekTime(700_000);
  app.apply('caption', 'put c1 x 1');
  await app.seekTime(1_000_000);
  assert.deepEqual(countDown(app), [0, 0]);
  app.switchBranch(1);
  assert.deepEqual(countDown(app), [1, 1]);
  assert.deepEqual(hashes(app), before);
});

test('a fault in only one of them can be undone, redone and repaired', async (t) => {
  const { app, other } = await compareWith(t, 'multi_paxos');
  other.apply('caption', 'crash n8');
  assert.deepEqual(countDown(app), [0, 1]);
  assert.ok(app.canUndo);
  app.run('undo');
  assert.deepEqual([countDown(app), app.canUndo], [[0, 0], false]);
  app.run('redo');
  assert.deepEqual(countDown(app), [0, 1]);
  app.run('recover-all');
  assert.deepEqual(countDown(app), [0, 0]);
  app.run('undo');
  assert.deepEqual(countDown(app), [0, 1]);
});

test('a link has the comparison of its branch', async (t) => {
  const { app, other, whole } = await compareWith(t, 'multi_paxos');
  app.apply('caption', 'crash n4');
  other.apply('caption', 'crash n8');
  await app.seekTime(1_000_000);
  const opened = await openInNewPage(t, whole.writeLink(), { isOnStage: false });
  assert.deepEqual(hashes(opened.app), hashes(app));
  opened.app.run('undo');
  assert.deepEqual(countDown(opened.app), [1, 1]);
});

test('a new size keeps the options, the bugs, the store, the network and the comparison', async (t) => {
  const settings = { overwrite: true, pre_vote: true, early_probe: false, 'network.loss': '1%' };
  const { app, session } = await compareWith(t, 'multi_paxos', settings);
  app.apply('caption', 'set check_quorum true', 'set bug half_quorum');
  assert.ok(await restart(app, { num_nodes: 3 }), app.feedback('header'));
  const changed = session.options().filter((option) => option.value !== option.default);
  assert.deepEqual(
    changed.map(({ name }) => name).filter((name) => name !== 'preset'),
    ['pre_vote', 'check_quorum'],
  );
  assert.deepEqual([session.view.nodes.length, session.activeBugs], [3, ['half_quorum']]);
  assert.deepEqual(app.compared, ['multi_paxos']);
  for (const each of app.player.allSessions) assert.match(each.script(), /^overwrite = true$[^]*^loss = "1%"$/m);
});
