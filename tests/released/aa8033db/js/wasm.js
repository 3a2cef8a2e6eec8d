// A program for the wasm packages of this release. It gets all three, already initialized.

import assert from 'node:assert/strict';

export default function ({ raft, fast }) {
  for (const { Playground, read_logs: readLogs } of [raft, fast]) {
    // Typed logs become a scenario, unless a line has an error.
    assert.match(readLogs('n1: 1 3\nn2: 1\nn3: 1').scenario, /^log = "1 3"$/m);
    assert.equal(readLogs('n1: 1 x').scenario, undefined);

    const run = new Playground({ num_nodes: 3 });
    run.apply('timeout n1');
    assert.equal(run.working_leader(), undefined);
    const deadline = run.time_after(100_000);
    while (run.step_until(deadline));
    assert.deepEqual([run.working_leader(), run.has_violation()], ['n1', false]);
    assert.ok(run.unread_events().some(({ kind }) => kind === 'elected'));
  }
}
