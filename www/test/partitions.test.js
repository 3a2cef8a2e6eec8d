import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cutDirections, findPartitions, listCuts } from '../core/model/partitions.js';
import { cuts } from './sample-views.js';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** @param {string} text */
const partitionsWith = (text) =>
  findPartitions(nodes, cutDirections(/** @type {any} */ (text === '' ? [] : cuts(text))));

test('cuts that leave a path between all nodes make no partitions', () => {
  assert.deepEqual(partitionsWith(''), []);
  assert.deepEqual(partitionsWith('n1->n2 n1->n3 n1->n4 n1->n5'), []);
  assert.deepEqual(partitionsWith('n1--n2 n1--n3'), []);
});

test('an isolated node is a partition', () => {
  assert.deepEqual(partitionsWith('n1--n3 n1--n4 n1--n5 n2--n3 n2--n4 n2--n5'), [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ]);
  assert.deepEqual(partitionsWith('n3--n1 n3--n2 n3--n4 n3--n5'), [['n1', 'n2', 'n4', 'n5'], ['n3']]);
});

test('a cut has the direction that is cut', () => {
  const directions = cutDirections(/** @type {any} */ (cuts('n1--n2 n4->n3')));
  assert.deepEqual(listCuts(nodes, directions), [
    { from: 'n1', to: 'n2', isBothWays: true },
    { from: 'n4', to: 'n3', isBothWays: false },
  ]);
});
