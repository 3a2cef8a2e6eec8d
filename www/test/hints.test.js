// The front page shows one hint at a time, until the visitor has done what it suggests.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Hints } from '../shell/front-page/hints.js';

/** Shows the hints a moment of a run with one node, and returns their choice. */
function hintAt(hints, step, { isUp = true, cuts = [], clients = [] } = {}) {
  hints.observe({ step, nodes: [{ id: 'n1', isUp }], cuts, clients });
  return hints.current;
}

test('crash, restart and drag follow each other, and Undo brings none back', () => {
  const hints = new Hints();
  const run = [{}, { isUp: false }, {}, { cuts: ['n1->n2'] }];
  const visit = (step) => hintAt(hints, step, run[step]);
  assert.deepEqual([0, 1, 2, 3].map(visit), ['crash', 'restart', 'drag', undefined]);
  assert.deepEqual([2, 1, 0].map(visit), [undefined, undefined, undefined]);
});

test('undoing a crash is no restart', () => {
  const hints = new Hints();
  hintAt(hints, 1, { isUp: false });
  assert.equal(hintAt(hints, 0), 'drag');
  assert.equal(hintAt(hints, 1, { isUp: false }), 'restart');
});

test('the hint about messages lasts from the first write until it is followed', () => {
  const hints = new Hints();
  const answered = { clients: [{ request: 'a=4', answer: 'a=4' }] };
  const waiting = { clients: [{ request: 'a=4' }] };
  hints.end('crash');
  assert.equal(hintAt(hints, 0, answered), 'drag');
  assert.equal(hintAt(hints, 1, waiting), 'message');
  assert.equal(hintAt(hints, 2, answered), 'message');
  hints.end('message');
  assert.equal(hintAt(hints, 3, waiting), 'drag');
});
