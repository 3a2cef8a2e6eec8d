// A program for the `session` of this release, as the types of the npm package declare it. It gets that of a new cluster
// with the default settings.

import assert from 'node:assert/strict';

export default async function (session) {
  assert.equal(await session.start({ protocol: 'raft', seed: '7', num_nodes: 3 }), undefined);
  assert.equal(await session.seekTime(1e6), undefined);
  assert.equal(session.submit({ client: 'c1', operation: 'put', key: 'a', value: '1' }), undefined);
  await session.seekTime(2e6);

  // The view has the content of its labels as data, and the quorum that each node needs.
  const put = { type: 'put', key: 'a', value: '1' };
  assert.deepEqual(session.view.clients[0].last.content, put);
  const leader = session.view.nodes.find(({ node }) => node.role === 'leader');
  assert.deepEqual(leader.node.slots.at(-1).content, put);
  assert.deepEqual([leader.quorums[0].needed, leader.reaches_quorum], [2, true]);

  assert.equal(session.apply('set patient_probes false'), undefined);
  assert.match(session.script(), /set patient_probes false/);
  session.close();
}
