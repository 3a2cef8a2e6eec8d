// A program for `raft-playground/sim` of this release. It gets the module.

import assert from 'node:assert/strict';

export default async function ({ createCluster }) {
  const cluster = await createCluster({ num_nodes: 3, seed: 7, overwrite: true, 'network.loss': '0%' });
  const leader = () => cluster.view().nodes.find(({ up, node }) => up && node.role === 'leader');
  while (!leader()) assert.equal(cluster.step(), true);
  for (const value of ['1', '2']) {
    cluster.submit('c1', 'put', 'a', value, leader().id);
    assert.ok(cluster.tick(500_000) > 0);
  }
  assert.deepEqual([leader().node.store, cluster.view().clients[0].last.answer], [[['a', '2']], 'OK']);
  assert.equal(cluster.view(2).nodes[0].node.slots.length, 2);

  const { id } = leader();
  cluster.apply(`crash ${id}`);
  assert.throws(() => cluster.apply(`crash ${id}`), { kind: 'already-down', values: { node: id } });
  const { reasons, claims } = cluster.why('leader');
  assert.ok(reasons[0].text.length > 0 && claims[0].kind.length > 0);
  assert.equal(cluster.view().violation, undefined);
  cluster.free();
  await assert.rejects(createCluster({ num_nodes: 99 }));
}
