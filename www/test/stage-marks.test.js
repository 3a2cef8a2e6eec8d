// The stage draws what the core does, and says it to screen readers: timers, snapshots, members and refused writes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate } from '../views/stage/animation.js';
import { layoutScene } from '../views/stage/layout.js';
import { paintHints } from '../views/stage/paint-hints.js';
import { drawPicture } from '../views/stage/picture.js';
import { describeScene } from '../views/stage/scene-table.js';
import { drawCounts, drawRole } from '../views/stage/shapes.js';
import { timerAt } from '../views/stage/timers.js';
import { ENGLISH } from '../core/texts/languages.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { record } from './stage-runs.js';
import { needs } from './translated.js';

const LAPTOP = { width: 1280, height: 664, top: 73, bottom: 76 };

/** The last scene of a script, after n1 was elected. */
function play(script, settings = '', look = {}, { noop = false } = {}) {
  const frames = record(
    `num_nodes = 3\nnoop = ${noop}\n${settings}\nscript = '''\ntimeout n1\nsettle\n${script}\n'''`,
  ).at(-1);
  const animation = animate(frames, look);
  const layout = layoutScene(frames, animation, { width: 1280, height: 720, top: 80, bottom: 65 });
  const marksAt = (time) => drawPicture(animation, time, layout, { epochWord: 'term', ...look }).marks;
  const shapesOf = (key, time = animation.duration) =>
    marksAt(time).flatMap((mark) => (mark.key.startsWith(key) ? mark.draw() : []));
  const textsOf = (key, time) => shapesOf(key, time).flatMap(([, , text]) => text ?? []);
  const times = Array.from({ length: animation.duration / 50 }, (_, i) => i * 50);
  return { animation, times, shapesOf, textsOf, ...describeScene(frames, 'term', ENGLISH) };
}

test('a ring drains until a heartbeat lands, and is full again after it; a leader has none', () => {
  const { animation, shapesOf, textsOf, sentences } = play('say "Calm."\nat 140ms', '', { isSteady: true });
  const ring = animation.timers.get('n2');
  const beats = animation.flights.filter(({ message }) => message.kind === 'ping' && message.to === 'n2');
  assert.equal(beats.length, 2);
  assert.equal(beats[1].start - beats[0].start, 2000);
  const { start, end } = beats[1];
  const [leaving, landing, after] = [start, end, end + 500].map((time) => timerAt(ring, time));
  assert.ok(landing < leaving && leaving < 1);
  assert.equal(after, 1);
  assert.deepEqual(shapesOf('timer n1'), []);
  assert.deepEqual(textsOf('client'), ['client 1']);
  assert.match(sentences.at(-1), /timers: n2 \d\d%, n3 \d\d%\.$/);
});

test('after a crash, the ring that runs out is that of the first candidate', () => {
  const { animation } = play('crash n1\nsay "Silence."\nat 400ms');
  const { at, value } = animation.frames.find(({ value }) => value.nodes.some(({ mark }) => mark === 'seeking'));
  const left = value.nodes.map(({ id, mark }) => [mark, timerAt(animation.timers.get(id), at)]);
  assert.deepEqual(
    left.filter(([, share]) => share === 0),
    [['seeking', 0]],
  );
  assert.ok(at >= 1000, 'the eye can follow');
});

const BEHIND = 'crash n3\nput c1 x 1\nput c2 y 2\nsettle';

test('entries fuse into a snapshot', () => {
  const { textsOf, rows } = play(`${BEHIND}\nsay "Compact."\ntell n1 compact`);
  assert.deepEqual(textsOf('entry n1', 0), ['x=1', 'term 1', 'y=2', 'term 1']);
  assert.deepEqual(textsOf('entry n1'), ['snapshot', '1–2', 'term 1']);
  assert.equal(rows[0][2], 'snapshot of entries 1–2, term 1');
});

test('a snapshot flies to a node that is behind, and then stands for its log', () => {
  const { animation, textsOf } = play(`${BEHIND}\ntell n1 compact\nsay "Send it."\nrestart n3\nat 140ms`);
  const { start, end, message } = animation.flights.find(({ message }) => message.kind === 'snapshot');
  assert.deepEqual(textsOf(`message ${message.id}`, (start + end) / 2 / animation.speed), ['snapshot', '1–2']);
  assert.deepEqual(
    [textsOf('entry n3', end / animation.speed), textsOf('entry n3')],
    [[], ['snapshot', '1–2', 'term 1']],
  );
});

