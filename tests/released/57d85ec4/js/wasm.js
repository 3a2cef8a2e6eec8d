// A program for the wasm packages of this release. It gets all three, already initialized.

import assert from 'node:assert/strict';

export default function ({ raft, fast, all_protocols: all }) {
  const hashes = [raft, fast, all].map(({ Playground }) => {
    const run = new Playground({ seed: 7, num_nodes: 3, overwrite: true });
    run.tick(1e6);
    assert.equal(run.events(0).find(({ kind }) => kind === 'elected').values.term, 1);
    assert.throws(() => run.apply('crash n9'), { kind: 'unknown-node' });
    for (const value of ['1', '2']) {
      run.submit('c1', 'put', 'a', value);
      run.tick(1e6);
    }
    assert.deepEqual([run.view().nodes[0].node.store, run.gaps()], [[['a', '2']], []]);
    return run.view().hash;
  });
  assert.equal(new Set(hashes).size, 1);

  const fuzzer = new fast.Fuzzer({ bug: 'half_quorum' }, 0);
  fuzzer.run_only(1, 2);
  while (fuzzer.advance(50_000));
  assert.equal(fuzzer.status().found.seed % 2, 1);
}
