// What the Lab computes without a document: its picture, the summaries of its sections, and faults by role.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { ENGLISH } from '../core/texts/languages.js';
import { offerForBlockedChange } from '../views/lab/model/blocked-change.js';
import { sizesBeside, spareLeaders } from '../views/lab/model/compared-sizes.js';
import { counterpartStep } from '../views/lab/model/counterparts.js';
import { handOverToClock } from '../views/lab/model/hand-over.js';
import { cutToLength } from '../core/model/text-length.js';
import { pictureOf } from '../views/lab/model/picture.js';
import { addServer, removeServer } from '../views/lab/model/resize-cluster.js';
import * as summaries from '../views/lab/model/summaries.js';
import { findLeader } from '../core/model/selectors.js';
import { wasm } from './packages.js';

/** A cluster after half a second. n5 leads in Raft, and n4 in Multi-Paxos. */
function start(protocol = 'raft', settings = {}) {
  const session = new Session(wasm, { protocol, seed: 1, ...settings });
  session.travel('time', 500_000, '', Infinity);
  return session;
}

test('an address with the settings or the link of a run opens the ring, unless it names a picture', () => {
  for (const [address, picture] of Object.entries({
    '?view=lab': 'columns',
    '?view=lab&story=partition&tab=why': 'columns',
    '?view=lab&picture=ring': 'ring',
    '?view=lab&protocol=multi_paxos': 'ring',
    '?bug=skip_up_to_date': 'ring',
    '?panels=log': 'ring',
    '?speed=1': 'ring',
    '?num_nodes=3': 'ring',
    '#v1.abc': 'ring',
    '?seed=3&picture=columns': 'columns',
    '?view=lab&picture=diagram': 'diagram',
    '?view=lab&picture=toString': 'columns',
  })) {
    assert.equal(pictureOf(new URL(address, 'https://example.org')), picture, address);
  }
});

test('a shared run keeps its columns on the way from another view to the Lab', () => {
  assert.equal(pictureOf({ search: '?view=lab', hash: '#v1.abc' }, { isFromOtherView: true }), 'columns');
});

test('one action adds or removes a server, and one Undo reverts it', () => {
  const session = start();
  const app = new App(session, new SessionPlayer(session, false));
  const voters = () => findLeader(session.view).node.quorums[0].join(' ');
  assert.equal(addServer(app), undefined);
  assert.equal(voters(), 'n1 n2 n3 n4 n5 n6');
  app.run('undo');
  assert.equal(session.view.nodes.length, 5);

  assert.equal(removeServer(app, 'n5'), undefined);
  assert.equal(voters(), 'n1 n2 n3 n4');
  for (let attempt = 0; attempt < 2; attempt++) assert.match(addServer(app), /under way/);
  assert.equal(session.view.nodes.length, 6, 'refused attempts share one new server');
  app.tryApply('crash n5');
  assert.equal(addServer(app), 'There is no leader, and only a leader can change the membership.');
});

/** n5 leads, and has no entry of its own term. */
function appWithoutNoop() {
  const session = start('raft', { noop: false });
  return new App(session, new SessionPlayer(session, false));
}

test('a change that waits for a commit offers a write, and then itself', () => {
  for (const [ask, label, voters] of [
    [addServer, 'Add n6', 'n1 n2 n3 n4 n5 n6'],
    [(app) => removeServer(app, 'n1'), 'Remove n1', 'n2 n3 n4 n5'],
    [(app) => app.apply('members', 'tell n5 members n3 n4 n5'), 'Change the members', 'n3 n4 n5'],
  ]) {
    const app = appWithoutNoop();
    ask(app);
    offerForBlockedChange(app).run();
    assert.match(offerForBlockedChange(app).sentence, new RegExp(`^n5 can’t ${label} until it commits`, 'i'));
    app.session.travel('time', 700_000, '', Infinity);
    assert.equal(offerForBlockedChange(app).label, label);
    offerForBlockedChange(app).run();
    assert.equal(findLeader(app.session.view).node.quorums[0].join(' '), voters);
    assert.equal(offerForBlockedChange(app), undefined);
  }
});

test('that offer ends with Undo, Escape, the leader or the run', async () => {
  for (const end of [
    (app) => app.run('undo'),
    (app) => app.clearSelection(),
    (app) => app.session.apply('crash n5'),
    (app) => app.start(app.session.settings),
  ]) {
    const app = appWithoutNoop();
    addServer(app);
    await end(app);
    assert.equal(offerForBlockedChange(app), undefined, String(end));
  }
});

test('a write starts the clock that has taken over from a still stage, unless the user has paused', () => {
  for (const isPaused of [false, true]) {
    const session = start();
    const app = new App(session, new SessionPlayer(session, false));
    handOverToClock(app, {
      stage: { isVisible: true, playback: { isRunning: false }, playState: { isPaused } },
      showStage() {},
    });
    assert.equal(app.player.isPlaying, false);
    app.submit(app.suggestedWrite());
    assert.equal(app.player.isPlaying, !isPaused);
  }
});