// A leader changes the members only after it has committed an entry of its term.
const WRITTEN = 'put c1 x 7\nsettle';
const JOINT = `${WRITTEN}\nstart n4\nstart n5\nisolate n4\nisolate n5\nsay "Change."\ntell n1 members n3 n4 n5\nsettle`;

test('each majority of joint consensus has a band, which is solid only when it is reached', () => {
  const { shapesOf, textsOf, sentences } = play(JOINT);
  assert.deepEqual(textsOf('band'), ['old voters', '3 of 3 copies', 'new voters', '1 of 3 copies']);
  assert.deepEqual(
    [0, 1].map((row) => shapesOf(`band ${row}`)[0][1].class),
    ['band settled', 'band'],
  );
  assert.ok(sentences.includes('Of the new voters (n3 n4 n5), n1 has 1 and needs 2.'));
});

function firstCommitAt({ entries, frames }) {
  const open = entries.filter(({ entry }) => entry.index > frames[0].value.committed);
  const times = open.map(({ committedAt }) => committedAt).filter(Number.isFinite);
  assert.ok(times.length > 0);
  return Math.min(...times);
}

test('both bands are solid before the entry is', () => {
  const { animation, times, shapesOf } = play(JOINT.replace(/isolate n.\n/g, '').replace(/settle$/, 'at 200ms'));
  const solid = times.find(
    (time) => shapesOf('band', time).filter(([, each]) => each.class === 'band settled').length === 2,
  );
  assert.ok(solid * animation.speed < firstCommitAt(animation));
});

test('a scene that ends with the commit of the joint entry rests on both majorities', () => {
  const all = record(shippedScenarios.find(({ name }) => name === 'joint_consensus').text).flat();
  const step = all.findIndex(({ committed }) => committed === 3);
  const animation = animate(all.slice(step - 1, step + 1));
  const full = animation.nodes.get('n1').slice(1);
  for (const { value } of full) {
    assert.deepEqual(
      value.counts.map(({ granted, needed }) => granted.length >= needed),
      [true, true],
    );
  }
  assert.ok(firstCommitAt(animation) - full[0].at >= 500);
});

test('in a narrow column, no word loses only one letter, and a full count keeps its number', () => {
  const pen = { epochWord: 'term', minFontSize: 3 };
  const wordings = (draw) => [...new Set(Array.from({ length: 40 }, (_, i) => draw(30 - i / 2).at(-1)[2]))];
  const candidate = { isUp: true, role: 'candidate', mark: 'seeking' };
  assert.deepEqual(
    wordings((width) => drawRole(candidate, width, pen)),
    ['candidate', 'cand.'],
  );
  const count = { voters: ['n1', 'n2', 'n3'], granted: ['n1', 'n2'], refused: [], needed: 2 };
  assert.deepEqual(
    wordings((width) => drawCounts([count], width, pen)),
    ['2 votes ✓', '2 ✓'],
  );
  assert.deepEqual(
    wordings((width) => drawRole({ ...candidate, isUp: false }, width, pen)),
    ['crashed', 'down'],
  );
});

/** Each count that the picture shows below a node during a scene, such as `●●○ 2 votes ✓`. */
function countsBelow(id, { times, shapesOf }) {
  const SIGNS = { 'circle yes': '●', 'circle open': '○', 'rect yes': '■', 'rect open': '□' };
  const countAt = (time) => {
    const [, ...shapes] = shapesOf(`status ${id}`, time);
    return shapes.map(([tag, attributes, text]) => SIGNS[`${tag} ${attributes.class}`] ?? ` ${text}`).join('');
  };
  return [...new Set(times.map(countAt))].filter(Boolean);
}

test('votes and copies look different and say what they are, and a winner shows its votes first', () => {
  const election = play('say "Elect."\ntimeout n2\nsettle', '', {}, { noop: true });
  assert.deepEqual(countsBelow('n2', election), [
    '●○○ needs 2 votes',
    '●●○ 2 votes ✓',
    '■□□ needs 2 copies',
    '■■□ 2 copies ✓',
    '■■■ 3 copies ✓',
  ]);
});

test('the words of a count exist in German', needs('de', 'picture'), () => {
  const election = play('say "Elect."\ntimeout n2\nsettle', '', { tag: 'de' }, { noop: true });
  assert.deepEqual(countsBelow('n2', election).slice(0, 4), [
    '●○○ braucht 2 Stimmen',
    '●●○ 2 Stimmen ✓',
    '■□□ braucht 2 Kopien',
    '■■□ 2 Kopien ✓',
  ]);
});

