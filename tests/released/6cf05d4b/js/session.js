// A program for the `session` of this release, as the types of the npm package declare it. It gets that of a new cluster with
// the default settings.

import assert from 'node:assert/strict';

export default async function (session) {
  assert.equal(await session.start({ protocol: 'raft', seed: '7', num_nodes: 3 }), undefined);
  assert.equal(await session.travel('next_key_event'), undefined);
  assert.equal(await session.seekTime(1e6), undefined);
  const { steps } = session.view;
  assert.equal(session.submit({ client: 'c1', operation: 'put', key: 'a', value: '1' }), undefined);
  await session.seekTime(2e6);
  assert.equal(session.view.clients[0].last.answer, 'OK');
  assert.ok(session.invariants().length > 0 && session.metrics() !== undefined);

  const [first] = session.branches();
  assert.equal(await session.seekStep(steps - 1), undefined);
  assert.equal(session.apply('set seed 8'), undefined);
  assert.equal(session.branches().length, 2);
  assert.match(session.script(), /set seed 8/);
  assert.equal(session.switchBranch(first.id), undefined);
  assert.doesNotMatch(session.script(), /set seed 8/);
  session.close();
}
