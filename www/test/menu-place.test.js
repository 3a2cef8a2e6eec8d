import assert from 'node:assert/strict';
import { test } from 'node:test';
import { popupPlace, sheetPlace } from '../core/widgets/menu-place.js';

const box = (left, top, size) => ({ left, top, right: left + size, bottom: top + size });

test('a menu opens to the right of its subject, or to the left if the window ends there', () => {
  const leftOf = (subject) =>
    popupPlace({ x: subject.right, y: 100, subject }, { width: 300, height: 400 }, { width: 1280, height: 800 }).left;
  assert.equal(leftOf(box(200, 100, 100)), 308);
  assert.equal(leftOf(box(1000, 100, 100)), 692);
});

test('the menu of a message begins below the servers if there is room', () => {
  const at = { x: 300, y: 200, isInSky: true, subject: box(250, 200, 50), context: box(0, 300, 100) };
  const topOf = (height) => popupPlace(at, { width: 300, height }, { width: 1280, height: 800 }).top;
  assert.deepEqual([80, 210, 400].map(topOf), [408, 408, 392]);
});

test('a sheet stays clear of its subject and the servers, at the lower edge if it can', () => {
  const place = (top, height) => sheetPlace({ subject: box(0, top - 100, 30), context: box(0, top, 60) }, height, 844);
  assert.deepEqual(place(400, 300), { edge: 'bottom', maxHeight: 376 });
  // It scrolls, since there is even less room above.
  assert.deepEqual(place(400, 500), { edge: 'bottom', maxHeight: 376 });
  // The figure of a lesson has only just scrolled into view.
  assert.deepEqual(place(600, 300), { edge: 'top', maxHeight: 492 });
  // A phone on its side has no room to spare the servers as well.
  const flat = sheetPlace({ subject: box(0, 100, 30), context: box(0, 200, 60) }, 200, 340);
  assert.deepEqual(flat, { edge: 'bottom', maxHeight: 202 });
});
