// The two wasm packages of the page: what the small one can do alone, when the full one loads, and that runs are equal.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { App } from '../app/app.js';
import { AutosaveStore } from '../app/autosave-store.js';
import { Autosave } from '../app/autosave.js';
import { openAsBranch } from '../app/open-scenario.js';
import { Player } from '../app/player.js';
import { listAllProtocols } from '../app/protocol-list.js';
import { parseScenario } from '../app/scenario-file.js';
import { Session } from '../app/session.js';
import { Wasm } from '../app/wasm.js';
import * as small from '../pkg/raft/raft.js';
import * as full from '../pkg/all_protocols/all_protocols.js';
import { shippedScenarios } from './shipped-scenarios.js';

/** @param {string} name */
const readWasm = (name) => readFileSync(new URL(`../pkg/${name}/${name}_bg.wasm`, import.meta.url));
small.initSync({ module: readWasm('raft') });
full.initSync({ module: readWasm('all_protocols') });

/** Both packages, as the page uses them. @param {() => Promise<typeof full>} [fetch] */
function createWasm(fetch = async () => full) {
  let fetches = 0;
  const wasm = new Wasm(small, () => {
    fetches += 1;
    return fetch();
  });
  return { wasm, countFetches: () => fetches };
}

const PAXOS_SCENARIO = 'protocol = "multi_paxos"\nscript = "at 1s crash n1"\n';

test('the full package has less than 570 kB with gzip', () => {
  const { length } = gzipSync(readWasm('all_protocols'), { level: 9 });
  assert.ok(length < 570_000, `it has ${length} bytes`);
});

test('the small package runs one protocol, and all can be listed without the full one', () => {
  assert.deepEqual(small.protocols(), full.protocols().slice(0, 1));
  assert.equal(JSON.stringify(listAllProtocols(small.protocols())), JSON.stringify(full.protocols()));
});

/** What a scenario comes to in a package, after its whole script; or the kind of its refusal. */
function play({ Playground }, text, open = 'open') {
  let core;
  try {
    core = Playground[open](parseScenario(text));
  } catch (error) {
    return error.kind ?? 'invalid';
  }
  const seek = (target, value) => {
    core.start_seek(target, value);
    return core.continue_seek(1e9);
  };
  core.tick(0);
  while (seek('scene', 0));
  core.tick(300_000);
  const result = [core.view().hash, core.script_position(), core.script()];
  core.free();
  return result;
}

/** Whether the small package runs a scenario. If it does, the result must be that of the full one. */
function runsInSmall(text, open) {
  const [own, whole] = [play(small, text, open), play(full, text)];
  assert.ok(Array.isArray(whole) && !whole[1].failed, `${text}\n${JSON.stringify(whole)}`);
  if (own !== 'needs-full-package') assert.deepEqual(own, whole, text);
  return own !== 'needs-full-package';
}

test('the small package runs a shipped scenario as the full one does, or asks for the full one', () => {
  const inSmall = shippedScenarios.filter(({ text }) => runsInSmall(text, 'open_checked')).map(({ name }) => name);
  const stories = shippedScenarios.filter(({ name, text }) => /^say /m.test(text) && !name.startsWith('task_'));
  assert.deepEqual(
    stories
      .map(({ name }) => name)
      .filter((name) => !inSmall.includes(name))
      .sort(),
    `acceptor_crash ack_too_early answer_too_early any_log_wins append_without_check careless_copies commit_without_majority
    coordinator_crash diverge_and_converge duel equal_timeouts figure_12 gap lease_read_drift longest_log_wins older_disk paxos_round
    read_index read_too_early slow_network small_quorum snapshot_late view_change wiped_disk`.split(/\s+/),
  );
  for (const { name, text } of shippedScenarios) {
    if (/^(expect (?!refused)|ask )/m.test(text)) assert.equal(play(small, text), 'needs-full-package', name);
  }
});

