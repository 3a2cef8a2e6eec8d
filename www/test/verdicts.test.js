// A scene that waits for its question shows the evidence, and nothing that follows from it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate } from '../views/stage/animation.js';
import { layoutScene } from '../views/stage/layout.js';
import { drawPicture } from '../views/stage/picture.js';
import { ScenePlayer } from '../views/stage/scene-player.js';
import { describeScene } from '../views/stage/scene-table.js';
import { animationEvidence, hiddenFor } from '../views/stage/verdicts.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { fakeHost } from './fake-figure.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { LESSON_ROOMS, ROOMS } from './stage-boxes.js';
import { record } from './stage-runs.js';
import { isTranslated } from './translated.js';

const VERDICT_CLASSES = /\b(committed|settled|deposed|broken)\b/;
const VERDICT_WORDS = /committed|needs|≥|no effect|runs again/;
const ELECTED = 'timeout n1\nsettle';
const ONE_VOTE = 'timeout n1\ndeliver n1->n2 RequestVote\ndeliver n2->n1 RequestVoteReply';
const TWO_VOTES = `${ONE_VOTE}\ndeliver n1->n3 RequestVote\ndeliver n3->n1 RequestVoteReply`;
const CUT_OFF = 'put c1 x 1 to n1\nsettle\npartition n1 n2 | n3 n4 n5\nput c1 y 2 to n1\nsettle';

/** The frames of a scene with these lines, among five nodes. */
const sceneOf = (lines, before = '') =>
  record(`num_nodes = 5\nnoop = false\nscript = '''\n${before}\nsay "Go."\n${lines}\n'''`).at(-1);

/** The marks of a scene at a share of its duration. */
function marksOf(frames, hidden, share = 1) {
  const animation = animationEvidence(animate(frames), hidden);
  const layout = layoutScene(frames, animation, ROOMS.laptop);
  return drawPicture(animation, share * animation.duration, layout, { epochWord: 'term' }).marks;
}

const textsOf = (marks) => marks.flatMap((mark) => mark.draw()).flatMap(([, , text]) => text ?? []);
const classesOf = (marks) => marks.flatMap((mark) => [mark.classes, ...mark.draw().map(([, shape]) => shape.class)]);
const withKey = (marks, prefix) => marks.filter(({ key }) => key.startsWith(prefix));

test('no scene of a story with questions draws or describes a verdict while they are hidden', () => {
  const stories = shippedScenarios.filter(({ text }) => /^ask /m.test(text));
  assert.ok(stories.length > 40);
  for (const { name, text } of stories) {
    for (const frames of record(text)) {
      const marks = [0.5, 1].flatMap((share) => marksOf(frames, 'verdicts', share));
      assert.doesNotMatch(classesOf(marks).join(' '), VERDICT_CLASSES, name);
      assert.doesNotMatch(textsOf(marks).join(' '), VERDICT_WORDS, name);
      const { rows, sentences } = describeScene(frames, 'term', ENGLISH, { hidden: 'verdicts' });
      const [, ...afterNotice] = sentences;
      assert.doesNotMatch([...rows.flat(), ...afterNotice].join(' '), VERDICT_WORDS, name);
    }
  }
});

test('committed and uncommitted entries look alike, and nothing moves when the verdicts return', () => {
  const frames = sceneOf(CUT_OFF, ELECTED);
  const hidden = marksOf(frames, 'verdicts');
  const shown = marksOf(frames, 'nothing');
  assert.deepEqual([...new Set(withKey(hidden, 'entry').map(({ classes }) => classes))], ['entry epoch-1 undecided']);
  assert.match(classesOf(shown).join(' '), /deposed.*committed|committed.*deposed/);
  for (const prefix of ['entry', 'node', 'status', 'row', 'client']) {
    const placesIn = (marks) => withKey(marks, prefix).map(({ transform }) => transform);
    assert.deepEqual(placesIn(hidden), placesIn(shown), prefix);
  }
  assert.deepEqual(textsOf(withKey(hidden, 'status n1')), ['leader', '2 of 5 copies']);
  assert.deepEqual(textsOf(withKey(hidden, 'key hidden')).join(' '), 'commits hidden');
});

test('a partition stays visible while verdicts are hidden', () => {
  const marks = marksOf(sceneOf(CUT_OFF, ELECTED), 'verdicts');
  const xOf = (key) => parseFloat(withKey(marks, key)[0].transform.replace('translate(', ''));
  assert.equal(withKey(marks, 'wall').length, 1);
  assert.ok(xOf('node n2') < xOf('wall') && xOf('wall') < xOf('node n3'));
});

test('with hidden roles, only the number of votes tells a winner from a candidate', () => {
  const candidate = marksOf(sceneOf(ONE_VOTE), 'verdicts and roles');
  const winner = marksOf(sceneOf(TWO_VOTES), 'verdicts and roles');
  assert.deepEqual(textsOf(withKey(candidate, 'status')), ['2 of 5 votes']);
  assert.deepEqual(textsOf(withKey(winner, 'status')), ['3 of 5 votes']);
  assert.deepEqual(classesOf(withKey(winner, 'node n1')), classesOf(withKey(candidate, 'node n1')));
  assert.deepEqual(withKey(winner, 'timer'), []);
});

