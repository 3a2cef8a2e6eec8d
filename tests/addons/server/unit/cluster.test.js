// From the reports of a real cluster to its scenes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextScene } from '../../../../www/addons/server/cluster-scenes.js';
import { CausalOrder } from '../../../../www/addons/server/causal-order.js';
import { animate } from '../../../../www/views/stage/animation.js';

const MARKS = { leader: 'crown', follower: 'plain', candidate: 'seeking', 'pre-candidate': 'seeking' };
const SHAPES = { ask: 'triangle', yes: 'triangle', ping: 'dot', entry: 'square', pass: 'tag', snapshot: 'block' };
const PUT = { type: 'put', key: 'x', value: '7' };
const IDS = ['n1', 'n2', 'n3'];

function view(role, term, last = 1, committed = last, { members = IDS, snapshot } = {}) {
  const epoch = { number: term, text: `${term}` };
  const slots = [
    {
      index: last,
      epoch,
      kind: 'command',
      text: 'put x 7',
      content: PUT,
      digest: last > 1 ? `${term}` : '',
      committed: committed === last,
    },
  ];
  return {
    ...{ role, mark: MARKS[role], epoch, slots, first_slot: 1, last_slot: last, committed, store: null, tally: null },
    ...{ quorums: [members], learners: [], peers: [{}], facts: [{ name: 'members', value: members.join(' ') }] },
    snapshot: snapshot ? { slot: snapshot, epoch } : null,
  };
}

/** Three nodes that n1 leads. Each step of a poll is `[node, milliseconds, view, received, ...sent]`. */
function watch(skews = {}) {
  const order = new CausalOrder();
  const views = { n1: view('leader', 1), n2: view('follower', 1), n3: view('follower', 1) };
  const states = {};
  const message = (id) => {
    const [, to, kind] = /->(\w+)#([a-z]+)/.exec(id);
    const label = kind === 'pass' ? { label: 'put x 7', content: PUT } : { label: '', content: null };
    return { id, to, shape: SHAPES[kind], reply: kind === 'yes', ...label, epoch: null };
  };
  const poll = (steps = [], { gaps = false } = {}) => {
    const timeOf = (id, millis) => 1e9 + 1000 * (order.polls * 150 + millis + (skews[id] ?? 0));
    const reportOf = (id) => {
      if (states[id]) return { id, address: '', state: states[id], detail: 'the secret is wrong' };
      const own = steps.filter(([node]) => node === id);
      const recorded = own.map(([, millis, node = null, received = null, ...sent]) => {
        views[id] = node ?? views[id];
        return { time: timeOf(id, millis), node, received, sent: sent.map(message) };
      });
      const detail = { time: timeOf(id, 149), pid: 1, node: views[id], steps: recorded, has_gaps: gaps };
      return { id, address: '', state: 'up', detail };
    };
    order.add(Object.keys(views).map(reportOf));
  };
  /** All scenes up to the first without news. */
  const scenes = () => {
    for (let i = 0; i < 2; i++) poll();
    const found = [nextScene(order)];
    while (!found.at(-1).isSample) found.push(nextScene(order));
    return found;
  };
  poll();
  return { views, states, poll, scenes };
}

const flightsOf = ({ frames }) =>
  animate(frames, { showsAll: true }).flights.map(
    ({ message: { from, to, kind }, isLost, isInFlightAtEnd }) =>
      `${kind} ${from} ${to}${isLost ? ' lost' : isInFlightAtEnd ? ' waits' : ''}`,
  );

const ELECTION = [
  ['n2', 10, view('pre-candidate', 1), null, 'n2->n1#ask1', 'n2->n3#ask1'],
  ['n3', 11, null, 'n2->n3#ask1', 'n3->n2#yes1'],
  ['n2', 12, view('candidate', 2), 'n3->n2#yes1'],
  ['n2', 13, null, null, 'n2->n1#ask2', 'n2->n3#ask2'],
  ['n3', 14, view('follower', 2), 'n2->n3#ask2', 'n3->n2#yes2'],
  ['n2', 15, view('leader', 2), 'n3->n2#yes2'],
];

