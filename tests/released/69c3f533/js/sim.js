// A program for `raft-playground/sim` of this release. It gets the module.

import assert from 'node:assert/strict';

export default async function ({ createCluster }) {
  const cluster = await createCluster({ num_nodes: 5 });
  cluster.apply('timeout n1');
  cluster.tick(1e6);
  for (const step of ['partition n1 n2 | n3 n4 n5', 'put c1 a 1 to n1']) cluster.apply(step);
  cluster.tick(2e6);

  // "Why?" explains a slow response.
  const kinds = cluster.why('client c1').claims.map(({ kind }) => kind);
  assert.ok(kinds.includes('answered-late') && kinds.includes('mechanism'), String(kinds));
  assert.ok(kinds.includes('cause-undone') || kinds.includes('cause-replayed'), String(kinds));
  cluster.free();
}
