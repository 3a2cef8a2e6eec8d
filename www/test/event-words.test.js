// The stage, the ring's caption, the list of events and the diagram word a step in the same way.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { describeStep } from '../views/diagram/describe.js';
import { mainEventOf, wordEvent, wordViolation } from '../views/diagram/event-words.js';
import { StepWindow } from '../views/diagram/step-window.js';
import { nextCaption } from '../core/model/captions.js';
import { Scenes } from '../views/story/scenes.js';
import { ENGLISH } from '../core/texts/languages.js';
import { openNarrated } from './narrated.js';
import { wasm } from './packages.js';

/** What the stage says about an election, a write, a crash, another write and a restart, and at which step. */
async function tellRun(session) {
  const scenes = new Scenes(session);
  const told = [];
  const note = () => {
    const { sentence, isState, cue, frames, to } = scenes.current;
    if (!isState) told.push({ sentence, step: cue ? frames[cue].step : to });
  };
  const settle = async () => {
    while (!scenes.current || !scenes.isSettled) {
      assert.equal(await scenes.next(), undefined);
      note();
    }
  };
  await settle();
  const { id } = session.view.nodes.find(({ node }) => node.mark === 'crown');
  for (const step of [`put c1 x 1 to ${id}`, `crash ${id}`, 'put c1 y 2', `restart ${id}`]) {
    assert.equal(session.apply(step), undefined);
    await scenes.catchUp();
    note();
    await settle();
  }
  return told;
}

function readGraph(session) {
  const window = new StepWindow(session);
  window.jumpTo(0);
  while (window.readLater(session.view.steps, 0));
  return window.graph;
}

for (const [protocol, sizes] of [['raft'], ['multi_paxos', { num_leaders: 2 }], ['viewstamped']]) {
  test(`a step of ${protocol} gets the stage's sentence in the list, the caption and the diagram`, async () => {
    const session = new Session(wasm, { protocol, seed: 1, ...sizes });
    const told = await tellRun(session);
    assert.ok(told.length >= 10, `${told.length} scenes`);
    const graph = readGraph(session);
    for (const { sentence, step } of told) {
      const { events } = graph.step(step);
      const rows = events.map((event) => wordEvent(session, event));
      assert.ok(rows.includes(sentence), `${sentence} is not among: ${rows.join(' ')}`);
      const { event } = nextCaption(undefined, events, 0, false);
      assert.equal(wordEvent(session, mainEventOf(session, event, events)), sentence);
      assert.ok(describeStep(graph.step(step), session, ENGLISH).endsWith(sentence), sentence);
    }
  });
}

test('every event has a whole sentence, and finding it leaves the run where it is', async () => {
  for (const { protocol } of wasm.protocols()) {
    const session = new Session(wasm, { protocol, seed: 2, traffic: true });
    session.travel('time', 600_000, '', Infinity);
    session.apply('crash n1');
    session.travel('time', 1_200_000, '', Infinity);
    const { hash } = session.view;
    for (const event of session.events) {
      const sentence = wordEvent(session, event);
      assert.match(sentence, /\.$/);
      assert.doesNotMatch(sentence, /undefined|false|[{}`]/);
    }
    assert.equal(session.query((core) => core.view(undefined)).hash, hash);
  }
});

test('a process of Multi-Paxos that applies a slot gets a sentence with a verb', () => {
  const session = new Session(wasm, { protocol: 'multi_paxos', seed: 2, traffic: true });
  session.travel('time', 600_000, '', Infinity);
  const applied = session.events.find(({ kind }) => kind === 'slot-applied');
  assert.equal(wordEvent(session, applied), 'Leader 1 applies slot 1 to its store.');
});

test('another action at the same moment gets its own sentence', () => {
  const session = new Session(wasm, { seed: 1 });
  session.travel('time', 500_000, '', Infinity);
  const tell = (step) => {
    session.apply(step);
    const crash = session.events.findLast(({ kind }) => kind === 'crashed');
    const sentence = wordEvent(session, crash);
    session.undo();
    return sentence;
  };
  assert.deepEqual(['crash n5', 'crash n2'].map(tell), ['The leader n5 crashes.', 'n2 crashes.']);
});

test('a violation gets the sentence of its scene, and still has one when its event is forgotten', async () => {
  const folder = new URL('../../src/host/bug_runs/', import.meta.url);
  const kinds = new Set();
  for (const name of readdirSync(folder)) {
    const { session, scenes } = await openNarrated(readFileSync(new URL(name, folder), 'utf8'));
    const { view } = session;
    const { violation } = view;
    const tellsViolation = ({ event }) => ['broken', 'not-linearizable', 'leads-without-write'].includes(event.kind);
    const scene = [...scenes.earlier, scenes.current].find(tellsViolation);
    // A scene in which several guarantees break tells only one of them.
    const isSameStep = scene?.frames[scene.cue]?.step === violation?.steps;
    const isOtherGuarantee = scene?.event.kind === 'broken' && scene.event.values.invariant !== violation.invariant;
    if (scene && isSameStep && !isOtherGuarantee) {
      kinds.add(scene.event.kind);
      assert.equal(wordViolation(session, violation), scene.sentence, name);
      assert.match(wordViolation({ view, events: [] }, violation), /^A guarantee is broken: .+\.$/, name);
    }
    session.close();
  }
  assert.ok(kinds.has('broken') && kinds.has('leads-without-write'));
});

test('the list of events says what a server does about a message or a timer', () => {
  const session = new Session(wasm, { protocol: 'two_phase_commit', num_nodes: 3 });
  for (const step of ['put c1 x 1 to n1', 'deliver c1->n1#1', 'deliver n1->n2#2', 'timeout n1 heartbeat']) {
    assert.equal(session.apply(step), undefined);
  }
  assert.deepEqual(
    session.events.slice(-2).map((event) => wordEvent(session, event)),
    [
      'n2 receives Prepare from n1 and votes to commit transaction 1, x=1.',
      'n1 has its timer triggered by hand, so it reaches the deadline of transaction 1 without the votes of n2 and n3, and aborts x=1.',
    ],
  );
});
