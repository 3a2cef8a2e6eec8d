// The stage stays readable while a class writes: at each moment of a scene every log shows something, and no messages
// pile up.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate, changeAt } from '../views/stage/animation.js';
import { layoutScene } from '../views/stage/layout.js';
import { drawPicture } from '../views/stage/picture.js';
import { describeScene } from '../views/stage/scene-table.js';
import { ENGLISH } from '../core/texts/languages.js';
import { ROOMS, outlineOf, overlaps } from './stage-boxes.js';
import { record } from './stage-runs.js';

const batch = (count, key = 'apple') =>
  `${Array.from({ length: count }, (_, i) => `put c${i + 1} ${key}${i} ${i} to leader`).join('\n')}\nsettle`;

/** The cluster of the class. n4 crashes with 10 entries, and misses more than a view holds. */
const SCRIPT = {
  start: `timeout n1\nsettle\n${batch(9)}\ncrash n4\n${batch(9)}\n${batch(9)}\n${batch(9)}`,
  'nine writes': batch(9),
  'two writes': batch(2),
  'four writes': batch(4),
  'long keys': batch(9, 'W'.repeat(63)),
  'n4 catches up': 'restart n4\nwhen last n4 = 61',
  'the leader crashes': `crash n1\ntimeout n2\nsettle\n${batch(9)}`,
  'a snapshot sinks': `tell n2 compact\n${batch(9)}`,
  'no leader': `crash n2\n${batch(9).replaceAll('leader', 'n2')}`,
};
const lines = Object.entries(SCRIPT).map(([name, steps]) => `say "${name}"\n${steps}`);
const recorded = record(`num_nodes = 5\nnum_clients = 9\noverwrite = true\nscript = '''\n${lines.join('\n')}\n'''`);
const scenes = Object.fromEntries(Object.keys(SCRIPT).map((name, i) => [name, recorded[i]]));

const MOMENTS = 40;
const SIZES = ['projector', 'phone', 'figure on a phone'];

/** The pictures of a scene from its start to its end. */
function play(frames, room) {
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, room);
  return Array.from({ length: MOMENTS + 1 }, (_, i) => {
    const time = (i / MOMENTS) * animation.duration;
    const nodes = [...animation.nodes.values()].map((track) => changeAt(track, time * animation.speed).value);
    return { layout, nodes, marks: drawPicture(animation, time, layout, { epochWord: 'term' }).marks };
  });
}

const played = Object.entries(scenes).flatMap(([name, frames]) =>
  SIZES.map((size) => ({ name, size, pictures: play(frames, ROOMS[size]) })),
);
const onProjector = (scene) => played.find(({ name, size }) => name === scene && size === 'projector').pictures;

/** The first fault of each scene at each size. */
function findFaults(faultsOf, names = Object.keys(scenes)) {
  return played
    .filter(({ name }) => names.includes(name))
    .flatMap(({ name, size, pictures }) =>
      pictures
        .flatMap((picture, i) => faultsOf(picture).map((fault) => `${name}, ${size}, moment ${i}: ${fault}`))
        .slice(0, 1),
    );
}

const textOf = (mark) =>
  mark
    .draw()
    .flatMap(([, , text]) => text ?? [])
    .join(' ');
const logOf = (marks, id) => marks.filter(({ key, layer }) => layer === 'entries' && key.split(' ')[1] === id);
const messagesOf = (marks) => marks.filter(({ thing }) => thing?.kind === 'message');
const pairsOf = (marks) => marks.flatMap((mark, i) => marks.slice(0, i).map((other) => [mark, other]));
const touch = ([a, b]) => overlaps(outlineOf(a), outlineOf(b));

test('no log that has entries is ever a blank column', () => {
  const blank = ({ nodes, marks }) =>
    nodes.filter(({ id, last }) => last > 0 && !logOf(marks, id).some(textOf)).map(({ id }) => `${id} is blank`);
  assert.deepEqual(findFaults(blank), []);
});

