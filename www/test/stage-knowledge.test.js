// When the marks of a single server's knowledge appear, and that the screen reader's table has them too.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { animate } from '../views/stage/animation.js';
import { layoutScene } from '../views/stage/layout.js';
import { drawMessage } from '../views/stage/message-shapes.js';
import { drawPicture } from '../views/stage/picture.js';
import { describeScene } from '../views/stage/scene-table.js';
import { animationEvidence } from '../views/stage/verdicts.js';
import { ROOMS } from './stage-boxes.js';
import { record } from './stage-runs.js';
import { textOf } from './stories.js';

const ELECTED = 'timeout n1\nsettle';
const lastSceneOf = (script, settings = 'noop = false') =>
  record(`num_nodes = 3\n${settings}\nscript = '''\n${script}\n'''`).at(-1);
const textsIn = (shapes) => shapes.flatMap(([, , text]) => text ?? []);

/** The end of a scene, as a picture and as a table. */
function endOf(frames, hidden = 'nothing') {
  const animation = animationEvidence(animate(frames), hidden);
  const layout = layoutScene(frames, animation, ROOMS.laptop);
  const { marks } = drawPicture(animation, animation.duration, layout, { epochWord: 'term' });
  const shapesOf = (key) => marks.find((mark) => mark.key === key).draw();
  const { rows, sentences } = describeScene(frames, 'term', ENGLISH, { hidden });
  return {
    textsOf: (key) => textsIn(shapesOf(key)),
    highlightsOf: (key) => textsIn(shapesOf(key).filter(([, shape]) => shape.class.endsWith('changed'))),
    picture: marks.map(({ key, classes, draw }) => `${key}: ${classes} ${textsIn(draw())}`).join('\n'),
    table: [...rows.map((row) => row.join(' | ')), ...sentences].join('\n'),
  };
}

test('the picture and the table have the same facts, and a pending question hides them in both', () => {
  const repair = record(textOf('log_repair'))[4];
  const election = lastSceneOf('timeout n1\ndeliver n1->n2');
  const read = lastSceneOf(`${ELECTED}\nput c1 x 1 to n1\nsettle\nget c1 x to n1\nsettle`);
  for (const [frames, inPicture, inTable] of [
    [repair, /commitIndex n2: +0,of 3/, /\| 0, although its log is committed up to entry 3 \|/],
    [repair, /why behind/, /although/],
    [repair, /^frame 0/m, /points at entry 1 on n1, n3\./],
    [record(textOf('figure_8_overwritten'))[9], /on 3 of 5 servers/, /entry 2, on 3 of 5 servers: n1, n2, n3\./],
    [record(textOf('commit_index'))[2], /matchIndex 3/, /n1’s matchIndex: 3 for n2, 0 for n3/],
    [repair, /store n1: store w=6,x=1,y=4/, /\| w=6, x=1, y=4$/m],
    [repair, /nextIndex 2/, /n1’s nextIndex for it is 2/],
    [repair, /^next n1 n3/m, /nextIndex/],
    [election, /voted n1/, /voted for n1/],
    [record(textOf('split_vote'))[3], /status n4: status voted n2/, /voted for n2/],
    [read, /^read c1/m, /comes from the store of n1/],
  ]) {
    const shown = endOf(frames);
    assert.match(shown.picture, inPicture);
    assert.match(shown.table, inTable);

    const hidden = endOf(frames, 'verdicts');
    assert.doesNotMatch(hidden.picture, inPicture);
    assert.doesNotMatch(hidden.table, inTable);
  }
});

test('without logs, each store appears once, and stays during a question', () => {
  const frames = lastSceneOf('put c1 x 1 to n1\nat 500ms', 'protocol = "eventual"');
  for (const hidden of ['nothing', 'verdicts']) {
    const { picture, textsOf } = endOf(frames, hidden);
    assert.deepEqual(textsOf('store n2'), ['x=1', '@1.1']);
    assert.doesNotMatch(picture, /^entry/m);
  }
});

test('a healthy cluster at rest adds only its two rows, and frames without the facts add nothing', () => {
  const frames = lastSceneOf(`${ELECTED}\nput c1 x 1 to n1\nat 300ms\nsay "Rest."`);
  const { picture, highlightsOf } = endOf(frames);
  assert.doesNotMatch(picture, /behind| of |voted|next|read/);
  assert.deepEqual(highlightsOf('store n2'), []);

  const withoutFacts = (node) => ({ ...node, commitIndex: undefined, store: undefined });
  const bare = frames.map((frame) => ({ ...frame, nodes: frame.nodes.map(withoutFacts) }));
  assert.doesNotMatch(endOf(bare).picture, /commitIndex|store/);
});

