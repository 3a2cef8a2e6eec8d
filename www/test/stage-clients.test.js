// Which clients the stage shows, and how.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate } from '../views/stage/animation.js';
import { layoutScene } from '../views/stage/layout.js';
import { drawPicture } from '../views/stage/picture.js';
import { ROOMS } from './stage-boxes.js';
import { record } from './stage-runs.js';

/** The last scene of a script with one node and three clients, as the front page would show it. */
function play(lines) {
  const look = { epochWord: 'term', showsClient: true };
  const frames = record(`num_nodes = 1\nnum_clients = 3\nscript = '''\ntimeout n1\nsettle\n${lines}\n'''`).at(-1);
  const animation = animate(frames, look);
  const { marks } = drawPicture(animation, animation.duration, layoutScene(frames, animation, ROOMS.phone), look);
  const clients = marks.filter(({ thing }) => thing?.kind === 'client');
  return { frames, flights: animation.flights, clients: clients.map(({ thing, classes }) => `${thing.id} ${classes}`) };
}

test('a spare client appears only while it is used, and the first one stays', () => {
  assert.deepEqual(play('put c2 a 4').clients, ['c1 client idle', 'c2 client busy']);
  assert.deepEqual(play('put c2 a 4\nsettle\nsay "Done."\ncrash n1').clients, ['c1 client idle']);
});

test('a disconnected client stays in sight, and its retries do not fly', () => {
  const expected = ['c1 client idle', 'c2 client disconnected'];
  assert.deepEqual(play('loss c2--n1 100%\nsay "Cut."\ncrash n1').clients, expected);
  const { frames, flights, clients } = play('loss c2--n1 100%\nput c2 a 4\nat 2s crash n1');
  assert.ok(frames.some(({ messages }) => messages.some(({ from }) => from === 'c2')));
  assert.deepEqual([flights, clients], [[], expected]);
});
