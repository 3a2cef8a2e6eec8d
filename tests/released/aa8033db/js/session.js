// A program for the `session` of this release. It gets that of a new cluster with the default settings.

import assert from 'node:assert/strict';

const SCENARIO = `format = 7
num_nodes = 3
script = "at 0ms"

[given]
n1.log = "1 3"
n2.log = "1"
n3.log = "1"
`;

export default async function (session) {
  // The entry of term 3 shows that a majority has reached this term.
  assert.equal(await session.open(SCENARIO), undefined);
  assert.deepEqual(
    session.view.nodes.map(({ node }) => node.epoch.text),
    ['3', '3', '3'],
  );

  // The view shows the leader's progress while it repairs the other logs.
  assert.equal(session.apply('timeout n1'), undefined);
  for (let events = 0; events < 20 && session.view.repairs.length === 0; events += 1) await session.travel('event');
  assert.equal(session.view.repairs[0].leader, 'n1');
  session.close();
}