test('the small package knows which lines and settings need the full one', () => {
  const script = (lines) => `script = '''\ntimeout n1\nsettle\n${lines.replaceAll(', ', '\n')}\n'''`;
  const plainLines = `say "We expect a goal when we wipe n1."; note "ask"; # expect leader; at 1s; until 20ms; put c1 when wipe
    get c1 a by index; delete c1 a; crash leader, restart n1; pause n2, resume; start n6; isolate follower
    partition n1 | n2; cut all, heal; timeout n2, deliver n2->n1, drop n2->n3, duplicate n2->n4, delay n2->n5 5ms
    deliver all all; latency all 1ms..2ms; loss all 5%; duplication all 5%; reordering all 5%; drift n2 +5%
    disk all 1ms..2ms, timeout n2, flush n2, timeout n3, tear n3; traffic on; align; spread; set pre_vote true; tell n2 campaign; tell n2 forget
    tell n1 transfer n2; tell n1 compact; tell n1 remove n2; start n6, tell n1 learn n6; start n6, tell n1 add n6
    tell n1 members n1 n2 stay, settle, tell n1 leave; expect refused restart n1`;
  const fullLines = `expect leader; at 1s expect leader n1; when leader; ask "Who leads?" leader ?; goal "Stop n1." down n1
    goal "Stop n1." down n1, limit 1 crash, hint "Crash it."; crash n2, wipe n2; backup n2; backup n2, crash n2, restore n2
    set pre_vote true n2; set pre_vote true leader; set bug forget_vote; at 1s set bug none; tell n1 remove n2, tell n1 cancel
    tell n2 force-new-cluster; expect refused tell n1 cancel because no change`;
  const plainSettings = `num_nodes = 3; num_clients = 1; seed = 7; traffic = true; requests_per_client = 2; deletes = false
    preset = "practice"; bug = "none"; protocol = "raft"; network.loss = "5%"; disk.n2 = "1ms..9ms"; clocks.n2 = "+5%"
    given.n2.log = "1 1"; title = "expect"; opens_at = "1s"; format = 1`;
  const split = (list) => list.split(/\n\s*|; /);
  const options = new full.Playground({}).options().filter(({ name }) => name !== 'bug');
  const others = full.protocols().slice(1);
  const plain = [
    ...split(plainLines).map(script),
    ...split(plainSettings),
    ...options.map(({ name, value }) => `${name} = "${value}"`),
  ];
  const rest = others.map(({ protocol, counts: [{ name, value }] }) => `${name} = ${value}\nprotocol = "${protocol}"`);
  for (const text of plain) assert.ok(runsInSmall(text), text);
  const given = ['commit = 0', 'members = "n1 n2"', 'snapshot = "2 term 1"', 'log = "1 members n1 n2"'];
  rest.push(...given.map((line) => `given.n1.${line}`));
  for (const text of [...split(fullLines).map(script), 'bug = "forget_vote"', ...rest])
    assert.ok(!runsInSmall(text), text);
  assert.equal(play(small, script('crush n1')), 'invalid');
  assert.throws(() => new small.Playground({ protocol: 'single_server' }), { kind: 'needs-full-package' });
});