test('an election is told in the same way whatever the clocks say, and no message to a dead node is lost or arrives', () => {
  for (const skews of [{}, { n3: -60_000 }, { n3: 60_000 }]) {
    const { states, poll, scenes } = watch(skews);
    states.n1 = 'down';
    poll(ELECTION);
    const took = 'Slowed replay: the election really took 5.0 ms.';
    assert.deepEqual(
      scenes().map((scene) => [scene.sentence, scene.note, ...flightsOf(scene)]),
      [
        ['The leader n1 is not running.', 'Slowed replay.'],
        ['Pre-vote: n2 asks who would elect it in term 2.', took, 'ask n2 n1 waits', 'ask n2 n3', 'yes n3 n2 waits'],
        ['n2 starts term 2 and asks for votes.', took, 'yes n3 n2', 'ask n2 n1 waits', 'ask n2 n3', 'yes n3 n2 waits'],
        ['n2 wins the election and leads term 2.', took, 'yes n3 n2'],
        ['n2 leads term 2 and sends heartbeats.', ''],
      ],
    );
  }
});

test('a receipt waits for a sending in the next report, and not for one that was never recorded', () => {
  const { poll, scenes } = watch();
  poll([
    ['n2', 140, null, 'n1->n2#ping1', 'n2->n1#yes1'],
    ['n3', 140, view('follower', 7), 'n1->n3#ping0'],
  ]);
  poll([
    ['n1', 0, null, null, 'n1->n2#ping1', 'n1->n3#ping1'],
    ['n1', 1, null, 'n2->n1#yes1'],
  ]);
  const [scene] = scenes();
  assert.deepEqual(flightsOf(scene), ['ping n1 n2', 'ping n1 n3 waits', 'yes n2 n1']);
  assert.equal(scene.frames.at(-1).nodes[2].epoch.number, 7);
});

const IDLE = 'n1 leads term 1 and sends heartbeats.';
const writes = (first, count) =>
  Array.from({ length: count }, (_, i) => ['n1', i, view('leader', 1, first + i, first + i)]);
/** What happens, and its sentences. */
const CASES = [
  [
    ({ poll }) =>
      poll([
        ['n2', 0, null, null, 'n2->n1#pass'],
        ['n1', 1, view('leader', 1, 2, 1), 'n2->n1#pass'],
        ['n1', 4, view('leader', 1, 2)],
      ]),
    ['n2 passes x=7 on to n1.', 'The leader n1 appends entry 2 (x=7).', 'With a majority, n1 commits entry 2 (x=7).'],
  ],
  [({ states }) => (states.n2 = 'silent'), ['n2 does not answer.']],
  [({ states }) => (states.n2 = 'refused'), ...Array(2).fill('n2 cannot be watched: the secret is wrong.')],
  [
    ({ states, poll }) => ((states.n2 = 'down'), poll(), delete states.n2),
    ['n2 is not running.', 'n2 answers again, as follower in term 1.'],
  ],
  [({ views }) => (views.n4 = view('follower', 0)), ['n4 answers for the first time.']],
  [
    ({ views }) => (views.n1 = view('leader', 1, 2, 1, { members: ['n1', 'n2'] })),
    ['The leader n1 proposes members n1 n2.'],
  ],
  [({ views }) => (views.n3 = view('follower', 1, 1, 1, { snapshot: 1 })), ['n3 now has a snapshot up to entry 1.']],
  [
    ({ poll }) =>
      poll([
        ['n1', 0, null, null, 'n1->n3#snapshot'],
        ['n3', 1, view('follower', 1, 1, 1, { snapshot: 1 }), 'n1->n3#snapshot'],
      ]),
    ['n3 installs a snapshot up to entry 1.'],
  ],
  [
    ({ states, poll }) => {
      states.n1 = states.n3 = 'down';
      for (let i = 0; i < 20; i++) poll([ELECTION[0]]);
    },
    ['The leader n1 is not running.', 'n3 is not running.', 'Pre-vote: n2 asks who would elect it in term 2.'],
    'No leader in sight. Voters that answer: 1 of 3; it takes 2.',
  ],
  ...[
    [view('follower', 1), 'n1 hears from no majority, and stops leading.', '3 of 3'],
    [view('follower', 2), 'n1 is now in term 2, and stops leading.', '3 of 3'],
    [view('follower', 1, 1, 1, { members: ['n2', 'n3'] }), 'n1 no longer votes, and stops leading.', '2 of 2'],
  ].map(([n1, news, voters]) => [
    ({ views }) => (views.n1 = n1),
    news,
    `No leader in sight. Voters that answer: ${voters}; it takes 2.`,
  ]),
  [({ views }) => (views.n1 = view('leader', 1, 5)), 'With a majority, n1 commits up to entry 5 (x=7).'],
  [
    ({ poll }) => poll([1, 2].map((term) => ['n2', term, view('follower', term, 2, 1)])),
    'n2 replaces its uncommitted entry 2 with the leader’s.',
  ],
  [({ poll }) => poll(writes(2, 100)), [], 'The leader n1 commits 100 entries in 450 ms.'],
  [({ poll }) => poll(writes(3e6, 2), { gaps: true }), [], 'The leader n1 commits 3,000,000 entries in 450 ms.'],
];

