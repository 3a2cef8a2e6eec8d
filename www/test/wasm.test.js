// The wasm package of the page, with a session: it runs every protocol, checks scripts and injects bugs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { openAsBranch } from '../core/session/open-as-branch.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { play, wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

const PAXOS_SCENARIO = 'protocol = "multi_paxos"\nscript = "at 1s crash n1"\n';

test('each shipped scenario plays to its end', () => {
  for (const { name, text } of shippedScenarios) assert.equal(play(text), undefined, name);
});

test('the package runs every kind of line and setting', () => {
  const script = (steps) => `script = '''\ntimeout n1\nsettle\n${steps.replaceAll(', ', '\n')}\n'''`;
  const lines = `say "We expect a goal when we wipe n1."; note "ask"; # expect leader; at 1s; until 20ms; put c1 when wipe
    get c1 a by index; delete c1 a; crash leader, restart n1; pause n2, resume; start n6; isolate follower
    partition n1 | n2; cut all, heal; timeout n2, deliver n2->n1, drop n2->n3, duplicate n2->n4, delay n2->n5 5ms
    deliver all all; latency all 1ms..2ms; loss all 5%; duplication all 5%; reordering all 5%; drift n2 +5%
    disk all 1ms..2ms, timeout n2, flush n2, timeout n3, tear n3; traffic on; align; spread; set pre_vote true; tell n2 campaign; tell n2 forget
    tell n1 transfer n2; tell n1 compact; tell n1 remove n2; start n6, tell n1 learn n6; start n6, tell n1 add n6
    tell n1 members n1 n2 stay, settle, tell n1 leave; expect refused restart n1
    expect leader; at 1s expect leader n1; when leader; ask "Who leads?" leader ?; goal "Stop n1." down n1
    goal "Stop n1." down n1, limit 1 crash, hint "Crash it."; crash n2, wipe n2; backup n2; backup n2, crash n2, restore n2
    set pre_vote true n2; set pre_vote true leader; set bug forget_vote; at 1s set bug none; tell n1 remove n2, tell n1 cancel
    tell n2 force-new-cluster; expect refused tell n1 cancel because no change`;
  const settings = `num_nodes = 3; num_clients = 1; seed = 7; traffic = true; requests_per_client = 2; deletes = false
    preset = "practice"; bug = "none"; protocol = "raft"; network.loss = "5%"; disk.n2 = "1ms..9ms"; clocks.n2 = "+5%"
    given.n2.log = "1 1"; title = "expect"; opens_at = "1s"; format = 1`;
  const split = (list) => list.split(/\n\s*|; /);
  const options = new wasm.Playground({}).options().map(({ name, value }) => `${name} = "${value}"`);
  const protocols = wasm
    .protocols()
    .map(({ protocol, counts: [{ name, value }] }) => `${name} = ${value}\nprotocol = "${protocol}"`);
  const given = ['commit = 0', 'members = "n1 n2"', 'snapshot = "2 term 1"', 'log = "1 members n1 n2"'].map(
    (line) => `given.n1.${line}`,
  );
  for (const text of [
    ...split(lines).map(script),
    ...split(settings),
    'bug = "forget_vote"',
    ...options,
    ...protocols,
    ...given,
  ])
    assert.equal(play(text), undefined, text);
  assert.equal(protocols.length, 6);
  assert.throws(() => play(script('crush n1')), /`crush` is not a step/);
});

test('the checks and questions of a file take effect', async () => {
  const session = new Session(wasm, {});
  const ask = 'ask "Who is down?" now down ?';
  assert.equal(await session.open(`script = '''\ncrash n2\n${ask}\nexpect leader\n'''`), undefined);
  await session.travel('scene');
  assert.match(session.scriptPosition.failed, /`expect leader` does not hold/);
  assert.deepEqual(
    session
      .grade(ask)
      .choices.filter(({ is_right }) => is_right)
      .map(({ id }) => id),
    ['n2'],
  );
});

test('a changed story is the same run after a reload, and from its link', async () => {
  const session = new Session(wasm, {});
  const story = `script = '''\nsay "A"\nexpect up n1\nsay "B"\nexpect up n1\ntimeout n2\nsay "C"\nexpect up n3\n'''`;
  assert.equal(await session.open(story), undefined);
  await session.travel('scene');
  session.apply('crash n1');
  await session.travel('scene');
  const { hash } = session.view;
  const text = session.script();
  assert.match(session.scriptPosition.failed, /`expect up n1` does not hold/);
  const { failed } = session.scriptPosition;
  await Session.withResults(session).open({ run: { tree: session.saveTree() } });
  assert.equal(session.scriptPosition.failed, failed);
  assert.deepEqual([session.view.hash, session.script()], [hash, text]);
  assert.equal(await session.open(text), undefined);
  assert.deepEqual([session.view.hash, session.notice], [hash, undefined]);
});

