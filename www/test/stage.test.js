// The stage tells what the simulation does: messages arrive before what they cause, and a picture depends only on its
// time.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate } from '../views/stage/animation.js';
import { groupsAfterDrop } from '../views/stage/drag.js';
import { columnCenters, layoutStage } from '../views/stage/layout.js';
import { drawPicture } from '../views/stage/picture.js';
import { COMMIT_MS } from '../views/stage/timing.js';
import { record } from './stage-runs.js';

/** @typedef {import('../views/stage/frame.js').Frame} Frame */

/**
 * @param {Frame[]} frames
 * @param {{ width?: number, height?: number }} [size]
 */
function layoutOf(frames, { width = 1280, height = 720 } = {}) {
  const lastEntry = Math.max(...frames.flatMap(({ nodes }) => nodes.map(({ last }) => last)));
  return layoutStage({ width, height, top: 80, bottom: 65, nodes: frames[0].nodes.length, lastEntry, partitions: 2 });
}

const WRITE = `num_nodes = 3\nnoop = false\nscript = '''
timeout n1
settle
say "A client writes x."
put c1 x 7
settle
'''`;

test('a write flies to the followers, is stored, and is then committed', () => {
  const [, frames] = record(WRITE);
  const { duration, flights, entries } = animate(frames);
  const copies = flights.filter(({ message }) => message.kind === 'entry');
  assert.equal(copies.length, 2);
  assert.equal(copies[0].start, copies[1].start, 'what is sent together flies together');
  for (const { message, end } of copies) {
    const stored = entries.find(({ node }) => node === message.to);
    assert.ok(stored && stored.appearsAt >= end, `${message.to} stores the entry before it arrives`);
    assert.ok(stored.committedAt > stored.appearsAt && stored.committedAt < duration);
  }
  const answers = flights.filter(({ isCounted }) => isCounted).map(({ end }) => end);
  assert.ok(Math.abs(answers[0] - answers[1]) >= 200, 'the eye can count the answers');
  assert.ok(entries.every(({ committedAt }) => committedAt > Math.min(...answers)));
});

test('all copies of an entry turn solid together, and flash, but not one that arrives committed', () => {
  const frames = record(WRITE)[1];
  const marksAt = (frames, time) =>
    drawPicture(animate(frames), time / animate(frames).speed, layoutOf(frames), { epochWord: 'term' }).marks;
  const count = (marks, pattern) => marks.filter(({ key, classes }) => pattern.test(`${key} ${classes}`)).length;
  const [{ committedAt }] = animate(frames).entries;
  const solidAndFlashing = (time) => [/^entry.*committed/, /^flash/].map((each) => count(marksAt(frames, time), each));
  assert.deepEqual(solidAndFlashing(committedAt - 1), [0, 0]);
  assert.deepEqual(solidAndFlashing(committedAt + 1), [3, 3]);
  assert.deepEqual(solidAndFlashing(committedAt + COMMIT_MS), [3, 0]);

  const late = record(
    WRITE.replace('put c1 x 7', 'crash n3\nput c1 x 7\nsettle\nsay "Back."\nrestart n3\nat 200ms'),
  ).at(-1);
  const { appearsAt } = animate(late).entries.find(({ node }) => node === 'n3');
  const arriving = marksAt(late, appearsAt + 100);
  assert.deepEqual([count(arriving, /^entry n3.*committed/), count(arriving, /^flash/)], [1, 0]);
});

test('a picture depends only on its time', () => {
  const frames = record(WRITE)[1];
  const animation = animate(frames);
  const draw = (/** @type {number} */ share) =>
    JSON.stringify(drawPicture(animation, share * animation.duration, layoutOf(frames), { epochWord: 'term' }));
  const forwards = [0, 0.3, 0.6, 1].map(draw);
  assert.deepEqual([1, 0.6, 0.3, 0].map(draw).reverse(), forwards);
  assert.equal(new Set(forwards).size, 4);
});

test('1 to 9 columns fit side by side, whatever the partition', () => {
  for (let count = 1; count <= 9; count++) {
    const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    for (const [width, height] of [
      [1920, 1080],
      [1280, 720],
      [390, 844],
    ]) {
      const layout = layoutStage({
        width,
        height,
        top: 0,
        bottom: 0,
        nodes: count,
        lastEntry: 3000,
        partitions: Math.min(count, 2),
      });
      const groups = count > 1 ? [ids.slice(0, 1), ids.slice(1)] : [ids];
      const centers = [...columnCenters(layout, groups).values()];
      assert.ok(centers[0] - layout.entryWidth / 2 > 0 && (centers.at(-1) ?? 0) + layout.entryWidth / 2 < width);
      assert.ok(centers.every((x, i) => i === 0 || x - centers[i - 1] >= layout.entryWidth));
    }
  }
});

test('a node that is dragged away from the others is cut off, and connected again when it is dragged back', () => {
  const layout = layoutStage({ width: 1280, height: 720, top: 80, bottom: 65, nodes: 5, lastEntry: 3, partitions: 2 });
  const all = [['n1', 'n2', 'n3', 'n4', 'n5']];
  const drop = (/** @type {string[][]} */ groups, /** @type {string} */ id, dx = 0, dy = 0) => {
    const x = (columnCenters(layout, groups).get(id) ?? 0) + dx * layout.columnWidth;
    return groupsAfterDrop(groups, id, { x, y: layout.headY + dy * layout.height }, layout);
  };
  assert.equal(drop(all, 'n3', 0.2), all, 'a short way changes nothing');
  assert.equal(drop(all, 'n3', 1), all, 'it is still among the others');
  assert.deepEqual(drop(all, 'n1', -0.5), [['n1'], ['n2', 'n3', 'n4', 'n5']]);
  assert.deepEqual(drop(all, 'n3', 0, 0.3), [['n1', 'n2', 'n4', 'n5'], ['n3']]);
  const split = [['n1'], ['n2', 'n3', 'n4', 'n5']];
  assert.deepEqual(drop(split, 'n2', -1.2), [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ]);
  assert.deepEqual(drop(split, 'n1', 2), all);
});

test('copies that a partition loses fall one after the other, so that they can be counted', () => {
  const { flights } = animate(record(WRITE.replace('put c1 x 7', 'isolate n1\nput c1 x 7 to n1')).at(-1));
  const [first, second] = flights.filter(({ isLost }) => isLost);
  assert.equal(first.start, second.start);
  assert.ok(Math.abs(first.end - second.end) >= 100);
});