test('the checks and questions of a file take effect', async () => {
  const session = new Session(createWasm().wasm, {});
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

test('a changed story stays in the small package after a reload, and its link is the same run', async () => {
  const { wasm, countFetches } = createWasm();
  const session = new Session(wasm, {});
  const story = `script = '''\nsay "A"\nexpect up n1\nsay "B"\nexpect up n1\ntimeout n2\nsay "C"\nexpect up n3\n'''`;
  assert.equal(await session.open(story, false, true), undefined);
  await session.travel('scene');
  session.apply('crash n1');
  await session.travel('scene');
  const [{ hash }, text] = [session.view, session.script()];
  assert.deepEqual(
    text.match(/^expect .*/gm),
    ['expect up n1', 'expect up n3'],
    'without the one that has become false',
  );
  const items = new Map();
  const store = new AutosaveStore(() => ({ getItem: (key) => items.get(key) ?? null, setItem: items.set.bind(items) }));
  store.save(session.exportBranches());
  assert.equal(await new Autosave(new App(session, new Player(session)), store, store).restore(true), undefined);
  assert.deepEqual([session.view.hash, session.script(), countFetches()], [hash, text, 0]);
  assert.equal(await session.open(text), undefined);
  assert.deepEqual([session.view.hash, session.notice, countFetches()], [hash, undefined, 1]);
});

test('the full package loads once, for the first run that needs it', async () => {
  const { wasm, countFetches } = createWasm();
  const session = new Session(wasm, {});
  assert.equal(await session.start({ protocol: 'raft', seed: 2 }), undefined);
  assert.equal(await session.open('script = "at 1s crash n1"'), undefined);
  assert.equal(countFetches(), 0);
  assert.equal(await session.start({ protocol: 'single_server' }), undefined);
  assert.equal(session.vocabulary.protocol, 'single_server');
  assert.equal(await session.open(PAXOS_SCENARIO), undefined);
  assert.equal(session.vocabulary.protocol, 'multi_paxos');
  assert.equal(await session.start({}), undefined);
  assert.equal(session.vocabulary.protocol, 'raft');
  assert.match(String(await session.start({ protocol: 'zab' })), /zab.*raft, multi_paxos, single_server/);
  assert.equal(countFetches(), 1);
});

test('if the full package does not load, the run continues and the next start tries again', async () => {
  let isOffline = true;
  const { wasm } = createWasm(async () => {
    if (isOffline) throw new TypeError('Failed to fetch');
    return full;
  });
  const session = new Session(wasm, { seed: 5 });
  const { runId, view } = session;
  listAllProtocols(session.protocols);
  const error = 'Multi-Paxos could not be loaded: Failed to fetch';
  assert.equal(await session.start({ protocol: 'multi_paxos' }), error);
  assert.equal(await session.open(PAXOS_SCENARIO), error);
  assert.deepEqual([session.runId, session.view], [runId, view]);
  isOffline = false;
  assert.equal(await session.start({ protocol: 'multi_paxos' }), undefined);
});

test('the last start wins, even if an earlier one loads longer', async () => {
  /** @type {(loaded: typeof full) => void} */
  let finishLoading = () => {};
  const { wasm } = createWasm(() => new Promise((done) => (finishLoading = done)));
  const session = new Session(wasm, {});
  const [slow, quick] = [session.start({ protocol: 'multi_paxos' }), session.start({ protocol: 'raft', seed: 9 })];
  assert.equal(await quick, undefined);
  finishLoading(full);
  assert.equal(await slow, '');
  assert.deepEqual([session.vocabulary.protocol, String(session.view.seed)], ['raft', '9']);
  const late = session.start({ protocol: 'multi_paxos' });
  session.close();
  assert.equal(await late, '');
});

test('a run with an injected bug uses the full package', async () => {
  const { wasm, countFetches } = createWasm();
  const session = new Session(wasm, {});
  assert.equal(session.activeBugs, undefined, 'the small package has no bugs');
  assert.match(String(session.apply('set bug forget_vote')), /bug/);
  assert.equal(await session.open('bug = "none"\nscript = "at 1s crash n1"\n'), undefined);
  assert.equal(countFetches(), 0);
  assert.equal(await session.start({ seed: 3, bug: 'forget_vote' }), undefined);
  assert.deepEqual([session.activeBugs, countFetches()], [['forget_vote'], 1]);
  assert.equal(session.apply('set bug none'), undefined);
  assert.deepEqual(session.activeBugs, []);
  assert.equal(session.undo(), undefined);
  assert.deepEqual(session.activeBugs, ['forget_vote']);
  assert.equal(await session.start({}), undefined);
  assert.equal(session.activeBugs, undefined);
  assert.match(String(await session.open('bug = "forget_votes"\n')), /forget_votes/);
});

test('the scenario of a run with a bug opens as it was', async () => {
  const session = new Session(createWasm().wasm, { seed: 3 });
  await session.start({ seed: 3, bug: 'half_quorum' });
  session.runUntil(400_000);
  const { hash } = session.view;
  const text = session.script();
  assert.match(text, /^bug = "half_quorum"$/m);
  await session.start({});
  assert.equal(await session.open(text), undefined);
  assert.deepEqual([session.view.hash, session.settings.bug], [hash, 'half_quorum']);
});

test('injecting a bug moves a run with its branches to the full package', async () => {
  const session = new Session(createWasm().wasm, { seed: 4 });
  const app = new App(session, new Player(session));
  session.runUntil(900_000);
  session.apply('crash n1');
  session.seekTime(500_000);
  session.apply('crash n2');
  session.runUntil(700_000);
  const { now, hash } = session.view;
  const bugs = await session.loadBugs();
  const find = (/** @type {string} */ wanted) => bugs.find(({ name }) => name === wanted);
  const bug = find('read_index_before_own_term_commit');
  assert.ok(bug);
  assert.equal(await app.injectBugs([bug.name], bug.with), true);
  assert.deepEqual(session.activeBugs, [bug.name]);
  assert.equal(session.view.timeline.branches, 2);
  assert.equal(session.options().find(({ name }) => name === 'reads')?.value, 'index');
  for (let steps = bug.with.length; steps >= 0; steps -= 1) assert.equal(session.undo(), undefined);
  assert.deepEqual([session.view.now, session.view.hash], [now, hash]);
  const needsSlowDisks = find('term_and_vote_apart');
  assert.equal(await app.injectBugs(['term_and_vote_apart'], needsSlowDisks?.with), true);
  assert.equal(await app.injectBugs(['nothing']), false);
  assert.match(app.feedback('bugs'), /nothing/);
});

test('a branch whose script has expectations moves the run to the full package', async () => {
  const { wasm, countFetches } = createWasm();
  const session = new Session(wasm, { seed: 3 });
  const app = new App(session, new Player(session));
  assert.equal(session.apply('crash n1'), undefined);
  const text = session.script().replace(/crash n1\n/, 'crash n1\nexpect down n1\n');
  const branch = await openAsBranch(app, 'explore', { name: 'found', text });
  assert.equal(app.feedback('explore'), '');
  assert.deepEqual([branch !== undefined, countFetches()], [true, 1]);
});
