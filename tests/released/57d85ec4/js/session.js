// A program for the `session` of this release. It gets that of a new cluster with the default settings.

import assert from 'node:assert/strict';

export default async function (session) {
  assert.equal(await session.start({ protocol: 'raft', seed: '7', num_nodes: 3, overwrite: true }), undefined);
  let changes = 0;
  const unsubscribe = session.subscribe(() => (changes += 1));
  await session.seekTime(1e6);
  unsubscribe();
  assert.ok(changes > 0 && session.events.some(({ kind }) => kind === 'elected'));
  assert.deepEqual(session.gaps(), []);
  assert.equal(session.refusalOf(session.apply('crash n9')).kind, 'unknown-node');
  assert.deepEqual([session.apply('crash n1'), session.view.nodes[0].up], [undefined, false]);
  assert.deepEqual([session.undo(), session.view.nodes[0].up], [undefined, true]);
  assert.deepEqual([session.redo(), session.view.nodes[0].up], [undefined, false]);

  const { hash } = session.view;
  assert.deepEqual([await session.open(session.script()), session.view.hash], [undefined, hash]);
  session.close();
}
