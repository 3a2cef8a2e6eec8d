// The marks with which the legend starts, and which a handout prints.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { frameOf } from '../views/stage/frame.js';
import { basicMarks } from '../views/stage/legend.js';
import { wasm } from './packages.js';

async function marksOf(protocol, { translate } = ENGLISH) {
  const session = new Session(wasm, {});
  assert.equal(await session.open(`protocol = "${protocol}"`), undefined);
  const marks = basicMarks(session.vocabulary, frameOf(session.view), translate);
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

test('every word of every protocol is translated', async () => {
  const german = await loadLanguage('de');
  const wordsOf = (marks) => marks.flatMap(({ name, meaning }) => [name, ...meaning.split(/(?<=\.) /)]);
  for (const { protocol } of wasm.protocols()) {
    const english = wordsOf(await marksOf(protocol));
    const untranslated = wordsOf(await marksOf(protocol, german)).filter((text) => english.includes(text));
    // The paper's variables keep their names.
    assert.deepEqual(
      untranslated.filter((text) => text !== 'commitIndex'),
      [],
      protocol,
    );
  }
});
