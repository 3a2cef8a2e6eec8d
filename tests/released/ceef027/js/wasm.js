// A program for the wasm packages of this release. It gets both, already initialized.

import assert from 'node:assert/strict';

function finish(run) {
  for (;;) {
    const hasArrived = run.continue_seek(100);
    if (hasArrived !== undefined) return hasArrived;
  }
}

function seek(run, target, value = 0) {
  run.start_seek(target, value);
  return finish(run);
}

export default function ({ raft, all_protocols: all }) {
  for (const { Playground, protocols } of [raft, all]) {
    const [card] = protocols();
    assert.equal(card.admin_commands.find(({ verb }) => verb === 'add').names, 'non_voter');
    const run = new Playground({ seed: 7, num_nodes: 3 });
    assert.deepEqual([seek(run, 'event'), run.view().steps], [true, 1]);
    seek(run, 'until', 1e6);
    run.submit('c1', 'put', 'a', '1');
    seek(run, 'until', 2e6);
    const view = run.view();
    assert.deepEqual([view.clients[0].last.answer, view.timeline.live], ['OK', true]);
    assert.ok(run.events(0).some(({ weight }) => weight === 'key'));
    assert.equal(run.metrics().leader_periods.length, 1);
    assert.equal(run.options().find(({ name }) => name === 'pre_vote').default, 'false');
    run.start_seek('time', 60e6);
    while (run.view().now <= view.now) assert.equal(run.continue_seek(10), undefined);
    assert.ok(run.seek_progress() < 1000);
    run.cancel_seek();
    assert.deepEqual(run.view(), view);

    const entries = [['seed', '7', false], ['num_nodes', '3', false], ['opens_at', '1s', true], ['script', 'at 500ms crash n1', true]];
    const other = Playground.open(entries);
    assert.deepEqual([other.view().now, other.script_position().next], [0, 0]);
    assert.deepEqual([finish(other), other.view().now, other.replay_check()], [true, 1e6, 0]);
    run.import_branch(other, 'other');
    assert.equal(run.saved_branches()[1][0], 'other');
    assert.equal(run.compare(1, 2).differences[0].node, 'n1');
  }
  search(all);
}

function search({ Playground, Explorer, Fuzzer, check_linearizability, exercise, explore_options }) {
  const run = new Playground({ num_nodes: 3 });
  assert.deepEqual(run.candidacies().map(({ wins }) => wins), [true, true, true]);
  assert.equal(run.grade('ask "Who can win?" now electable ?').choices.length, 3);
  assert.equal(run.goal(), undefined);
  assert.equal(run.why('leader').question, 'leader');
  assert.equal(exercise('who-can-win', 1, 2).kind, 'who-can-win');

  const fuzzer = new Fuzzer({ protocol: 'raft', bug: 'half_quorum' }, 1);
  while (fuzzer.advance(50_000));
  assert.equal(fuzzer.status().found.invariant, 'election-safety');
  fuzzer.skip_failure();
  assert.equal(fuzzer.status().found, undefined);

  assert.ok(explore_options('raft').suggested_bounds[0].bounds.length > 0);
  const explorer = new Explorer([['num_nodes', '3', false]], { invariant: 'election-safety', states: 100 });
  while (explorer.advance(50_000));
  explorer.double_max_states();
  assert.equal(explorer.status().max_states, 200);

  const script = 'timeout n1\nsettle\nisolate n3\nput c1 a x to n1\nsettle\nget c2 a to n3 by local\nsettle';
  const [key] = check_linearizability([['num_nodes', '3', false], ['opens_at', '5s', true], ['script', script, true]]).keys;
  assert.deepEqual([key.verdict, key.conflict], ['not_linearizable', [0, 1]]);
}
