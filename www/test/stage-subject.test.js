// A scene shows what its sentence is about: the rows where logs disagree, and the answer that it comments on.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate } from '../views/stage/animation.js';
import { keptAnswers } from '../views/stage/kept-answers.js';
import { layoutScene } from '../views/stage/layout.js';
import { drawPicture } from '../views/stage/picture.js';
import { describeScene } from '../views/stage/scene-table.js';
import { ENGLISH } from '../core/texts/languages.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { LESSON_ROOMS, ROOMS } from './stage-boxes.js';
import { record } from './stage-runs.js';

const scenesOf = (story) => record(shippedScenarios.find(({ name }) => name === story).text);

/** The marks at the end of a scene whose keys begin with a prefix. */
function marksAtEnd(frames, prefix, room, look = {}) {
  const animation = animate(frames, look);
  const layout = layoutScene(frames, animation, room);
  const { marks } = drawPicture(animation, animation.duration, layout, { epochWord: 'term', ...look });
  return marks.filter(({ key }) => key.startsWith(prefix));
}

const rowsOf = (frames, room) => marksAtEnd(frames, 'row ', room).map(({ key }) => Number(key.slice('row '.length)));

test('each scene of Figure 7 shows the logs from index 3, where they all agree, to their ends', () => {
  for (const [name, room] of Object.entries(LESSON_ROOMS)) {
    for (const [at, frames] of scenesOf('figure_7').entries()) {
      const rows = rowsOf(frames, room);
      assert.ok(rows.includes(3) && rows.includes(12), `scene ${at + 1} ${name} shows ${rows}`);
    }
  }
});

test('when a heartbeat is rejected, the scene also shows who accepts it, and no vote that is too late', () => {
  const { flights } = animate(scenesOf('figure_7')[3]);
  const sendersOf = (kind) => flights.filter(({ message }) => message.kind === kind).map(({ message }) => message.from);
  assert.deepEqual(sendersOf('yes'), ['n4', 'n5']);
  assert.deepEqual(sendersOf('no'), ['n2', 'n3', 'n6', 'n7']);
});

test('the stores leave room for a log of four entries, even in a square figure on a phone', () => {
  const room = { width: 390, height: 390, top: 50, bottom: 72 };
  assert.deepEqual(rowsOf(scenesOf('log_matching')[2], room), [4, 3, 2, 1]);
});

test('logs with commands also show the last entry on which they agree', () => {
  const logOf = (terms) => terms.map((term, at) => `${term} put k${at} ${term}`).join(', ');
  const given = `[given.n1]\nlog = "${logOf([1, 1, 3, 3, 3, 3, 3, 3, 3])}"\n[given.n2]\nlog = "${logOf([1, 1, 2, 2])}"`;
  const [frames] = record(`num_nodes = 3\nscript = 'say "Look."'\n${given}`);
  for (const room of Object.values(LESSON_ROOMS)) assert.ok(rowsOf(frames, room).includes(2));
});

/** What the clients' notes say at the end of the last scene, and the sentences of its table. */
function lastSceneOf(scenes) {
  const frames = scenes.at(-1);
  const earlier = scenes.slice(0, -1).map((each) => ({ frames: each }));
  const look = { keptAnswers: keptAnswers(frames, earlier) };
  const notes = marksAtEnd(frames, 'note', ROOMS.laptop, look).map((mark) => `${mark.key}: ${mark.draw()[1][2]}`);
  return { notes, sentences: describeScene(frames, 'term', ENGLISH, look).sentences };
}

test('a scene without steps keeps the answer of the scene before, and no older one', () => {
  const { notes, sentences } = lastSceneOf(scenesOf('stale_read'));
  assert.deepEqual(notes, ['note c3: x=? …', 'note c4: read x=1 from n1']);
  assert.ok(sentences.includes('Client 4 has its answer: x=1.'));
  assert.deepEqual(lastSceneOf(scenesOf('lease_read_drift')).notes, ['note c3: read x=1 from n1']);
});

test('an answer leaves when a scene with steps begins', () => {
  const script = 'timeout n1\nsettle\nsay "Write."\nput c1 x 1 to n1\nsettle\nsay "Crash."\ncrash n3';
  assert.deepEqual(lastSceneOf(record(`num_nodes = 3\nscript = '''\n${script}\n'''`)).notes, []);
});