test('a session goes from protocol to protocol', async () => {
  const session = new Session(wasm, {});
  assert.equal(await session.start({ protocol: 'raft', seed: 2 }), undefined);
  assert.equal(await session.open('script = "at 1s crash n1"'), undefined);
  assert.equal(await session.start({ protocol: 'single_server' }), undefined);
  assert.equal(session.vocabulary.protocol, 'single_server');
  assert.equal(await session.open(PAXOS_SCENARIO), undefined);
  assert.equal(session.vocabulary.protocol, 'multi_paxos');
  assert.equal(await session.start({}), undefined);
  assert.equal(session.vocabulary.protocol, 'raft');
  assert.match(String(await session.start({ protocol: 'zab' })), /zab.*raft, multi_paxos, single_server/);
});

test('the last start wins, and closing cancels it', async () => {
  const session = new Session(wasm, {});
  const first = session.start({ protocol: 'multi_paxos' });
  const last = session.start({ protocol: 'raft', seed: 9 });
  assert.equal(await last, undefined);
  assert.equal(await first, '');
  assert.deepEqual([session.vocabulary.protocol, String(session.view.seed)], ['raft', '9']);
  const late = session.start({ protocol: 'multi_paxos' });
  session.close();
  assert.equal(await late, '');
});

test('a run knows its injected bugs', async () => {
  const session = new Session(wasm, {});
  assert.deepEqual(session.activeBugs, []);
  assert.equal(await session.open('bug = "none"\nscript = "at 1s crash n1"\n'), undefined);
  assert.equal(await session.start({ seed: 3, bug: 'forget_vote' }), undefined);
  assert.deepEqual(session.activeBugs, ['forget_vote']);
  assert.equal(session.apply('set bug none'), undefined);
  assert.deepEqual(session.activeBugs, []);
  assert.equal(session.undo(), undefined);
  assert.deepEqual(session.activeBugs, ['forget_vote']);
  assert.equal(await session.start({}), undefined);
  assert.deepEqual(session.activeBugs, []);
  assert.match(String(await session.open('bug = "forget_votes"\n')), /forget_votes/);
});

test('the scenario of a run with a bug opens as it was', async () => {
  const session = new Session(wasm, { seed: 3 });
  await session.start({ seed: 3, bug: 'half_quorum' });
  session.runUntil(400_000);
  const { hash } = session.view;
  const text = session.script();
  assert.match(text, /^bug = "half_quorum"$/m);
  await session.start({});
  assert.equal(await session.open(text), undefined);
  assert.deepEqual([session.view.hash, session.settings.bug], [hash, 'half_quorum']);
});

test('injecting a bug keeps the run with its branches', () => {
  const session = new Session(wasm, { seed: 4 });
  const app = new App(session, new SessionPlayer(session));
  session.runUntil(900_000);
  session.apply('crash n1');
  session.seekTime(500_000);
  session.apply('crash n2');
  session.runUntil(700_000);
  const { now, hash } = session.view;
  const bugs = wasm.bugs('raft');
  const find = (/** @type {string} */ wanted) => bugs.find(({ name }) => name === wanted);
  const bug = find('read_index_before_own_term_commit');
  assert.ok(bug);
  assert.equal(app.injectBugs([bug.name], bug.with), true);
  assert.deepEqual(session.activeBugs, [bug.name]);
  assert.equal(session.view.timeline.branches, 2);
  assert.equal(session.options().find(({ name }) => name === 'reads')?.value, 'index');
  for (let steps = bug.with.length; steps >= 0; steps -= 1) assert.equal(session.undo(), undefined);
  assert.deepEqual([session.view.now, session.view.hash], [now, hash]);
  const needsSlowDisks = find('term_and_vote_apart');
  assert.equal(app.injectBugs(['term_and_vote_apart'], needsSlowDisks?.with), true);
  assert.equal(app.injectBugs(['nothing']), false);
  assert.match(app.feedback('bugs'), /nothing/);
});

test('a run whose script has expectations becomes a branch', async () => {
  const session = new Session(wasm, { seed: 3 });
  const app = new App(session, new SessionPlayer(session));
  assert.equal(session.apply('crash n1'), undefined);
  const text = session.script().replace(/crash n1\n/, 'crash n1\nexpect down n1\n');
  const branch = await openAsBranch(app, 'find', { name: 'found', text });
  assert.equal(app.feedback('find'), '');
  assert.notEqual(branch, undefined);
});

test('a view or a question can name a slot that does not fit into 32 bits', () => {
  for (const { protocol } of wasm.protocols()) {
    const session = new Session(wasm, { protocol });
    session.query((core) => core.tick(500_000));
    session.query((core) => core.view(2 ** 40));
    session.query((core) => core.why(`entry ${2 ** 40}`));
    assert.equal(session.failure, undefined, protocol);
  }
});
