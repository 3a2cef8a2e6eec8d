// The stage names each classic outcome when it occurs, and never otherwise. Random runs compare it with an oracle.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RUN } from '../shell/front-page/run.js';
import { viewAt } from '../views/story/seek.js';
import { englishCaption } from '../views/story/words.js';
import { assertWorded, openNarrated } from './narrated.js';
import { NODES, Oracle } from './outcome-oracle.js';
import { openText } from './packages.js';
import { randomScenes } from './random-runs.js';
import { seededPicker } from './seeded-picker.js';

const RUNS = Number(process.env.OUTCOME_RUNS ?? 24);
/** The oracle needs whole logs, and a view shows only 24 entries. */
const MAX_ENTRIES = 18;

/** From the most important to the least. A scene has one caption, so it names the first that applies. */
const KINDS = [
  'write-removed',
  'retry-skipped',
  'two-lead',
  'split-vote',
  'uncommitted-on-majority',
  'cannot-commit',
  'log-repaired',
];
/** The commit that decides the fate of a write keeps its caption. */
const DECISIONS = ['write-committed-late', 'write-ruled-out'];

const kindOf = (outcome) => outcome.split(' ')[0];

/** The steps of something that a visitor might do. Some may be impossible at the moment. */
function randomSteps(view, pick) {
  const leader = pick(view.nodes.filter(({ up, node }) => up && node.role === 'leader'))?.id ?? pick(NODES);
  const client = view.clients.find(({ running }) => !running)?.id ?? 'c1';
  const write = `put ${client} k${view.steps} 1 to ${leader}`;
  return pick([
    [write],
    [write, `cut ${leader}->${client}`],
    [write, `partition ${leader} ${pick(NODES)}`],
    [`crash ${leader}`],
    [`crash ${pick(NODES)}`],
    [`crash ${leader}`, `timeout ${pick(NODES)}`, `timeout ${pick(NODES)}`, `timeout ${pick(NODES)}`],
    [`isolate ${leader}`],
    [`drop ${pick(view.messages)?.id}`],
    ['resume'],
    ['heal'],
    ['resume', 'heal'],
  ]);
}

const VISITOR = { chooseSteps: randomSteps, actions: 16, patience: [1, 1, 2, 4, 20] };

/** Replays a scene for the oracle. */
function observeScene(core, oracle, start, { to, narration }) {
  const happened = [];
  const startStates = oracle.statesIn(start);
  let atCue = startStates;
  let hasElection = false;
  let view = start;
  while (view.steps < to) {
    const before = view;
    view = viewAt(core, before.steps + 1);
    const events = core.events(before.event_count);
    const inStep = oracle.recordStep(before, view, events);
    const states = oracle.statesIn(view);
    happened.push(...inStep, ...states.filter((state) => kindOf(state) === 'split-vote'));
    hasElection ||= events.some(({ kind }) => kind === 'elected');
    if (view.steps === (narration.cue ?? to)) atCue = [...inStep, ...states];
  }
  const endStates = oracle.statesIn(view);
  const arisen = [...happened, ...endStates].filter((outcome) => !startStates.includes(outcome));
  return { view, atCue, arisen, endStates, hasElection };
}

/** Whether a scene has a reason to leave an outcome unnamed. */
function hasGreaterNews({ place, narration: { saying } }, outcome, { hasElection }) {
  const kind = kindOf(outcome);
  const isAction = place === 0;
  const namesGreaterOutcome = KINDS.slice(0, KINDS.indexOf(kind) + 1).includes(saying.kind);
  const yieldsToElection = hasElection && ['retry-skipped', 'cannot-commit', 'log-repaired'].includes(kind);
  return isAction || namesGreaterOutcome || yieldsToElection || DECISIONS.includes(saying.kind);
}

