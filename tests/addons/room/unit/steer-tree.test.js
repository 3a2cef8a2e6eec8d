// The tree of the presenter's start page: its keys, its search, and what a push may change.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Tree } from '../../../../www/addons/room/steer-tree.js';
import { ENGLISH } from '../../../../www/core/texts/languages.js';

/** A client whose latest request has this number. */
const client = (id, last) => ({
  id,
  requests: last,
  latest: [0, 1, 2, 3]
    .map((back) => ({ number: last - back, text: `put ${id}k${last - back}`, answer: 'ok' }))
    .filter(({ number }) => number > 0),
});
const room = (code, ...clients) => ({ code, name: 'Monday', state: 'running', clients, otherRuns: [] });
const ROOMS = [room('AAAA', client('c1', 4), client('c2', 0)), room('BBBB', client('c1', 1))];
const ids = (tree) => tree.rows.map(({ id }) => id).join(' ');

/** Returns the selection after each key. */
const press = (tree, ...keys) => keys.map((key) => (tree.press(key), tree.update(ROOMS), tree.selected.id));

function openTree() {
  const tree = new Tree(ENGLISH);
  tree.update(ROOMS);
  return tree;
}

test('arrow keys move, expand and collapse, and stop at both ends', () => {
  const tree = openTree();
  assert.equal(ids(tree), 'AAAA AAAA-c1 AAAA-c2 BBBB BBBB-c1');
  const down = press(tree, 'ArrowUp', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowDown');
  assert.deepEqual(down, ['AAAA', 'AAAA-c1', 'AAAA-c1', 'AAAA-c1-4', 'AAAA-c1-3']);
  const up = press(tree, 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'End', 'ArrowDown', 'Home');
  assert.deepEqual(up, ['AAAA-c1', 'AAAA-c1', 'AAAA', 'AAAA', 'BBBB-c1', 'BBBB-c1', 'AAAA']);
  assert.equal(ids(tree), 'AAAA BBBB BBBB-c1');
  assert.equal(tree.press('Tab'), false);
});

test('a search shows its results with their parents, and leaves the tree as it was', () => {
  const tree = openTree();
  press(tree, 'End');
  const find = (text) => (tree.find(text), tree.update(ROOMS), ids(tree));
  assert.equal(find(' C1K3'), 'AAAA AAAA-c1 AAAA-c1-3');
  assert.equal(find('bbbb'), 'BBBB BBBB-c1 BBBB-c1-1');
  assert.equal(find('nothing'), '');
  assert.equal(find(''), 'AAAA AAAA-c1 AAAA-c2 BBBB BBBB-c1');
  assert.equal(tree.selected.id, 'BBBB-c1');
});

test('the selected request stays when newer ones and other rooms arrive, until the user leaves it', () => {
  const tree = openTree();
  press(tree, 'ArrowDown', 'ArrowRight', 'ArrowDown');
  const later = [room('0000'), room('AAAA', client('c1', 9))];
  tree.update(later);
  tree.update(later);
  assert.equal(ids(tree), '0000 AAAA AAAA-c1 AAAA-c1-9 AAAA-c1-8 AAAA-c1-7 AAAA-c1-6 AAAA-c1-4');
  assert.equal(tree.selected.id, 'AAAA-c1-4');
  tree.press('ArrowUp');
  tree.update(later);
  assert.equal(tree.rows.at(-1).id, 'AAAA-c1-6');
  // In another run, that request does not exist.
  tree.update([room('AAAA', client('c1', 1))]);
  assert.equal(ids(tree), 'AAAA AAAA-c1 AAAA-c1-1');
  assert.equal(tree.selected.id, 'AAAA-c1');
});

test('a run that has left the screen has its own clients, after those on screen', () => {
  const run = { name: 'part-1', title: 'One write', clients: [client('c1', 1)] };
  const tree = new Tree(ENGLISH);
  tree.find('c1k1');
  tree.select('AAAA-part-1-c1-1');
  tree.update([{ ...room('AAAA', client('c1', 1)), otherRuns: [run] }]);
  assert.equal(ids(tree), 'AAAA AAAA-c1 AAAA-c1-1 AAAA-part-1 AAAA-part-1-c1 AAAA-part-1-c1-1');
  assert.deepEqual([tree.selected.run, tree.selected.level, tree.rows[2].run], [run, 4, undefined]);
});
