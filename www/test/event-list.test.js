import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventSentence } from '../core/model/captions.js';
import { filterEvents } from '../core/model/event-list.js';

const events = /** @type {import('../core/model/types.js').EventLine[]} */ ([
  { number: 1, at: 1, who: 'n4', text: 'Phase 2 for slot 8', section: 'Paxos Made Simple §3', weight: 'story' },
  { number: 2, at: 2, who: 'c1', text: 'sends get a to n4', section: '', weight: 'detail' },
  { number: 3, at: 3, text: 'All links are healed', section: '', weight: 'key' },
]);
const nameOf = (/** @type {string} */ id) => (id === 'n4' ? 'leader 1' : id);
/**
 * @param {boolean} withDetails
 * @param {string} [query]
 */
const filter = (withDetails, query = '') =>
  filterEvents(events, withDetails, query, (event) => eventSentence(event, nameOf)).map(({ number }) => number);

test('details appear only if the user wants them', () => {
  assert.deepEqual(filter(false), [1, 3]);
  assert.deepEqual(filter(true), [1, 2, 3]);
});

test('the filter searches text, section, id and name', () => {
  assert.deepEqual(filter(true, ' HEALED '), [3]);
  assert.deepEqual(filter(true, '§3'), [1]);
  assert.deepEqual(filter(true, 'leader 1'), [1]);
  assert.deepEqual(filter(true, 'n4'), [1, 2]);
  assert.deepEqual(filter(false, 'banana'), []);
});
