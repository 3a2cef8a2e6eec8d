import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explain } from '../core/session/explain.js';
import { Session } from '../core/session/session.js';
import { findCauses, momentLabels } from '../views/why/answer.js';
import { questionsAbout } from '../views/why/questions.js';
import { whyTexts } from '../views/why/texts/why.js';
import { withCode } from '../core/widgets/code.js';
import { wasm } from './packages.js';

const createSession = () => new Session(wasm, { seed: 1 });

test('an explanation is about the current moment', () => {
  const session = createSession();
  assert.equal(explain(session, 'leader').chain.length, 0);
  session.runUntil(500_000);
  const { reasons, moment, chain } = explain(session, 'leader');
  assert.match(reasons[0].text, /\bn5\b/);
  assert.equal(moment, `500ms#${session.view.steps}`);
  assert.ok(chain.length > 1 && chain.every(({ steps }) => steps <= session.view.steps));
});

test('an explanation knows the user’s steps and follows time travel', () => {
  const session = createSession();
  session.runUntil(500_000);
  assert.equal(session.apply('isolate n5'), undefined);
  session.runUntil(600_000);
  const { hash } = session.view;
  const faults = explain(session, 'leader').claims.flatMap(({ experiment }) => experiment?.faults ?? []);
  assert.equal(faults[0].values.step, 'isolate n5');
  assert.equal(session.view.hash, hash, 'the session does not change');
  session.seekStep(3);
  assert.equal(explain(session, 'leader').moment.split('#')[1], '3');
});

test('a question without an answer is refused, and the next one is answered', () => {
  const session = createSession();
  session.runUntil(400_000);
  assert.throws(() => explain(session, 'node n9'), /n9/);
  assert.throws(() => explain(session, 'so what'), /so what/);
  assert.ok(explain(session, 'node n1').reasons.length > 0);
});

test('each kind of thing has its questions', () => {
  assert.deepEqual(questionsAbout({ kind: 'node', id: 'n2' }), ['node n2', 'refusal n2']);
  assert.deepEqual(questionsAbout({ kind: 'client', id: 'c1' }), ['client c1']);
  assert.deepEqual(questionsAbout({ kind: 'message', id: 'n1->n2#4' }), ['message n1->n2#4']);
  assert.deepEqual(questionsAbout({ kind: 'link', from: 'n1', to: 'n2' }), []);
});

test('the causes are the events of the chain, with their times', () => {
  const cause = (/** @type {[number, number]} */ event_numbers, /** @type {number} */ at) =>
    /** @type {any} */ ({ event_numbers, at });
  const { numbers, times } = findCauses([cause([3, 5], 10), cause([0, 0], 10), cause([9, 9], 20)]);
  assert.deepEqual([...numbers], [3, 4, 5, 9]);
  assert.deepEqual(times, [10, 20]);
});

test('causes that would show the same time are told apart by their numbers', () => {
  const chain = [0, 0, 300, 15_000].map((at, index) => ({ at, steps: index + 1 }));
  assert.deepEqual(momentLabels(chain, whyTexts('en')), ['0.000 s', 'event 2', 'event 3', '0.015 s']);
});

test('text in backticks becomes code, but a backtick within a key stays', () => {
  const parts = withCode('After `set <b> 1`, a`b=c`d is stored.').map((part) => part.values ?? part);
  assert.deepEqual(parts, ['After ', ['set <b> 1'], ', a`b=c`d is stored.']);
});
