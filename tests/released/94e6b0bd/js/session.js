// A program for the `session` of this release. It gets that of a new cluster with the default settings.

import assert from 'node:assert/strict';

export default async function (session) {
  assert.equal(await session.start({ protocol: 'raft', seed: '7', num_nodes: 3 }), undefined);
  assert.equal(await session.seekTime(1e6), undefined);
  const { steps } = session.view;
  for (const node of ['n1', 'n2', 'n3']) assert.equal(session.apply(`loss c1--${node} 100%`), undefined);
  assert.deepEqual(session.view.disconnected_clients, ['c1']);

  // Unlike the Undo button, `undo` takes back only the last of these steps.
  assert.equal(session.undo(), undefined);
  assert.equal(session.view.steps, steps + 2);
  session.close();
}
