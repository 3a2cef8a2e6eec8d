// A program for the wasm packages of this release. It gets both, already initialized.

import assert from 'node:assert/strict';

const leaderOf = (view) => view.nodes.find(({ node }) => node.mark === 'crown');

export default function ({ raft, all_protocols: all }) {
  for (const { Playground, protocols } of [raft, all]) {
    const [card] = protocols();
    assert.deepEqual([card.protocol, card.here, card.bids, card.grows], ['raft', true, 'elections', true]);
    assert.equal(card.standings.length, 3);
    const order = (verb) => card.orders.find((each) => each.verb === verb);
    assert.deepEqual([order('compact').names, order('compact').led, order('add').names], ['nobody', false, 'other']);
    drive(new Playground({ seed: 7, num_nodes: 3 }));
    playScript(Playground);
  }
  search(all);
}

function drive(run) {
  assert.equal(run.view().nodes[0].timers[0].armed, 0);
  assert.deepEqual([run.back(), run.earlier(), run.step(), run.view().steps], [false, false, true, 1]);
  const start = run.view().now;
  assert.equal(run.tick(1e6), run.view().steps - 1);
  assert.equal(run.view().now, start + 1e6);
  assert.throws(() => run.tick(-1), { message: '`-1` is not a length of time: expected microseconds, 0 or more' });
  assert.throws(() => run.tick(4e9), { message: '4000s at once would freeze the page: expected at most 3600s' });
  assert.throws(() => run.submit('c9', 'put', 'a', '1'), /c9/);
  run.submit('c1', 'put', 'a', '1', leaderOf(run.view()).id);
  run.tick(500e3);
  const { clients, told, past, nodes, steps, hash, now } = run.view();
  assert.deepEqual([clients[0].last.answer, past.live, nodes[0].door], ['OK', true, true]);
  assert.equal(run.events(0).at(-1).number, told);
  assert.ok(run.checks().some(({ property }) => property === 'election-safety'));
  const { began, usual } = run.choices().find(({ name }) => name === 'pre_vote');
  assert.deepEqual([began, usual], ['false', 'false']);

  const metrics = run.metrics();
  const leader = metrics.nodes.find(({ leads }) => leads);
  assert.deepEqual([metrics.every, metrics.reigns[0].node], [250e3, leader.id]);
  assert.deepEqual([leader.totals.tried, leader.totals.won, leader.past.tried.at(-1), leader.past.won.at(-1)], [1, 1, 1, 1]);
  for (const { most } of [metrics.commit, metrics.answer, leader.commit, leader.answer]) assert.ok(most > 0);

  const { marks, stretches } = run.strip(1000);
  assert.equal(stretches[0].epoch.number, 1);
  assert.deepEqual([run.back(), run.view().steps], [true, steps - 1]);
  assert.deepEqual([run.earlier(), run.view().steps], [true, marks.at(-1).steps]);
  run.seek(0);
  assert.deepEqual([run.later(), run.view().steps], [true, marks[0].steps]);
  assert.throws(() => run.seek(steps + 1), /has not happened yet/);
  run.seek_time(now);
  assert.equal(run.view().hash, hash);

  run.seek_time(800e3);
  run.apply('crash n1');
  assert.deepEqual(run.branches().map(({ acts }) => acts), [1, 1]);
  assert.equal(run.compare(1, 2).contrasts[0].node, 'n1');
  assert.match(run.saved()[1][1], /at 800ms crash n1/);
  run.free();
}

function playScript(Playground) {
  const entries = (script) => [['num_nodes', '3', false], ['opens_at', '1s', true], ['script', script, true]];
  const run = Playground.open(entries('at 900ms crash n1\nat 1100ms restart n1\ncrash n2'));
  assert.deepEqual([run.place().next, run.place().due, run.view().now], [1, 1100e3, 1e6]);
  run.tick(1e6);
  assert.deepEqual([run.place().by_hand, run.view().now], [true, 1100e3]);
  run.step();
  assert.deepEqual(run.view().nodes.map(({ up }) => up), [true, false, true]);
  run.adopt(entries('at 500ms crash n3'), 'other');
  assert.equal(run.saved()[1][0], 'other');
  assert.throws(() => run.adopt(entries('\nat 1s crush n1'), ''), { entry: 2, line: 1 });
}

function search({ Playground, Explorer, Hunt, bugs, explorable, judge }) {
  const run = new Playground({ num_nodes: 3, bug: 'half_quorum' });
  run.apply('timeout n1');
  run.apply('timeout n2');
  run.tick(1e6);
  assert.deepEqual([run.bug(), run.view().violation.property], ['half_quorum', 'committed-on-quorum']);
  assert.ok(run.checks().some(({ violation }) => violation?.property === 'election-safety'));
  assert.equal(run.why('violation').chain.at(-1).told.length, 2);
  assert.ok(bugs('raft').some(({ name }) => name === 'half_quorum'));

  const hunt = new Hunt({ protocol: 'raft', bug: 'half_quorum' }, 1);
  while (hunt.advance(50_000));
  assert.equal(hunt.standing().found.property, 'election-safety');
  hunt.pass();
  assert.equal(hunt.standing().found, undefined);

  const { limits, properties, suited } = explorable('raft');
  assert.ok(limits[0].most > 0 && properties.length > 0 && suited[0].reach.length > 0);
  const entries = [['num_nodes', '3', false], ['bug', 'skip_up_to_date', true], ['opens_at', '100ms', true]];
  const explorer = new Explorer(entries, { epochs: 2, slots: 1, requests: 0, property: 'leader-completeness', states: 500 });
  while (explorer.advance(50_000));
  assert.deepEqual([explorer.standing().status, explorer.standing().most], ['full', 500]);
  assert.ok(explorer.standing().namings >= 1);
  while (explorer.standing().status === 'full') for (explorer.pass(); explorer.advance(50_000); );
  assert.equal(explorer.standing().found.property, 'leader-completeness');

  const script = 'timeout n1\nsettle\nisolate n3\nput c1 a x to n1\nsettle\nget c2 a to n3 by local\nsettle';
  const report = judge([['num_nodes', '3', false], ['opens_at', '5s', true], ['script', script, true]]);
  assert.deepEqual([report.keys[0].verdict, report.keys[0].stretch, 'forgone' in report], ['refused', [0, 1], true]);
}
