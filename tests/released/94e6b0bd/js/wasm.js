// A program for the wasm packages of this release. It gets all three, already initialized.

import assert from 'node:assert/strict';

export default function ({ raft, fast }) {
  for (const { Playground, read_request: readRequest } of [raft, fast]) {
    // Valid input that looks like a typing mistake gets a warning.
    const run = new Playground({ num_nodes: 3 });
    assert.equal(typeof run.step_warning('delete n1--n2'), 'string');
    assert.equal(run.step_warning('cut n1--n2'), undefined);
    assert.equal(typeof readRequest('delete n1--n2').warning, 'string');
    assert.equal(readRequest('x=1').warning, undefined);

    // A client is disconnected once all its links lose every message.
    for (const node of ['n1', 'n2', 'n3']) {
      assert.deepEqual(run.view().disconnected_clients, []);
      run.apply(`loss c1--${node} 100%`);
    }
    assert.deepEqual(run.view().disconnected_clients, ['c1']);
  }
}
