// The marks with which the legend starts, and which a handout prints.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { frameOf } from '../views/stage/frame.js';
import { basicMarks } from '../views/stage/legend.js';
import { wasm } from './packages.js';
import { needs } from './translated.js';

async function marksOf(protocol, { tag } = ENGLISH) {
  const session = new Session(wasm, {});
  assert.equal(await session.open(`protocol = "${protocol}"`), undefined);
  const marks = basicMarks(session.vocabulary, frameOf(session.view), tag);
  session.close();
  return marks;
}

const namesOf = async (protocol) => (await marksOf(protocol)).map(({ name }) => name).join(', ');

test('Raft has ten basic marks', async () => {
  assert.equal(
    await namesOf('raft'),
    'server, candidate, leader, crashed, uncommitted, committed, commitIndex, overwritten, partition, frame',
  );
});

test('another protocol has them in its own words, and only those that it shows', async () => {
  assert.match(await namesOf('multi_paxos'), /^server, preparing, leader, crashed, [^,]+, chosen, /);
  assert.match(await namesOf('viewstamped'), /^server, primary, crashed, /);
  assert.equal(await namesOf('eventual'), 'server, crashed, partition, frame');
  assert.match(await namesOf('single_server'), /^server, crashed, /);
  const [server] = await marksOf('two_phase_commit');
  assert.doesNotMatch(server.meaning, /epoch|timer/);
});

const LEGEND = ['basic-legend', 'protocol-words', 'picture'];

test('the German legend has the words of its protocol', needs('de', ...LEGEND), async () => {
  const [server] = await marksOf('multi_paxos', await loadLanguage('de'));
  assert.equal(server.meaning, 'Die Farbe steht für seinen Ballot.');
});

test('the Chinese legend has no space between its sentences', needs('zh-Hans', ...LEGEND), async () => {
  const marks = await marksOf('raft', await loadLanguage('zh-Hans'));
  assert.equal(marks[0].meaning, '颜色代表它的任期。圆环是它的选举定时器。');
  assert.equal(marks[2].name, '领导者');
});
