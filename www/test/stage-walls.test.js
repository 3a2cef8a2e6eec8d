// A partition is a wall, and messages stop at it and at a cut link, however the stage shows them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate, toAnimationTime } from '../views/stage/animation.js';
import { overlap } from '../views/stage/boxes.js';
import { Canvas } from '../views/stage/canvas.js';
import { pointAt } from '../views/stage/curves.js';
import { pinMessages } from '../views/stage/flight-progress.js';
import { layoutScene } from '../views/stage/layout.js';
import { PausedMessages } from '../views/stage/paused-messages.js';
import { drawPicture } from '../views/stage/picture.js';
import { ROOMS, outlineOf } from './stage-boxes.js';
import { record } from './stage-runs.js';

const SPLIT = 'partition n1 n2 | n3 n4 n5';
const WRITE = 'put c1 a 4 to n3\ndeliver c1->n3';
const SIZES = [ROOMS.laptop, ROOMS.phone, ROOMS['figure on a laptop']];
const SAMPLES = 20;

/** The last of these scenes, in a cluster that n3 leads. */
function framesOf(...scenes) {
  const script = ['timeout n3\nsettle', ...scenes].map((lines) => `say "Look."\n${lines}`).join('\n');
  return record(`num_nodes = 5\nscript = '''\n${script}\n'''`).at(-1);
}

/** The marks throughout a scene: playing, frozen, paused and stepping, and then its still. */
function* picturesOf(frames, room) {
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, room);
  const plain = { epochWord: 'term' };
  const draw = (time, options) => drawPicture(animation, time, layout, { ...plain, ...options }).marks;
  const pausedMessages = new PausedMessages();
  for (let i = 0; i <= SAMPLES; i++) {
    const time = (i / SAMPLES) * animation.duration;
    const pins = pinMessages(new Canvas(animation, toAnimationTime(animation, time), layout, plain));
    yield draw(time);
    yield draw(time, { pins, isFreezeFrame: true });
    yield draw(time, { pins, isFreezeFrame: true, pausedMessages: new PausedMessages() });
    yield draw(time, { pausedMessages });
  }
  yield draw(animation.duration, { isStill: true });
}

const numbersOf = (text) => text.match(/-?[\d.]+/g).map(Number);
const xOf = ({ transform }) => numbersOf(transform)[0];
const withKey = (marks, pattern) => marks.filter(({ key }) => pattern.test(key));

function pointsOf(path) {
  return path.draw().flatMap(([, { d }]) => {
    const numbers = numbersOf(d);
    const curve = [0, 2, 4, 6].map((i) => ({ x: numbers[i], y: numbers[i + 1] }));
    return Array.from({ length: 41 }, (_, i) => pointAt(curve, i / 40));
  });
}

/** How far a message or a path reaches to each side. */
function extentOf(mark) {
  if (!mark.key.startsWith('path')) return outlineOf(mark);
  const xs = pointsOf(mark).map(({ x }) => x);
  return { left: Math.min(...xs), right: Math.max(...xs) };
}

function assertOnSideOf(node, mark, marks, x) {
  const { left, right } = extentOf(mark);
  const isLeft = xOf(marks.find(({ key }) => key === `node ${node}`)) < x;
  assert.ok(isLeft ? right <= x : left >= x, `${mark.key} is on the side of ${node}`);
}

const SCENES = {
  'sent and lost': [SPLIT, `${WRITE}\nsettle`],
  'resting at the end': [SPLIT, WRITE],
  'lost a scene later': [SPLIT, WRITE, 'settle'],
  'sent before the split': [`${WRITE}\n${SPLIT}\nsettle`],
  'delivered before the split': [`${WRITE}\nsettle\n${SPLIT}`],
  'delivered after healing': [WRITE, SPLIT, 'heal\nsettle'],
  'three partitions': ['partition n1 | n2 n3 | n4 n5', `${WRITE}\ntimeout n1\nsettle`],
};

for (const [name, scenes] of Object.entries(SCENES)) {
  test(`messages and their paths stay on their side of each wall: ${name}`, () => {
    const frames = framesOf(...scenes);
    let checked = 0;
    for (const marks of SIZES.flatMap((room) => [...picturesOf(frames, room)])) {
      for (const wall of withKey(marks, /^wall/).filter(({ opacity }) => opacity === 1)) {
        for (const mark of withKey(marks, /^(message|lost|path) n\d->n/)) {
          assertOnSideOf(mark.key.match(/n\d/)[0], mark, marks, xOf(wall));
          checked += 1;
        }
      }
    }
    assert.ok(checked > 0);
  });
}

