import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findLinkedScene, findScene, isPastEnd, sceneCount, sceneIds, shownPosition } from '../core/model/scene-ids.js';

const GROWN = ['', '1a', 'votes', '2a', '2b'];
const TOLD_LATER = ['0a', '0b', '0c', '0d'];

const positions = (find, names, scenes) => scenes.map((scene) => find(names, scene));

test('inserted scenes do not count', () => {
  assert.deepEqual(sceneIds(GROWN), ['1', '1a', '2', '2a', '2b']);
  assert.deepEqual(positions(findScene, GROWN, ['1', '1a', '2', 'votes', '3', '']), [1, 2, 3, 3, 0, 0]);
  assert.equal(findScene(['0a', ''], '1'), 2);
});

test('in an address, a number after the last one leads to the end', () => {
  assert.deepEqual(positions(findLinkedScene, GROWN, ['2', '2a', '3', '100', '0', 'x']), [3, 4, 5, 5, 0, NaN]);
});

test('in a scenario that got its scenes later, an address with a number leads to the end, and a figure to the start', () => {
  assert.deepEqual(positions(findLinkedScene, TOLD_LATER, ['0a', '0c', '1', '2', '0z']), [1, 3, 4, 4, NaN]);
  assert.deepEqual(positions(findScene, TOLD_LATER, ['0a', '0c', '1', '2']), [1, 3, 1, 0]);
  assert.equal(findScene([], '1'), 0);
});

test('only a story with numbered scenes has a number past its end', () => {
  assert.deepEqual(positions(isPastEnd, GROWN, ['2', '2a', '3', '0', 'x']), [false, false, true, false, false]);
  assert.equal(isPastEnd(TOLD_LATER, '2'), false);
});

test('the position on screen is the one that the address names', () => {
  const names = ['', '', '2a', 'end'];
  const shown = names.map((_, at) => shownPosition(names, at + 1, names.length));
  assert.deepEqual(
    shown.map(({ label, count }) => `${label} of ${count}`),
    ['1 of 3', '2 of 3', '2a of 3', '3 of 3'],
  );
  assert.deepEqual(
    shown.map(({ label }) => findLinkedScene(names, label)),
    [1, 2, 3, 4],
  );
  assert.equal(sceneCount(names), 3);
});

test('scenes without numbers, those of a counterexample and those after an action count from 1', () => {
  assert.deepEqual(shownPosition(TOLD_LATER, 3, 4), { label: '3', count: 4 });
  assert.equal(sceneCount(TOLD_LATER), 4);
  assert.deepEqual(shownPosition([], 2, 9), { label: '2', count: 9 });
  assert.deepEqual(shownPosition(GROWN, 7, undefined), { label: '7', count: undefined });
});