test('a folded section says what has changed in it', () => {
  const session = start();
  const app = { session, language: ENGLISH };
  const read = () => ['servers', 'network', 'options', 'members', 'bugs'].map((name) => summaries[name](app));
  assert.deepEqual(read(), ['n5 leads', '10ms..20ms', 'defaults', '5 voters', 'none']);
  assert.match(summaries.guarantees(app), /^✓ all \d+ hold$/);
  assert.equal(summaries.logs(app), 'up to index 1');
  for (const step of ['crash n5', 'partition n1 n2 | n3 n4 n5', 'set pre_vote true', 'set bug half_quorum']) {
    assert.equal(session.apply(step), undefined);
  }
  assert.deepEqual(read(), [
    'no leader, 1 crashed',
    'split: n1 n2 | n3 n4 n5',
    'pre-vote on',
    '5 voters',
    'half_quorum',
  ]);
});

test('a fault hits the server with the same role in a compared cluster', () => {
  const [raft, paxos, single, eventual] = ['raft', 'multi_paxos', 'single_server', 'eventual'].map((name) =>
    start(name),
  );
  const carry = (step, other, stopped = []) =>
    Object.values(counterpartStep(step, raft.view, other.view, new Map(stopped), 'en'))[0];
  assert.equal(carry('crash n5', paxos), 'crash n4');
  assert.equal(carry('isolate n5', single), 'isolate n1');
  assert.equal(single.apply('isolate n1'), undefined);
  assert.equal(carry('crash n5', eventual), 'This cluster stays as it is, because it has no leader.');
  assert.equal(carry('crash n2', paxos), 'crash n2');
  assert.equal(carry('crash n4', paxos), 'crash n5', 'a fault of a follower spares the leader');
  assert.equal(
    carry('crash n1', single),
    'This cluster stays as it is, because none of its servers has the role of n1.',
  );
  assert.equal(carry('partition n1 n5 | n2 n3 n4', paxos), 'partition n1 n4 | n2 n3 n5 n6');
  assert.match(carry('partition n1 n5 | n2 n3 n4', single), /one side/);
  assert.equal(carry('put c1 n5 n5', paxos), 'put c1 n5 n5');
  raft.apply('crash n5');
  assert.equal(carry('restart n5', paxos, [['n5', 'n4']]), 'restart n4');
});

const cardOf = (protocol) => wasm.protocols().find((card) => card.protocol === protocol);
const startBeside = (first, protocol) => start(protocol, sizesBeside(cardOf(protocol), first));
const runFor = (session, seconds) => session.travel('time', session.view.now + seconds * 1e6, '', Infinity);

test('compared clusters answer a write after as many crashes of their leaders as Raft survives', () => {
  for (const [size, crashes] of [
    [3, 1],
    [5, 2],
  ]) {
    for (const protocol of ['multi_paxos', 'viewstamped']) {
      const raft = start('raft', { num_nodes: size });
      const other = startBeside(raft, protocol);
      for (let count = 1; count <= crashes; count += 1) {
        const step = `crash ${findLeader(raft.view).id}`;
        const carried = counterpartStep(step, raft.view, other.view, new Map(), 'en').step;
        assert.equal(carried, `crash ${findLeader(other.view).id}`);
        for (const [session, crash] of [
          [raft, step],
          [other, carried],
        ]) {
          assert.equal(session.apply(crash) ?? session.apply(`put c1 key${count} 1`), undefined);
          runFor(session, 3);
          const where = `${session.vocabulary.title} beside ${size} servers, after ${count} crashes`;
          assert.equal(session.view.clients[0].answered, count, where);
          assert.equal(findLeader(session.view).node.store.length, count, where);
        }
      }
    }
  }
});

test('a comparison that begins with Multi-Paxos gives it a spare leader, and Raft as many voters', () => {
  const paxos = start('multi_paxos');
  assert.deepEqual(spareLeaders(paxos), { num_leaders: 2 });
  assert.deepEqual(spareLeaders(start('multi_paxos', { num_leaders: 3 })), { num_leaders: 3 });
  assert.deepEqual(spareLeaders(start('raft')), {});
  assert.deepEqual(sizesBeside(cardOf('raft'), paxos), { num_nodes: 3 });
  assert.deepEqual(sizesBeside(cardOf('raft'), start('single_server')), { num_nodes: 5 });
  assert.equal(startBeside(start('raft', { num_nodes: 9 }), 'multi_paxos').view.nodes.length, 9 + 3);
});

test('a partition leaves each compared leader with as many voters', () => {
  const raft = start('raft');
  const paxos = startBeside(raft, 'multi_paxos');
  const carry = (step, own, other) => counterpartStep(step, own.view, other.view, new Map(), 'en').step;
  assert.equal(carry('partition n4 n5 | n1 n2 n3', raft, paxos), 'partition n4 n5 n6 | n1 n2 n3 n7 n8');
  assert.equal(carry('partition n3 n4 n5 | n1 n2', raft, paxos), 'partition n3 n4 n5 n6 n7 n8 | n1 n2');
  assert.equal(carry('partition n1 n2 n6 | n3 n4 n5 n7 n8', paxos, raft), 'partition n1 n5 | n3 n4 n2');
});

test('a fault of a follower never hits a compared server that has stopped with another one', () => {
  const raft = start('raft');
  const viewstamped = startBeside(raft, 'viewstamped');
  raft.apply('crash n5');
  viewstamped.apply('crash n1');
  assert.equal(
    counterpartStep('crash n1', raft.view, viewstamped.view, new Map([['n5', 'n1']]), 'en').step,
    'crash n5',
  );
});

test('a Chinese character takes the room of two letters', () => {
  assert.equal(cutToLength('follower', 6), 'follo…');
  assert.equal(cutToLength('跟随者', 6), '跟随者');
  assert.equal(cutToLength('预候选者', 6), '预候…');
});