test('a pre-vote does not bring back the votes of the last election', () => {
  const frames = lastSceneOf(`${ELECTED}\nsay "Ask."\ncrash n1\ntimeout n2`, 'pre_vote = true');
  const { textsOf } = endOf(frames);
  assert.equal(textsOf('status n2')[0], 'pre-candidate');
  assert.deepEqual(textsOf('status n3'), ['follower']);
});

test('a store wraps before it omits a key, and then shows the newest keys and the one that is read', () => {
  const writes = (keys) => [...keys].map((key) => `put c1 ${key} 1 to n1\nsettle`).join('\n');
  const wrapped = endOf(lastSceneOf(`${ELECTED}\n${writes('xyzabcde')}`));
  assert.equal(wrapped.textsOf('store n1').join(' '), 'a=1 b=1 c=1 d=1 e=1 x=1 y=1 z=1');
  assert.deepEqual(wrapped.highlightsOf('store n1'), ['e=1']);

  const many = `${ELECTED}\n${writes('abcdefghijklnopqrst')}`;
  const written = endOf(lastSceneOf(`${many}\nsay "Look."`));
  assert.equal(written.textsOf('store n1').join(' '), 'l=1 n=1 o=1 p=1 q=1 r=1 s=1 t=1 11 more keys');
  const read = endOf(lastSceneOf(`${many}\nsay "Read."\nget c1 c to n1\nsettle`));
  assert.match(read.textsOf('store n1').join(' '), /^c=1 .* t=1 \d+ more keys$/);
});

test('a long key is shortened before its value, in the store and in the answer to a read', () => {
  const key = 'the_favorite_color_of_the_lecturer';
  const { textsOf } = endOf(lastSceneOf(`${ELECTED}\nput c1 ${key} blue to n1\nsettle\nget c1 ${key}\nsettle`));
  assert.match(textsOf('store n1')[0], /^the_\w*…=blue$/);
  assert.deepEqual(textsOf('note c1'), ['← blue']);
});

test('the table names a deleted key, and no epoch where there is none', () => {
  const script = 'put c1 x 1\nsettle\nsay "Delete."\ndelete c1 x\nsettle';
  const [, frames] = record(`protocol = "single_server"\nscript = '''\nsay "Write."\n${script}\n'''`);
  assert.match(endOf(frames).table, /1: x=1, on disk.*its store no longer has x=1/);
});

test('a pause while the columns slide apart shows the wall', () => {
  const frames = lastSceneOf(`${ELECTED}\nsay "Split."\nisolate n2`);
  const animation = animate(frames);
  const time = animation.network[1].at + 100;
  const layout = layoutScene(frames, animation, ROOMS.laptop);
  const { marks } = drawPicture(animation, time, layout, { epochWord: 'term', frozenAt: time });
  assert.equal(marks.find(({ key }) => key === 'wall 1')?.opacity, 1);
});

test('the part of a store that a room leaves out is counted', () => {
  const frame = lastSceneOf(`${ELECTED}\nput c1 x 1 to n1\nsettle`).at(-1);
  const { textsOf, table } = endOf([{ ...frame, nodes: frame.nodes.map((node) => ({ ...node, omittedKeys: 30 })) }]);
  assert.deepEqual(textsOf('store n1'), ['x=1', '30 more keys']);
  assert.deepEqual(textsOf('store n2'), ['30 keys']);
  assert.match(table, /x=1, and 30 more/);
});

test('a batch with too many terms for the sky still counts all its entries', () => {
  const runs = Array.from({ length: 10 }, (_, at) => ({ count: 2, epoch: { number: at + 1, text: `${at + 1}` } }));
  const shapes = drawMessage({ kind: 'entry', text: '+20', runs }, { epochWord: 'term', minFontSize: 3 });
  assert.equal(textsIn(shapes).join(' '), '×2 t1 ×2 t2 ×2 t3 ×2 t4 ×2 t5 ×2 t6 ×2 t7 ×6');
});

test('a batch of many terms keeps its words between neighbors, although replies are in its way', () => {
  const settings = `hints = false
    given.n1 = { log = "1 put a 1, 2 put b 2, 2 put c 3, 4 put d 4, 5 put e 5, 6 put f 6, 8 put g 7" }
    given.n2 = { term = 8, log = "1 put a 1, 3 put z 9, 3 put w 9" }
    given.n3 = { term = 8, log = "1 put a 1" }`;
  const { picture } = endOf(lastSceneOf('timeout n1\nwhen leader\nwhen next n1 n2 = 2', settings));
  assert.match(picture, /^message n1->n2\S+ .* ×2,t2,×1,t4,/m);
});

test('a caption that consists of a word of the picture is not translated', async () => {
  const { translate } = await loadLanguage('de');
  for (const word of ['read', 'from', 'store', 'empty']) {
    assert.equal(translate(word), word);
  }
});
