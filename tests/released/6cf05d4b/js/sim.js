// A program for `raft-playground/sim` of this release. It gets the module.

import assert from 'node:assert/strict';

export default async function ({ createCluster }) {
  const cluster = await createCluster({ num_nodes: 3, seed: 7 });
  for (const step of ['set seed 8', 'crash n1', 'crash n2']) cluster.apply(step);
  cluster.tick(1e6);
  const { values, experiment } = cluster.why('leader').claims.find(({ kind }) => kind === 'cause-undone');
  assert.deepEqual([experiment.faults[0].kind, values.agreed], ['down', values.schedules]);

  // The advice works.
  cluster.apply(values.steps);
  cluster.tick(2e6);
  assert.ok(cluster.view().nodes.some(({ up, node }) => up && node.role === 'leader'));
  cluster.free();
}
