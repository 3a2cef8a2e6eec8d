// The two wasm packages: what the small one can do alone, when the full one loads, and that runs are equal in both.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { App } from '../app/app.js';
import { openAsBranch } from '../app/open-scenario.js';
import { Player } from '../app/player.js';
import { listAllProtocols } from '../app/protocol-list.js';
import { Session } from '../app/session.js';
import { Wasm } from '../app/wasm.js';
import * as small from '../pkg/raft/raft.js';
import * as full from '../pkg/all_protocols/all_protocols.js';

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

test('the small package is smaller and runs one protocol', () => {
  assert.ok(readWasm('raft').length < 0.85 * readWasm('all_protocols').length);
  assert.deepEqual(small.protocols(), full.protocols().slice(0, 1));
});

test('all protocols can be listed without the full package', () => {
  assert.equal(JSON.stringify(listAllProtocols(small.protocols())), JSON.stringify(full.protocols()));
});

test('the small package refuses other protocols', () => {
  assert.throws(() => new small.Playground({ protocol: 'single_server' }), { name: 'Error', message: /all-protocols/ });
  new small.Playground({ protocol: 'raft' }).free();
});

test('a run is the same in both packages', () => {
  const [one, other] = [small, full].map(({ Playground }) => {
    const run = new Playground({ seed: 11, traffic: true });
    run.start_seek('until', 3_000_000);
    while (run.continue_seek(1000) === undefined);
    return [run.view(), run.script()];
  });
  assert.deepEqual(one, other);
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
  for (const text of [
    'bug = "local_read commit_falls"\n',
    "script = '''\nat 1s crash n1\nat 2s set bug forget_vote\n'''\n",
  ]) {
    assert.equal(await session.open(text), undefined);
    assert.ok(session.activeBugs, text);
  }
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