test('a message that a split catches in flight is lost only when the wall stands', () => {
  const pictures = [...picturesOf(framesOf(...SCENES['sent before the split']), ROOMS.laptop)];
  const firstLoss = pictures.find((marks) => withKey(marks, /^lost/).length > 0);
  assert.equal(withKey(firstLoss, /^wall/)[0]?.opacity, 1);
});

test('a message that a script delivers across the wall is seen to arrive', () => {
  const pictures = [...picturesOf(framesOf(SPLIT, WRITE, 'deliver n3->n1'), ROOMS.laptop)];
  const [playing] = pictures.filter((marks, i) => i % 4 === 0 && withKey(marks, /^message n3->n1/).length).slice(-1);
  const [message] = withKey(playing, /^message n3->n1/);
  assertOnSideOf('n1', message, playing, xOf(withKey(playing, /^node n2/)[0]));
});

test('a message that reached a paused server before the split waits on that side', () => {
  const frames = framesOf(`pause n2\n${WRITE}\ndeliver n3->n2\n${SPLIT}`, 'crash n5');
  for (const marks of picturesOf(frames, ROOMS.laptop)) {
    const held = withKey(marks, /^(message|path) n3->n2/);
    assert.equal(held.length, 2);
    for (const mark of held) assertOnSideOf('n2', mark, marks, xOf(withKey(marks, /^wall/)[0]));
  }
});

test('the paths of a client pass above the wall', () => {
  const frames = framesOf(...SCENES['sent and lost']);
  for (const marks of SIZES.flatMap((room) => [...picturesOf(frames, room)])) {
    const [wallX, wallTop] = numbersOf(withKey(marks, /^wall/)[0].transform);
    const points = withKey(marks, /^path .*c1/).flatMap(pointsOf);
    assert.ok(points.every(({ x, y }) => x > wallX || y < wallTop));
  }
});

test('a cut link is one mark that is no path, and it stops messages only in a direction that is cut', () => {
  for (const marks of picturesOf(framesOf('cut n1--n3\ncut n5->n3', `${WRITE}\nsettle`), ROOMS.laptop)) {
    const cuts = withKey(marks, /^cut/);
    assert.deepEqual(
      cuts.map(({ key }) => key),
      ['cut n1 n3', 'cut n5 n3'],
    );
    assert.ok(cuts.flatMap(({ draw }) => draw()).every(([, shape]) => shape.class !== 'path'));
    const [bothWays, oneWay] = cuts.map(({ hitBox }) => hitBox.x);
    for (const mark of withKey(marks, /^(message|lost|path) n3->n1/)) assertOnSideOf('n3', mark, marks, bothWays);
    for (const mark of withKey(marks, /^(message|lost|path) n5->n3/)) assertOnSideOf('n5', mark, marks, oneWay);
    for (const path of withKey(marks, /^path n3->n5/)) assert.ok(extentOf(path).right > oneWay);
  }
});

test('in a busy sky, each cut is clear of the other cuts, the clients and the resting messages', () => {
  const cuts = 'cut n2->n8\ncut n1--n5\ncut n3--n4\ncut n3--n7';
  const script = `say "Write."\ntimeout n2\ntraffic on\nwhen committed 20\n${cuts}\nsay "Look."\nwhen committed 22`;
  const frames = record(`num_nodes = 9\nnum_clients = 3\nscript = '''\n${script}\n'''`).at(-1);
  const animation = animate(frames);
  for (const room of [ROOMS.laptop, ROOMS.projector, ROOMS.phone]) {
    const layout = layoutScene(frames, animation, room);
    const { marks } = drawPicture(animation, animation.duration, layout, { epochWord: 'term' });
    assert.equal(withKey(marks, /^cut/).length, 4);
    const inFront = withKey(marks, /^(cut|client|message) /).filter(({ key }) => !key.endsWith('behind'));
    for (const cut of withKey(marks, /^cut/)) {
      const covering = inFront.filter((mark) => mark !== cut && overlap(mark.hitBox, cut.hitBox));
      assert.deepEqual(
        covering.map(({ key }) => key),
        [],
        cut.key,
      );
    }
  }
});

test('no resting message hides the arrow of a one-way cut', () => {
  const deafLeader = 'timeout n1\nsettle\ncut n2->n1\ncut n3->n1\ncut n4->n1\ncut n5->n1';
  const frames = framesOf(deafLeader, WRITE.replaceAll('n3', 'n1'));
  const marks = [...picturesOf(frames, ROOMS.laptop)].at(-1);
  const messages = withKey(marks, /^message/);
  assert.equal(messages.length, 4);
  for (const { key, transform } of withKey(marks, /^cut/)) {
    const [x, y, unit] = numbersOf(transform);
    const arrow = { x: x + 3.4 * unit, y, halfWidth: unit, halfHeight: unit };
    assert.ok(!messages.some(({ hitBox }) => overlap(hitBox, arrow)), key);
  }
});