test('the answer to a heartbeat is not counted as a vote', () => {
  const script = 'say "Elect."\ntimeout n2\ndrop n2->n3\nsettle';
  assert.deepEqual(countsBelow('n2', play(script, '', { showsAll: true })), ['●○○ needs 2 votes', '●●○ 2 votes ✓']);
});

test('the table counts a single vote in the singular', () => {
  assert.equal(play('say "Ask."\ntimeout n2').rows[1][1], 'candidate, term 2, has 1 vote, needs 2');
});

test('a client is in sight while a message is on its way to it', () => {
  const frame = record(`num_clients = 2\nscript = '''\nput c1 x 1\nput c2 y 2\n'''`).at(-1).at(-1);
  const clients = frame.clients.map((client) => ({ ...client, answer: client.request }));
  const frames = [{ ...frame, clients, messages: [{ id: 'late', from: 'n1', to: 'c1', kind: 'answer', text: 'OK' }] }];
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, { width: 1280, height: 720, top: 80, bottom: 65 });
  const keys = drawPicture(animation, 0, layout, { epochWord: 'term' }).marks.map(({ key }) => key);
  assert.deepEqual(
    keys.filter((key) => key.startsWith('client')),
    ['client c1'],
  );
});

test('a learner has no timer, and a removed node no column', () => {
  const { shapesOf, textsOf } = play(
    `${WRITTEN}\nstart n4\ntell n1 learn n4\nat 200ms\nsay "Remove."\ntell n1 remove n3\nat 400ms`,
  );
  assert.deepEqual([textsOf('status n4'), shapesOf('timer n4')], [['learner'], []]);
  assert.deepEqual([textsOf('status n3'), shapesOf('column n3')], [['removed'], []]);
  assert.equal(shapesOf('column n4').length, 1);
  assert.ok(textsOf('entry n1 2').join(' ').includes('learner n4'));
});

test('a read that waits is told in words', () => {
  assert.ok(
    play('crash n1\nsay "Read."\nget c1 x to n1').sentences.includes('Client 1 is waiting for the value of x.'),
  );
});

const TWICE = `${WRITTEN}\nsay "Again."\nput c1 x 8\nsettle`;

test('a put of a key that exists is committed and refused', () => {
  const { textsOf, rows, sentences } = play(TWICE);
  assert.deepEqual(textsOf('entry n1'), ['x=7', 'term 1', 'x=8 refused', 'term 1']);
  assert.deepEqual(textsOf('note c1'), ['x=8 refused: key exists']);
  assert.match(rows[0][2], /1: x=7, term 1, committed; 2: x=8, term 1, committed, but the store refused it/);
  assert.deepEqual(sentences, ['Client 1 has its answer: x=8 refused.']);
});

test('a store that overwrites refuses no put', () => {
  const { textsOf } = play(TWICE, 'overwrite = true');
  assert.deepEqual([textsOf('entry n1 2'), textsOf('note c1')], [['x=8', 'term 1'], ['x=8 ✓']]);
});

test('a leader counts to the quorum that it really needs, also if a bug lowers it', () => {
  const lastOf = (bug) =>
    record(`num_nodes = 5\nnoop = false\nscript = '''\ntimeout n1\nsettle\nset bug ${bug}
partition n1 n2 | n3 n4 n5\nput c1 x 1 to n1\ndeliver c1->n1\n'''`)
      .at(-1)
      .at(-1).nodes[0];
  const right = lastOf('none');
  const wrong = lastOf('half_quorum');
  assert.deepEqual([right.counts[0].needed, right.isDeposed], [3, true]);
  assert.deepEqual([wrong.counts[0].needed, wrong.isDeposed], [2, false]);
});

test('on a phone, the logs of Figure 7 are whole, and each entry shows its term', () => {
  const [frames] = record(shippedScenarios.find(({ name }) => name === 'figure_7').text);
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, { width: 390, height: 844, top: 135, bottom: 143 });
  const { marks } = drawPicture(animation, animation.duration, layout, { epochWord: 'term' });
  const texts = marks.filter(({ key }) => key.startsWith('entry n7')).map((mark) => mark.draw().at(-1)[2]);
  assert.equal(texts.join(' '), 't1 t1 t1 t2 t2 t2 t3 t3 t3 t3 t3');
});

test('the key appears with the first entry', () => {
  assert.deepEqual(play('say "Empty."').textsOf('key'), []);
  const { textsOf } = play('say "Write."\nput c1 x 1\nsettle');
  assert.deepEqual([textsOf('key', 0), textsOf('key')], [[], ['committed', 'uncommitted']]);
});

