// What a frame takes from the data that Rust attaches to a view.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lacksMajority } from '../core/model/selectors.js';
import { frameOf } from '../views/stage/frame.js';
import { openText } from './packages.js';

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
