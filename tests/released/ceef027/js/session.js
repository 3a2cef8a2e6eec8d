// A program for the `session` of this release. It gets that of a new cluster with the default settings.

import assert from 'node:assert/strict';

export default async function (session) {
  assert.equal(await session.start({ protocol: 'raft', seed: '7', num_nodes: 3 }), undefined);
  assert.equal(await session.travel('next_key_event'), undefined);
  assert.ok(session.events.some(({ weight }) => weight === 'key'));
  await session.seekTime(1e6);
  assert.equal(session.submit({ client: 'c1', operation: 'put', key: 'a', value: '1' }), undefined);
  while (session.view.now < 2e6) session.runUntil(2e6);
  assert.equal(session.view.clients[0].last.answer, 'OK');
  assert.equal(session.timeline(100).key_events[0].kind, 'leader');
  assert.equal(session.invariants()[0].invariant, 'election-safety');

  await session.seekStep(1);
  assert.equal(session.messageDetails(session.view.messages[0].id).kind, 'RequestVote');
  assert.deepEqual([session.apply('crash n1'), session.renameBranch(2, 'mine')], [undefined, undefined]);
  assert.equal(session.compareBranches(1, 2).right.step, 'crash n1');
  const { branches, current } = session.exportBranches();
  assert.deepEqual([session.switchBranch(1), session.deleteBranch(2)], [undefined, undefined]);
  assert.equal(await session.importBranches([branches[current]]), undefined);
  assert.equal(session.branches().at(-1).name, 'mine');

  assert.equal(await session.open(`title = "Two leaders"\nbug = "half_quorum"\nscript = 'timeout n1'`), undefined);
  assert.deepEqual([session.scenario.title, session.scriptPosition.by_hand], ['Two leaders', true]);
  assert.deepEqual(session.activeBugs, ['half_quorum']);
  session.close();
}