/** @returns {string[]} the kinds of the outcomes that were named */
function checkRun(seed) {
  const core = openText(`seed = ${seed}\nnum_nodes = 5\nnum_clients = 3\ntraffic = false\nnoop = ${seed % 2 === 0}`);
  const oracle = new Oracle();
  const kinds = [];
  let view = core.view();
  let postponed = [];
  for (const scene of randomScenes(core, seededPicker(seed), VISITOR)) {
    if (core.view().last_slot > MAX_ENTRIES) break;
    const seen = observeScene(core, oracle, view, scene);
    view = seen.view;
    const { kind, who, values } = scene.narration.saying;
    const named = `${kind} ${who ?? values.term}`;
    const words = englishCaption(scene.narration.saying, view);
    const where = `seed ${seed}, step ${scene.to}: ${words.sentence}`;

    if (KINDS.includes(kind)) {
      // A caption that also names a winner waits for the election.
      const trueOutcomes = values.winner ? [...seen.atCue, ...seen.arisen, ...postponed] : seen.atCue;
      assert.ok(trueOutcomes.includes(named), `untrue at ${where}`);
      assertWorded(words);
      kinds.push(kind);
    }

    const stillHolds = (outcome) => seen.endStates.includes(outcome);
    const due = [...seen.arisen, ...postponed.filter(stillHolds)].filter((outcome) => outcome !== named);
    for (const outcome of due) assert.ok(hasGreaterNews(scene, outcome, seen), `${outcome} is unnamed at ${where}`);
    postponed = due.filter(stillHolds);
  }
  core.free();
  return kinds;
}

test('each outcome is named when it occurs, and never otherwise', (context) => {
  const named = Array.from({ length: RUNS }, (_, index) => checkRun(index + 1)).flat();
  for (const kind of KINDS) {
    const count = named.filter((each) => each === kind).length;
    context.diagnostic(`${kind}: ${count}`);
    assert.ok(count >= 3, `the runs have only ${count} cases of ${kind}`);
  }
});

test('a split vote that is certain before all have voted gives only an upper bound', async () => {
  const { act } = await openNarrated(RUN);
  for (const step of ['crash n3', 'timeout n1', 'timeout n5']) await act(step);
  assert.equal(await act('timeout n4'), 'Split vote: n1, n4 and n5 get at most 2 votes each, too few to win term 2.');
});

test('a leader whose majority has moved on is not called healthy when it steps down', async () => {
  const { act, playOn } = await openNarrated(RUN);
  await act('partition n2 n3');
  await playOn('two-lead');
  await act('isolate leader');
  await playOn();
  await act('crash leader');
  await act('heal');
  assert.match((await playOn()).map(({ sentence }) => sentence).join(' '), /n3 hears of term/);
});

test('a stale read names both values, or the entries if the value is the same', async () => {
  const cases = [
    ['put c2 x 2', 'x', 'n1 answers 1, but x is already 2.'],
    ['put c2 y 0', 'y', 'n1 finds no value, but y is already 0.'],
    ['delete c2 x', 'x', 'n1 answers 1, but x is already deleted.'],
    ['put c2 y 2', 'x', 'n1 answers as of entry 2, but entry 4 is already committed.'],
  ];
  for (const [write, key, expected] of cases) {
    const steps = ['timeout n1', 'put c1 x 1 to n1', 'isolate n1', 'timeout n2', `${write} to n2`];
    const script = steps.map((step) => `${step}\nsettle\n`).join('');
    const settings = 'num_nodes = 3\nnum_clients = 2\noverwrite = true\nreads = "local"';
    const { act, playOn } = await openNarrated(`${settings}\nscript = '''\n${script}say "Two leaders."\n'''`);
    await act(`get c1 ${key} to n1`);
    assert.equal((await playOn()).at(-1).sentence, `Stale read: ${expected}`);
  }
});

test('a caption counts all the entries that a server discards, even if they look alike', async () => {
  const given = 'given.n1.log = "1 3"\ngiven.n2.log = "1 3"\ngiven.n3.log = "1 2 2"';
  const { act, playOn } = await openNarrated(`num_nodes = 3\ntraffic = false\n${given}\nscript = 'say "Given."'`);
  await act('timeout n1');
  const told = await playOn('write-removed');
  assert.equal(told.at(-1).sentence, 'n3 discards the uncommitted entry 2 from term 2, and 1 more entry.');
});