test('a batch begins with the rows that the last one has left, and ends with its own', () => {
  const rowsOf = ({ marks }) => marks.filter(({ key }) => key.startsWith('row')).map(textOf);
  const pictures = onProjector('nine writes');
  assert.deepEqual(rowsOf(pictures[0]), rowsOf(onProjector('start').at(-1)));
  assert.deepEqual([rowsOf(pictures[0])[0], rowsOf(pictures.at(-1))[0]], ['37', '46']);
});

test('rows that scroll keep their size, stay below the counts, and are solid only if they are committed', () => {
  const faultsOf = ({ layout, nodes, marks }) =>
    nodes.flatMap(({ id, entries }) =>
      logOf(marks, id).flatMap((mark) => {
        const entry = entries.find(({ index }) => index === mark.thing?.index);
        const { top, bottom } = outlineOf(mark);
        const hasLanded = mark.transform.endsWith(`scale(${Math.round(100 * layout.unit) / 100})`);
        if (bottom <= top) return `${mark.key} has no height`;
        if (hasLanded && top < layout.headY + layout.radius + layout.statusHeight - 1) return `${mark.key} is too high`;
        return entry && !entry.isCommitted && mark.classes.includes('committed') ? `${mark.key} is solid` : [];
      }),
    );
  assert.deepEqual(findFaults(faultsOf), []);
});

test('the entries of a long log are large enough for the back of a hall', () => {
  const { marks } = onProjector('nine writes').at(-1);
  const sizes = logOf(marks, 'n1').map(
    ({ transform, draw }) => draw()[2][1]['font-size'] * transform.match(/scale\((.*)\)/)[1],
  );
  assert.ok(sizes.length >= 6 && Math.min(...sizes) >= 0.025 * ROOMS.projector.height, `${sizes}`);
});

test('a log that ends below the rows says which entries it has, in the picture and in the table', () => {
  for (const { marks } of onProjector('nine writes')) assert.deepEqual(logOf(marks, 'n4').map(textOf), ['↓ 1–10']);
  const logs = describeScene(scenes['nine writes'], 'term', ENGLISH).rows.map(([, , log]) => log.split('; ')[0]);
  assert.deepEqual([logs[0], logs[3]], ['entries up to 22', 'entries up to 10']);
});

test('no label of a message covers another one', () => {
  const piled = ({ marks }) =>
    pairsOf(messagesOf(marks).filter(textOf))
      .filter(touch)
      .map(([a, b]) => `${textOf(a)} covers ${textOf(b)}`);
  assert.deepEqual(findFaults(piled), []);
});

test('two writes keep their labels', () => {
  const texts = onProjector('two writes').flatMap(({ marks }) => messagesOf(marks).map(textOf));
  for (const text of ['apple0=0', 'apple1=1', 'apple0=0 term 1', 'apple1=1 term 1'])
    assert.ok(texts.includes(text), text);
});

test('in a crowd, messages cover neither each other nor a client', () => {
  const faultsOf = ({ marks }) => {
    const names = marks.filter(({ thing }) => thing?.kind === 'client');
    const pairs = [
      ...pairsOf(messagesOf(marks)),
      ...messagesOf(marks)
        .filter(({ classes }) => !/request|answer/.test(classes))
        .flatMap((message) => names.map((name) => [message, name])),
    ];
    return pairs.filter(touch).map(([a, b]) => `${a.key} covers ${b.key}`);
  };
  assert.deepEqual(findFaults(faultsOf, ['nine writes', 'long keys', 'no leader']), []);
  const kinds = onProjector('nine writes').flatMap(({ marks }) =>
    messagesOf(marks).map(({ classes }) => classes.split(' ')[1]),
  );
  assert.deepEqual([...new Set(kinds)], ['request', 'entry', 'yes', 'answer']);
});
