import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recoveryActions } from '../views/lab/model/recovery-actions.js';
import { paxosVocabulary, samples, vocabulary } from './sample-views.js';

/**
 * @param {string} id
 * @param {any} view
 * @param {any} words
 */
const possibleSteps = (id, view, words) =>
  recoveryActions(id, view, words, 'en').flatMap(({ step, disabledReason }) => (disabledReason ? [] : step));

test('restoring and wiping a disk need a crashed node', () => {
  const { quiet, faulty } = samples;
  assert.deepEqual(possibleSteps('n1', quiet, vocabulary), [
    'backup n1',
    'tell n1 cancel',
    'tell n1 force-new-cluster',
  ]);
  assert.deepEqual(possibleSteps('n2', faulty, vocabulary), ['backup n2', 'restore n2', 'wipe n2']);
  const wipe = recoveryActions('n1', quiet, /** @type {any} */ (vocabulary), 'en').find(
    ({ step }) => step === 'wipe n1',
  );
  assert.equal(wipe?.disabledReason, 'n1 is running, crash it first');
});

test('a protocol with fixed members has no actions for them, and a missing node has none at all', () => {
  assert.deepEqual(possibleSteps('n1', samples.paxos, paxosVocabulary), ['backup n1']);
  assert.deepEqual(possibleSteps('n9', samples.quiet, vocabulary), []);
});
