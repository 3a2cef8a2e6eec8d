// A program for the `session` of this release. It gets that of a new cluster with the default settings.

import assert from 'node:assert/strict';

export default async function (session) {
  let changes = 0;
  session.subscribe(() => (changes += 1));
  const { runs } = session;
  assert.equal(await session.start({ protocol: 'raft', seed: '7', num_nodes: 3 }), undefined);
  assert.deepEqual([session.runs, session.words.epoch, session.cards[0].here], [runs + 1, 'term', true]);
  assert.deepEqual([session.complaint, session.broken, changes], [undefined, undefined, 1]);
  assert.deepEqual([session.back(), session.earlier(), session.step(), session.view.steps], [false, false, true, 1]);
  assert.equal(session.message(session.view.messages[0].id).kind, 'RequestVote');
  assert.equal(session.stepToStory(200), true);

  // Longer than a frame of the page.
  session.reach(300e6);
  assert.equal(session.view.now, 300e6);
  assert.equal(session.seek(0), undefined);
  assert.equal(session.later(), true);
  assert.ok(session.lines.some(({ weight }) => weight === 'turn'));
  assert.equal(session.lines, session.lines);
  assert.equal(session.lines.at(-1).number, session.view.told);
  assert.equal(session.stepToStory(0), false);
  assert.match(session.seek(1e9), /has not happened yet/);

  const { jumps } = session;
  assert.deepEqual([await session.seekTime(1e6), session.jumps], [undefined, jumps + 1]);
  assert.equal(session.submit({ client: 'c1', op: 'put', key: 'a', value: '1' }), undefined);
  assert.match(session.apply('crash n9'), /n9/);
  session.reach(2e6);
  assert.equal(session.view.clients[0].last.answer, 'OK');
  const { steps } = session.view;
  assert.deepEqual([session.back(), session.view.steps, session.view.past.live], [true, steps - 1, false]);
  assert.deepEqual([session.earlier(), session.view.steps], [true, session.strip(1000).marks.at(-1).steps]);
  session.showFrom(2);
  assert.equal(session.view.nodes.find(({ node }) => node.mark === 'crown').node.slots[0].index, 2);
  assert.equal(session.checks()[0].property, 'election-safety');
  assert.equal(session.choices().find(({ name }) => name === 'pre_vote').usual, 'false');
  assert.equal(session.metrics().reigns.length, 1);

  assert.equal(session.compare(1, 2).right.by_hand, true);
  assert.deepEqual([session.undo(), session.redo(), session.rename(2, 'mine')], [undefined, undefined, undefined]);
  const { saved, current } = session.saved();
  assert.deepEqual([saved[current].name, saved[current].text], ['mine', session.script()]);
  assert.deepEqual([session.switchTo(1), session.deleteBranch(2)], [undefined, undefined]);
  assert.equal(await session.adopt([saved[current]]), undefined);
  assert.equal(session.branches().at(-1).name, 'mine');

  assert.ok((await session.bugs()).some(({ name }) => name === 'half_quorum'));
  assert.equal(typeof (await session.whole()).judge, 'function');
  const text = `title = "Two leaders"\nbug = "half_quorum"\nscript = '''\ntimeout n1\ntimeout n2\n'''`;
  assert.equal(await session.open(text), undefined);
  assert.deepEqual([session.story.title, session.place.by_hand, session.broken], ['Two leaders', true, ['half_quorum']]);
  const starting = session.start({ protocol: 'multi_paxos' });
  session.stay();
  assert.deepEqual([await starting, session.words.protocol], ['', 'raft']);
  session.close();
  assert.equal(session.script(), '');
}
