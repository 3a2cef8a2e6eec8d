// What a frame takes from the data that Rust attaches to a view.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { epochClass } from '../core/model/epoch-colors.js';
import { lacksMajority } from '../core/model/selectors.js';
import { commitWord } from '../core/model/protocol-words.js';
import { frameOf } from '../views/stage/frame.js';
import { openText } from './packages.js';
import { isTranslated } from './translated.js';

/** The view at the end of a script. */
function viewAfter(settings, script) {
  const core = openText(`${settings}\nscript = '''\n${script}\n'''`);
  core.start_seek('scene', 0);
  while (core.continue_seek(1000) === undefined);
  assert.ok(!core.script_position().failed);
  const view = core.view(undefined);
  core.free();
  return view;
}

const leaderIn = (view) => frameOf(view).nodes.find(({ mark, isUp }) => isUp && mark === 'crown');

test('a leader of Multi-Paxos is deposed once it has lost a majority of the acceptors', () => {
  const crashing = (steps) => viewAfter('protocol = "multi_paxos"', `when leader crash n1\n${steps}`);
  assert.equal(leaderIn(crashing('')).isDeposed, false);
  assert.equal(leaderIn(crashing('crash n2')).isDeposed, true);
  assert.equal(lacksMajority(crashing('crash n2')), true);
});

test('with a lowered quorum, half of the servers are enough', () => {
  const script = 'timeout n1\nsettle\ncrash n3\ncrash n4';
  assert.equal(leaderIn(viewAfter('num_nodes = 4', script)).isDeposed, true);
  const view = viewAfter('num_nodes = 4\nbug = "half_quorum"', script);
  assert.equal(leaderIn(view).isDeposed, false);
  assert.equal(lacksMajority(view), false);
});

test('a client shows its request and its answer in few words', () => {
  const answerTo = (...requests) => {
    const script = ['timeout n1', ...requests].map((step) => `${step}\nsettle`).join('\n');
    return frameOf(viewAfter('num_nodes = 3', script)).clients[0].answer;
  };
  assert.equal(answerTo('put c1 x 7'), 'x=7');
  assert.equal(answerTo('put c1 x 7', 'put c1 x 8'), 'x=8 refused');
  assert.equal(answerTo('put c1 x 7', 'delete c1 x'), 'delete x');
  assert.equal(answerTo('get c1 x'), 'x not found');
  assert.equal(answerTo('put c1 x 7"', 'get c1 x'), 'x=7"', 'a quotation mark is part of the value');
});

const GIVEN_LOGS = 'num_nodes = 3\nnoop = false\ngiven.n1.log = "1 2"\ngiven.n2.log = "1 2"\ngiven.n3.log = "1 1 1 1"';

test('each protocol has its own words for commits, also in German', () => {
  for (const [settings, expected] of [
    ['protocol = "raft"', ['committed', 'uncommitted', 'commitIndex']],
    [GIVEN_LOGS, ['committed', 'not known to be committed', 'commitIndex']],
    ['protocol = "multi_paxos"', ['chosen', 'proposed', 'last chosen']],
    ['protocol = "viewstamped"', ['committed', 'uncommitted', 'commit-number']],
    ['protocol = "two_phase_commit"', ['committed', 'prepared', 'last commit']],
    ['protocol = "single_server"', ['on disk', 'not on disk', 'last on disk']],
  ]) {
    const { committed, uncommitted, index } = frameOf(viewAfter(settings, 'crash n1')).commitWords;
    assert.deepEqual([committed, uncommitted, index], expected);
    if (!isTranslated('de', 'protocol-words')) continue;
    for (const word of expected.filter((each) => each !== 'commitIndex')) assert.notEqual(commitWord(word, 'de'), word);
  }
});

test('given entries may have been committed earlier, until a leader commits an entry of its own', () => {
  const wordAfter = (script) => frameOf(viewAfter(GIVEN_LOGS, script)).commitWords.uncommitted;
  const election = 'isolate n3\ntimeout n1\nsettle';
  assert.equal(wordAfter(election), 'not known to be committed');
  assert.equal(wordAfter(`${election}\nput c1 x 1 to n1\nsettle`), 'uncommitted');
});

test('an acceptor has no commitIndex, and a protocol without commits has no words for them', () => {
  const paxos = frameOf(viewAfter('protocol = "multi_paxos"', 'crash n1\ncrash n4'));
  assert.deepEqual(
    paxos.nodes.map(({ commitIndex }) => commitIndex),
    [undefined, undefined, undefined, 0, 0, 0],
  );
  const eventual = frameOf(viewAfter('protocol = "eventual"\nnum_nodes = 2', 'crash n1\ncrash n2'));
  assert.equal(eventual.commitWords, undefined);
  assert.ok(eventual.nodes.every(({ commitIndex }) => commitIndex === undefined));
});

test('a stamp has the counter and the server number, which breaks a tie', () => {
  const writes = 'partition n1 | n2 n3\nput c1 x 2 to n1\nsettle\nput c1 x 3 to n2\nsettle\ncrash n3';
  const { nodes } = frameOf(viewAfter('protocol = "eventual"\nnum_nodes = 3', writes));
  assert.deepEqual(
    nodes.map(({ store: [{ value, stamp }] }) => `${value} @${stamp}`),
    ['2 @1.1', '3 @1.2', '3 @1.2'],
  );
});

test('a view without the additions of the simulator gets the words of Raft, and a color for each term', () => {
  const terms = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => `given.n${n}.term = ${12 * n - 11}`);
  const view = viewAfter(`num_nodes = 9\n${terms.join('\n')}`, 'crash n1');
  const nodes = view.nodes.map((card) => ({ ...card, tracks_commits: undefined }));
  const frame = frameOf({ ...view, nodes, commit_words: undefined, epoch_colors: undefined });
  assert.deepEqual(frame.commitWords, { committed: 'committed', uncommitted: 'uncommitted', index: 'commitIndex' });
  assert.equal(new Set(frame.nodes.map(({ epoch }) => epochClass(epoch))).size, 9);
  assert.equal(epochClass(frame.nodes[0].epoch), 'epoch-1');
});
