import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  MIN_LENGTH,
  describePosition,
  epochAt,
  findMarkNear,
  formatTrackTime,
  layoutTicks,
  layoutTrack,
  markTitle,
  positionOf,
  timeAt,
  timeForKey,
  trackLength,
} from '../views/lab/model/timeline-track.js';
import { epoch } from './sample-views.js';

const MS = 1000;
const S = 1_000_000;
const SIZE = { width: 500, digitWidth: 9 };

/**
 * @param {number} ms
 * @param {import('../core/model/types.js').Landmark} kind
 * @param {number} [count]
 */
const keyEvent = (ms, kind, count = 1) => ({ at: ms * MS, steps: ms, kind, count });

const data = {
  end: 3400 * MS,
  epochs: [
    { at: 150 * MS, epoch: epoch(1) },
    { at: 820 * MS, epoch: epoch(2) },
    { at: 850 * MS, epoch: epoch(3) },
    { at: 2200 * MS, epoch: epoch(9) },
  ],
  key_events: [
    keyEvent(180, 'leader'),
    keyEvent(200, 'commit', 12),
    keyEvent(780, 'crash'),
    keyEvent(780, 'commit'),
    keyEvent(3000, 'violation'),
  ],
};

/**
 * @param {number} [now]
 * @param {number} [width]
 */
const layout = (now = data.end, width = 500) => layoutTrack(data, now, 5 * S, { ...SIZE, width }, 'term');

test('a track is longer than the run, and has a minimum', () => {
  const lengths = [0, 100 * MS, 410 * MS, 420 * MS, 3400 * MS, 59 * S, 900 * S].map((end) => trackLength(end));
  assert.deepEqual(lengths, [MIN_LENGTH, MIN_LENGTH, MIN_LENGTH, 600 * MS, 5 * S, 80 * S, 1500 * S]);
});

test('while a run grows, its track changes seldom', () => {
  let length = 0;
  let changes = 0;
  for (let end = 0; end < 60 * S; end += 7919) {
    const next = trackLength(end, length);
    assert.ok(next >= end * 1.03, `${next} for ${end}`);
    assert.ok(next <= Math.max(MIN_LENGTH, end * 2), `${next} for ${end}`);
    if (next !== length) changes += 1;
    length = next;
  }
  assert.ok(changes < 20, String(changes));
});

test('a track becomes shorter only if most of it is empty', () => {
  assert.equal(trackLength(3 * S, 6 * S), 6 * S);
  assert.equal(trackLength(S, 6 * S), 1.5 * S);
});

test('ticks are 1, 2 or 5 apart, and their labels never overlap', () => {
  const labels = (/** @type {number} */ length, width = 500) =>
    layoutTicks(length, { ...SIZE, width }).map(({ text }) => text);
  assert.deepEqual(labels(500 * MS), ['0', '0.1 s', '0.2 s', '0.3 s', '0.4 s']);
  assert.deepEqual(labels(500 * MS, 200), ['0', '0.2 s']);
  assert.deepEqual(labels(5 * S), ['0', '1 s', '2 s', '3 s', '4 s']);
  assert.deepEqual(labels(150 * S, 700), ['0', '20 s', '40 s', '60 s', '80 s', '100 s', '120 s']);
  for (let length = MIN_LENGTH; length < 4000 * S; length *= 1.37) {
    for (const width of [200, 500, 1100]) {
      const ticks = layoutTicks(length, { ...SIZE, width });
      assert.ok(ticks.length > 0 && ticks.length < 30, `${ticks.length} for ${length}`);
      ticks.forEach(({ at, text }, i) => {
        const end = at * width + text.length * SIZE.digitWidth;
        assert.ok(end < (i + 1 < ticks.length ? ticks[i + 1].at * width : width + 1), `${text} at ${width}`);
      });
    }
  }
});

test('long tracks have times with fewer digits', () => {
  assert.equal(formatTrackTime(240 * MS, MIN_LENGTH), '0.240 s');
  assert.equal(formatTrackTime(1204 * MS, 5 * S), '1.20 s');
  assert.equal(formatTrackTime(31.26 * S, 80 * S), '31.3 s');
  assert.equal(formatTrackTime(700 * S, 1500 * S), '700 s');
});

test('positions and times stay on the track', () => {
  assert.equal(positionOf(S, 4 * S), 0.25);
  assert.equal(timeAt(0.25, 4 * S), S);
  assert.deepEqual([positionOf(9, 4), positionOf(-1, 4), timeAt(2, 4), timeAt(-1, 4)], [1, 0, 4, 0]);
});

