import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Explainer } from '../app/explain.js';
import { Session } from '../app/session.js';
import { Wasm } from '../app/wasm.js';
import { findCauses, questionsAbout } from '../lab/panels/explanation.js';
import { fullPackage } from './packages.js';
import { view } from './sample-views.js';

/** A session, its explainer, and the number of copies that were made. */
function createExplainer() {
  const counts = { copies: 0 };
  class CountingPlayground {
    /** @param {any} entries */
    static open(entries) {
      counts.copies += 1;
      return fullPackage.Playground.open(entries);
    }
  }
  const full = /** @type {any} */ ({ ...fullPackage, Playground: CountingPlayground });
  const session = new Session(new Wasm(fullPackage, () => Promise.resolve(full)), { seed: 1 });
  return { session, explainer: new Explainer(session), counts };
}

test('an explanation is about the current moment', async () => {
  const { session, explainer } = createExplainer();
  assert.equal((await explainer.explain('leader')).chain.length, 0);
  session.runUntil(500_000);
  const { reasons, moment, chain } = await explainer.explain('leader');
  assert.match(reasons[0].text, /\bn5\b/);
  assert.equal(moment, `500ms#${session.view.steps}`);
  assert.ok(chain.length > 2 && chain.every(({ steps }) => steps <= session.view.steps));
  explainer.close();
});

test('the copy contains the user’s steps and follows time travel', async () => {
  const { session, explainer } = createExplainer();
  session.runUntil(500_000);
  assert.equal(session.apply('isolate n5'), undefined);
  session.runUntil(600_000);
  const { hash } = session.view;
  assert.match((await explainer.explain('leader')).reasons.map(({ text }) => text).join(' '), /n1, n2, n3 and n4/);
  assert.equal(session.view.hash, hash, 'the session does not change');
  session.seekStep(3);
  assert.equal((await explainer.explain('leader')).moment.split('#')[1], '3');
  explainer.close();
});

test('the copy is reused until the session moves on', async () => {
  const { session, explainer, counts } = createExplainer();
  session.runUntil(400_000);
  await explainer.explain('leader');
  await explainer.explain('node n1');
  await assert.rejects(explainer.explain('node n9'), /n9/);
  await assert.rejects(explainer.explain('so what'), /so what/);
  await explainer.explain('client c1');
  assert.equal(counts.copies, 1);
  session.travel('event');
  await explainer.explain('client c1');
  assert.equal(counts.copies, 2);
  explainer.close();
});

test('after a failed download the next question tries again', async () => {
  let attempts = 0;
  const load = () => ((attempts += 1), attempts === 1 ? Promise.reject(new Error('offline')) : fullPackage);
  const explainer = new Explainer(new Session(new Wasm(fullPackage, async () => load()), {}));
  await assert.rejects(explainer.explain('leader'), /^Error: Explanations could not be loaded: offline$/);
  assert.ok((await explainer.explain('leader')).reasons.length > 0);
  explainer.close();
});

test('each kind of thing has its questions', () => {
  const questions = (/** @type {any} */ thing, special = {}) =>
    questionsAbout(thing, { ...view(), ...special }).map(([question]) => question);
  assert.deepEqual(questions({ kind: 'node', id: 'n2' }), ['node n2', 'refusal n2', 'leader', 'changes']);
  assert.deepEqual(questions({ kind: 'client', id: 'c1' }), ['client c1', 'leader', 'changes']);
  assert.deepEqual(questions({ kind: 'message', id: 'n1->n2#4' }), ['message n1->n2#4']);
  const violation = /** @type {any} */ ({ invariant: 'x' });
  assert.deepEqual(questions(undefined, { violation }), ['leader', 'changes', 'violation']);
});

test('the causes are the events of the chain, with their times', () => {
  const cause = (/** @type {[number, number]} */ event_numbers, /** @type {number} */ at) =>
    /** @type {any} */ ({ event_numbers, at });
  const { numbers, times } = findCauses([cause([3, 5], 10), cause([0, 0], 10), cause([9, 9], 20)]);
  assert.deepEqual([...numbers], [3, 4, 5, 9]);
  assert.deepEqual(times, [10, 20]);
});
