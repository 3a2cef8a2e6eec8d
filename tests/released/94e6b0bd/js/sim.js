// A program for `raft-playground/sim` of this release. It gets the module.

import assert from 'node:assert/strict';

export default async function ({ createCluster }) {
  const cluster = await createCluster({ num_nodes: 3 });
  for (const step of ['timeout n1', 'crash n2', 'crash n1']) {
    cluster.apply(step);
    cluster.tick(1e6);
  }

  // An answer of "Why?" has a subject, and its first cause names all faults.
  const { subject, claims } = cluster.why('leader');
  assert.deepEqual([subject.kind, subject.since], ['no-leader', 2e6]);
  const { experiment } = claims.find(({ kind }) => ['cause-undone', 'cause-replayed'].includes(kind));
  const steps = [...experiment.faults, ...experiment.other_faults].map(({ values }) => values.step);
  assert.deepEqual(steps.sort(), ['crash n1', 'crash n2']);
  cluster.free();
}