test('bands cover the run, each in the color of its epoch', () => {
  const { bands, end, playhead } = layout();
  assert.deepEqual(
    bands.map(({ colorClass }) => colorClass),
    ['epoch-none', 'epoch-1', 'epoch-2', 'epoch-3', 'epoch-9'],
  );
  bands.forEach(({ from, to }, i) => assert.ok(from === (i === 0 ? 0 : bands[i - 1].to) && to > from));
  assert.equal(bands.at(-1)?.to, 0.68);
  assert.deepEqual([end, playhead], [0.68, 0.68]);
});

test('a band has the longest label that fits', () => {
  const labels = (/** @type {number} */ width) => layout(data.end, width).bands.map(({ label }) => label);
  assert.deepEqual(labels(1000), ['', 'term 1', '', 'term 3', 'term 9']);
  assert.deepEqual(labels(250), ['', '1', '', 'term 3', '9']);
  assert.deepEqual(labels(60), ['', '', '', '', '']);
});

test('a run without epochs has one band', () => {
  const empty = { end: 0, epochs: [], key_events: [] };
  assert.deepEqual(layoutTrack(empty, 0, MIN_LENGTH, SIZE, '').bands, []);
  assert.deepEqual(layoutTrack({ ...empty, end: 250 * MS }, 0, MIN_LENGTH, SIZE, '').bands, [
    { from: 0, to: 0.5, colorClass: 'epoch-none', label: '' },
  ]);
});

test('the last band grows while time runs without events', () => {
  const { bands, end, playhead } = layout(4000 * MS);
  assert.deepEqual([bands.at(-1)?.to, end, playhead], [0.8, 0.8, 0.8]);
  assert.equal(layout(1000 * MS).end, 0.68);
});

test('rare marks are above frequent ones, and win a click', () => {
  const { marks } = layout();
  assert.deepEqual(
    marks.map(({ event }) => event.kind),
    ['commit', 'commit', 'crash', 'leader', 'violation'],
  );
  assert.equal(findMarkNear(marks, 0.156, 0.01)?.event.kind, 'crash');
  assert.equal(findMarkNear(marks, 0.042, 0.01)?.event.kind, 'leader');
  assert.equal(findMarkNear(marks, 0.04, 0.003)?.event.kind, 'commit');
  assert.equal(findMarkNear(marks, 0.3, 0.01), undefined);
});

test('a mark for several events has their number', () => {
  assert.match(markTitle(keyEvent(1200, 'leader'), 5 * S, 'en'), /leader at 1\.20 s$/);
  assert.equal(markTitle(keyEvent(3400, 'commit', 1200), 5 * S, 'en'), '1,200 commits near 3.40 s');
  assert.match(markTitle(keyEvent(100, 'network', 2), 5 * S, 'en'), /^2 .* near 0\.10 s$/);
});

test('screen readers read time, epoch and mark', () => {
  const describe = (/** @type {number} */ ms, isLive = false, mark = '') =>
    describePosition(data, ms * MS, 5 * S, 'term', isLive, mark, 'en');
  assert.equal(describe(3400, true), '3.40 s of 3.40 s, term 9');
  assert.equal(describe(1000), '1.00 s of 3.40 s, term 3, in the past');
  assert.equal(describe(100), '0.10 s of 3.40 s, in the past');
  assert.equal(describe(180, false, 'a crash'), '0.18 s of 3.40 s, term 1, a crash, in the past');
  assert.equal(describe(3500, true), '3.50 s of 3.50 s, term 9');
  assert.equal(epochAt(data.epochs, 150 * MS)?.number, 1);
  assert.equal(epochAt(data.epochs, 149 * MS), undefined);
});

test('arrow keys move by 1%, page keys by 10%, Home and End to the ends of the run', () => {
  const press = (/** @type {string} */ key, now = S) => timeForKey(key, now, 3.4 * S, 5 * S);
  assert.deepEqual(
    ['ArrowRight', 'ArrowUp', 'ArrowLeft', 'ArrowDown', 'PageUp', 'PageDown', 'Home', 'End'].map((key) => press(key)),
    [1.05, 1.05, 0.95, 0.95, 1.5, 0.5, 0, 3.4].map((s) => Math.round(s * S)),
  );
  assert.equal(press('ArrowLeft', 0), 0);
  assert.equal(press('PageUp', 4.9 * S), 5 * S);
  assert.equal(press('End', 3.6 * S), 3.6 * S);
  for (const key of ['s', ' ', 'Enter', 'toString']) assert.equal(press(key), undefined);
});
