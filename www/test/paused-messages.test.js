// On a paused stage, every message says who sent it to whom, and has a spot of its own.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate } from '../views/stage/animation.js';
import { layoutScene } from '../views/stage/layout.js';
import { PausedMessages } from '../views/stage/paused-messages.js';
import { drawPicture } from '../views/stage/picture.js';
import { ROOMS, boxOf, contains, overlaps } from './stage-boxes.js';
import { record } from './stage-runs.js';

const framesOf = (lines) => record(`num_nodes = 5\nscript = '''\ntimeout n3\nsettle\nsay "Go."\n${lines}\n'''`).at(-1);
const TWO_CANDIDATES = framesOf('crash n3\ntimeout n1\ntimeout n5\nsay "Look."');

/** The marks of the messages, after a share of the scene. */
function drawPaused(frames, room, { share = 1, isFreezeFrame = true, pausedMessages = new PausedMessages() } = {}) {
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, room);
  const options = { epochWord: 'term', pausedMessages, isFreezeFrame };
  const { marks } = drawPicture(animation, share * animation.duration, layout, options);
  return marks.filter(({ thing }) => thing?.kind === 'message');
}

const textOf = ({ draw }) =>
  draw()
    .flatMap(([, , text]) => text ?? [])
    .join(' ');

function boxesOf({ draw, transform }) {
  const place = transform.match(/-?[\d.]+/g).map(Number);
  return draw().map((shape) => boxOf(shape, place));
}

function assertApart(marks, { width, height, top }) {
  for (const [i, mark] of marks.entries()) {
    const others = marks.slice(0, i).flatMap(boxesOf);
    for (const box of boxesOf(mark)) {
      assert.ok(contains({ left: 0, right: width, top, bottom: height }, box), `${mark.key} is inside`);
      assert.ok(!others.some((other) => overlaps(other, box)), `${mark.key} covers nothing`);
    }
  }
}

for (const [name, room] of Object.entries(ROOMS)) {
  test(`eight vote requests keep their words and cover nothing: ${name}`, () => {
    const addresses = ['n1→n2', 'n1→n3', 'n1→n4', 'n1→n5', 'n5→n1', 'n5→n2', 'n5→n3', 'n5→n4'];
    for (const isFreezeFrame of [true, false]) {
      const marks = drawPaused(TWO_CANDIDATES, room, { isFreezeFrame });
      assert.deepEqual(
        marks.map(textOf).sort(),
        addresses.map((address) => `vote? ${address}`),
      );
      assertApart(marks, room);
    }
  });
}

test('wherever a write is paused, all its messages have an address', () => {
  const frames = framesOf('put c1 a 4 to n3\nsettle');
  const texts = new Set();
  for (let share = 0; share < 1; share += 0.02) {
    const marks = drawPaused(frames, ROOMS.phone, { share });
    assertApart(marks, ROOMS.phone);
    for (const mark of marks) texts.add(textOf(mark));
  }
  for (const text of texts) assert.match(text, /→/);
  assert.ok(texts.has('n3→client 1'));
});

test('the messages of nine busy servers cover no log and no role', () => {
  const script =
    'timeout n3\nsettle\nput c1 a 4 to n3\nsettle\nsay "Go."\ntimeout n1\ntimeout n5\ntimeout n7\ntimeout n9';
  const frames = record(`num_nodes = 9\nscript = '''\n${script}\n'''`).at(-1);
  const animation = animate(frames);
  for (const room of Object.values(ROOMS)) {
    const layout = layoutScene(frames, animation, room);
    const { marks } = drawPicture(animation, animation.duration, layout, { epochWord: 'term' });
    const evidence = marks.filter(({ key }) => /^(entry|status)/.test(key)).flatMap(boxesOf);
    for (const mark of drawPaused(frames, room)) {
      assert.ok(!boxesOf(mark).some((box) => evidence.some((other) => overlaps(other, box))), mark.key);
    }
  }
});

test('the other messages stay where they are when one goes, or is duplicated', () => {
  const pausedMessages = new PausedMessages();
  const placesIn = (frames) => drawPaused(frames, ROOMS.phone, { pausedMessages }).map(({ transform }) => transform);
  const before = placesIn(TWO_CANDIDATES);
  const last = TWO_CANDIDATES.at(-1);
  const [, ...others] = last.messages;
  const after = placesIn([{ ...last, messages: [...others, { ...others[0], id: 'copy' }] }]);
  assert.deepEqual(after.slice(0, -1), before.slice(1));
  assert.equal(new Set(after).size, 8);
});