test('each kind of news has its sentence, and many writes have one', () => {
  for (const [happen, news, end = IDLE] of CASES) {
    const cluster = watch();
    happen(cluster);
    const sentences = cluster.scenes().map(({ sentence }) => sentence);
    assert.deepEqual(sentences, [news, end].flat());
  }
});

test('an entry stays committed when its node restarts', () => {
  const { views, states, poll, scenes } = watch();
  states.n2 = 'down';
  poll();
  states.n2 = undefined;
  views.n2 = view('follower', 1, 1, 0);
  const { sentence, frames } = scenes()[1];
  assert.equal(sentence, 'n2 is back with its log, but forgot its commit index.');
  assert.equal(frames.at(-1).nodes[1].entries[0].isCommitted, true);
});

test('a committed entry is marked on a node that has yet to learn of the commit, and its rival is not', () => {
  const { views, scenes } = watch();
  Object.assign(views, { n1: view('leader', 2, 2), n2: view('follower', 2, 2, 1), n3: view('follower', 1, 2, 1) });
  const { nodes } = scenes().at(-1).frames.at(-1);
  assert.deepEqual(
    nodes.map(({ entries }) => entries[0].isCommitted),
    [true, true, false],
  );
});

test('a page that is far behind skips ahead, and says so', () => {
  const { poll, scenes } = watch();
  for (let term = 2; term < 50; term++) poll([['n2', 0, view('candidate', term)]]);
  const found = scenes();
  assert.deepEqual([found.length, found[0].note], [5, 'Skipped ahead. Slowed replay.']);
  assert.equal(found[3].sentence, 'n2 starts term 49 and asks for votes.');
});

test('a frame claims no more than the reports', () => {
  const { views, states, scenes } = watch();
  Object.assign(states, { n2: 'silent', n3: 'down' });
  const last = () => scenes().at(-1).frames.at(-1);
  const { nodes, timers, clients, cuts } = last();
  assert.deepEqual([timers, clients, cuts], [{}, [], []]);
  assert.deepEqual(
    nodes.map(({ role, isPaused, isDeposed }) => [role, isPaused || isDeposed]),
    ['leader', 'does not answer', 'not running'].map((role) => [role, false]),
  );
  views.n1 = view('leader', 1, 2, 2, { members: ['n1', 'n2'] });
  assert.deepEqual(
    last().nodes.map(({ id }) => id),
    ['n1', 'n2'],
    'a removed node that has ended goes',
  );
});