test('before a question, the picture and the table lose only what a count still needs', () => {
  const statusOf = (lines, hidden) => textsOf(withKey(marksOf(sceneOf(lines), hidden), 'status n1'));
  assert.deepEqual(statusOf(ONE_VOTE, 'nothing'), ['candidate', 'needs 3 votes']);
  assert.deepEqual(statusOf(ONE_VOTE, 'thresholds'), ['candidate', '2 of 5 votes']);
  assert.deepEqual(statusOf(TWO_VOTES, 'thresholds'), statusOf(TWO_VOTES, 'nothing'));

  const frames = sceneOf(CUT_OFF, ELECTED);
  const withoutStatus = (hidden) => marksOf(frames, hidden).filter(({ key }) => key !== 'status n1');
  assert.equal(JSON.stringify(withoutStatus('thresholds')), JSON.stringify(withoutStatus('nothing')));

  const table = describeScene(frames, 'term', ENGLISH, { hidden: 'thresholds' });
  const usualTable = describeScene(frames, 'term', ENGLISH);
  assert.match(table.rows[0][1], /2 of 5 copies/);
  assert.deepEqual(table.rows.slice(1), usualTable.rows.slice(1));
  assert.deepEqual(table.sentences, usualTable.sentences);
});

test('the table has the same evidence as the picture, in both languages', async () => {
  const stateOfFirst = (lines, language) =>
    describeScene(sceneOf(lines), 'term', language, { hidden: 'verdicts and roles' }).rows[0][1];
  assert.equal(stateOfFirst(ONE_VOTE, ENGLISH), 'term 1, has 2 of 5 votes');
  assert.equal(stateOfFirst(TWO_VOTES, ENGLISH), 'term 1, has 3 of 5 votes');
  if (isTranslated('de', 'scene-table', 'protocol-words', 'picture')) {
    assert.equal(stateOfFirst(ONE_VOTE, await loadLanguage('de')), 'Amtszeit 1, hat 2 von 5 Stimmen');
  }
});

/** A player on a stage whose usual names have a verdict, and a way to read an attribute of its marks. */
function openPlayer(t, room) {
  const host = fakeHost(room);
  const controller = new AbortController();
  t.after(() => controller.abort());
  const handlers = { onSelect() {}, onMenu() {}, labelOf: () => 'n1, x=1, committed' };
  const player = new ScenePlayer(host, handlers, controller.signal, { language: ENGLISH, onChange() {}, onRest() {} });
  const marksWith = (prefix) => host.descendants.filter((each) => each.getAttribute('data-key')?.startsWith(prefix));
  return { player, read: (prefix, attribute) => marksWith(prefix).map((mark) => mark.getAttribute(attribute)) };
}

test('a small figure shows the whole log for a question, and keeps it with the answer', (t) => {
  const { player, read } = openPlayer(t, LESSON_ROOMS['docked on a phone']);
  const writes = [1, 2, 3, 4, 5, 6].map((number) => `put c1 k${number} 1 to n1\nsettle`).join('\n');
  const frames = sceneOf(writes, ELECTED);
  player.show(frames, 'term', { isFinished: true });
  assert.ok(read('row', 'transform').length < 6);
  player.setHidden('verdicts');
  player.show([...frames], 'term', { isFinished: true });
  const rows = read('row', 'transform');
  assert.equal(rows.length, 6);
  player.setHidden('nothing');
  player.showFrame(0);
  player.finish();
  assert.deepEqual(read('row', 'transform').sort(), rows.sort());
});

test('accessible names lose their verdicts and get them back', (t) => {
  const { player, read } = openPlayer(t, ROOMS.laptop);
  const nameOf = (key) => read(key, 'aria-label')[0];
  player.setHidden('verdicts');
  player.show(sceneOf(CUT_OFF, ELECTED), 'term', { isFinished: true });
  assert.equal(nameOf('entry n1 1'), 'n1: entry 1, x=1, term 1');
  assert.equal(nameOf('node n1'), 'n1, leader, term 1');
  player.setHidden('nothing');
  assert.equal(nameOf('entry n1 1'), 'n1, x=1, committed');
});

test('a scene that shows an answer keeps its verdicts, unless its own question is about the present', () => {
  const present = { is_now: true };
  const future = { is_now: false };
  assert.equal(hiddenFor([]), 'nothing');
  assert.equal(hiddenFor([future]), 'verdicts');
  assert.equal(hiddenFor([future, { ...present, hides_roles: true }]), 'verdicts and roles');
  assert.equal(hiddenFor([future], { showsAnswer: true }), 'thresholds');
  assert.equal(hiddenFor([future, present], { showsAnswer: true }), 'verdicts');
});