/** The picture at the end of a scene of a shipped story, on a laptop. */
function endOf(story, scene = -1) {
  const frames = record(shippedScenarios.find(({ name }) => name === story).text).at(scene);
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, LAPTOP);
  const { marks } = drawPicture(animation, animation.duration, layout, { epochWord: 'term' });
  const textsOf = (key) =>
    marks.flatMap((mark) => (mark.key.startsWith(key) ? mark.draw().flatMap(([, , text]) => text ?? []) : []));
  return { marks, textsOf, nodes: frames.at(-1).nodes };
}

test('a laptop shows Figure 7 whole, and each entry as its term', () => {
  const { textsOf } = endOf('figure_7', 0);
  assert.equal(textsOf('row').reverse().join(' '), '1 2 3 4 5 6 7 8 9 10 11 12');
  assert.deepEqual(textsOf('entry n3'), ['term 1', 'term 1', 'term 1', 'term 4']);
});

test('a retry is marked, and takes effect once only with a session; another request with the same command is no retry', () => {
  const copies = ['n1->n2', 'n1->n3', 'n2->n1', 'n3->n1'].map((link) => `deliver all ${link}`).join('\n');
  const retry = `put c1 x 1 to n1\ndeliver c1->n1 request\n${copies}\ndrop n1->c1 answer\nwake c1\nsettle`;
  const script = `${retry}\nput c2 x 1 to n1\nsettle\nsay "Look."`;
  const once = play(script, 'overwrite = true');
  assert.deepEqual(once.textsOf('entry n2'), ['x=1', 'term 1', 'x=1', 'retry, no effect', 'x=1', 'term 1']);
  assert.match(
    once.rows[0][2],
    /2: x=1, term 1, committed, a retry of the request in entry 1, which takes effect only once/,
  );
  const twice = play(script, 'overwrite = true\nsessions = false');
  assert.deepEqual(twice.textsOf('entry n2 2'), ['x=1', 'retry, runs again']);
  assert.deepEqual(play(script, 'sessions = false').textsOf('entry n2 2'), ['x=1 refused', 'retry']);
});

test('a joint entry names its members', () => {
  assert.equal(endOf('joint_consensus').textsOf('entry n3 3')[0], 'n1 n2 n3→n3 n4 n5');
});

test('once the members have changed, each server shows its own configuration and what it needs', () => {
  const ready = 'put c1 x 1\nsettle\nstart n4';
  assert.deepEqual(play(ready).textsOf('configuration'), []);

  const { textsOf, rows } = play(`${ready}\nisolate n3\ntell n1 members n1 n2 n3 n4 stay\nsettle`);
  assert.deepEqual(textsOf('configuration n2'), ['uses old + new']);
  assert.deepEqual(textsOf('configuration n3'), ['needs 2 of', 'n1 n2 n3']);
  assert.match(rows[2][1], /uses n1 n2 n3 \(needs 2\)/);

  const withoutBands = play(`${ready}\ntell n1 members n1 n2 n3 n4 stay\nsettle\ncrash n1`);
  assert.deepEqual(withoutBands.textsOf('configuration n2'), ['needs 2 of', 'n1 n2 n3', 'and 3 of', 'n1 n2 n3 n4']);

  const compact = ['n1', 'n2', 'n3', 'n4'].map((id) => `tell ${id} compact`).join('\n');
  const compacted = play(`${ready}\ntell n1 add n4\nat 500ms settle\n${compact}`);
  assert.deepEqual(compacted.textsOf('configuration n4'), ['needs 3 of', 'n1 n2 n3 n4']);
});

test('only the offender is red, and two leaders of one term are both', () => {
  const red = (story) => endOf(story).nodes.flatMap(({ id, isBroken }) => (isBroken ? [id] : []));
  assert.deepEqual(['any_log_wins', 'forgotten_vote', 'older_disk'].map(red), [['n3'], ['n2'], ['n1', 'n3']]);
});

test('an invitation above the first server leaves the client in sight', () => {
  const frames = record(`num_nodes = 5\nscript = '''\ntimeout n1\nsettle\nisolate n3\nput c1 x 1\nsay "Look."\n'''`).at(
    -1,
  );
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, LAPTOP);
  const look = { epochWord: 'term', callout: 'Click the leader to crash it', paintMore: paintHints };
  const { marks } = drawPicture(animation, 0, layout, look);
  const edges = (key) => {
    const { transform, draw } = marks.find((mark) => mark.key === key);
    const [[, { x, width }]] = draw();
    return [x, x + width].map((edge) => parseFloat(transform.slice('translate('.length)) + edge * layout.unit);
  };
  assert.ok(edges('callout')[0] > edges('note c1')[1]);
});
