// The rules that the core reports in runs with random faults: their values are those of the cluster before and after
// the step, and Figure 2 demands what the node has done.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SECTIONS, light } from '../views/why/figure-2.js';
import { BEYOND, nodesOf, readReport } from '../views/why/report.js';
import { rulesTexts } from '../views/why/texts.js';
import { Playground } from './packages.js';

const texts = rulesTexts('en');

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

function seek(core, target, value) {
  core.start_seek(target, value);
  while (core.continue_seek(1000) === undefined);
}

/** Each step of a run, with the views around it and the fields of the message that has arrived. */
function* faultRun(settings, count, more = []) {
  const core = new Playground({ num_nodes: 5, traffic: true, ...settings });
  let state = settings.seed;
  const pick = (list) => list[((state = (state * 48271) % 2147483647) >> 4) % list.length];
  const faults = [
    'crash A',
    'resume',
    'resume',
    'isolate A',
    'isolate L',
    'heal',
    'heal',
    'timeout A',
    'align',
    ...more,
  ];
  for (const step of ['latency all 5ms..60ms', 'loss all 8%', 'duplication all 5%', 'reordering all 30%'])
    core.apply(step);
  let before = core.view();
  for (let i = 1; i <= count; i += 1) {
    const { id } = before.messages.find(({ lost }) => lost === undefined) ?? {};
    const fields = id && Object.fromEntries(core.message(id).facts.map(({ name, value }) => [name, value]));
    const leader = before.nodes.find(({ up, node }) => up && node.role === 'leader')?.id ?? 'n1';
    const fault =
      i % 40 === 0 &&
      pick(faults)
        .replace(/A/g, () => pick(NODES))
        .replace('L', leader);
    try {
      if (fault) core.apply(fault);
      else seek(core, 'event', 0);
    } catch (error) {
      // For example, the node is down already.
      assert.ok(fault && error.kind, error);
      assert.deepEqual(core.view().rules, before.rules);
      continue;
    }
    const after = core.view();
    yield { before, after, fields, report: readReport(after.rules) };
    before = after;
  }
  core.free();
}

const fact = (node, name) => node.facts.find((each) => each.name === name).value;
const termOf = (node) => node.epoch.number;
const lastTerm = (node) => Number(/term (\d+)/.exec(fact(node, 'last entry'))[1]);
/** A view has only the end of a log. */
function checkTerm(node, index, term) {
  const slot = node.slots.find((each) => each.index === index);
  if (slot) assert.equal(term, slot.epoch.number);
}
const peer = (node, id) => node.peers.find((each) => each.node === id);

/** What must hold for each record. `old` and `now` are the node, `sent` its new messages. */
const CHECKS = {
  apply({ commit, applied }, { old, now }) {
    assert.ok(old.applied <= applied && applied < commit && commit <= now.applied);
  },
  newerTerm({ term, own }, { old, now }) {
    assert.deepEqual([own, term], [termOf(old), termOf(now)]);
    assert.ok(term > own && now.role !== 'leader' && now.role !== 'candidate');
  },
  voteTerm: ({ term, own }, { now, fields }) => assert.deepEqual([term, own], [Number(fields.term), termOf(now)]),
  vote({ votedFor, index, term, ownIndex, ownTerm, grants }, { old, now, from, fields }) {
    assert.deepEqual([index, term], [fields.lastLogIndex, fields.lastLogTerm].map(Number));
    assert.deepEqual([ownIndex, ownTerm], [old.last_slot, lastTerm(old)]);
    assert.equal(votedFor ? `n${votedFor}` : undefined, termOf(old) === termOf(now) ? old.vote : undefined);
    assert.equal(now.vote === from, Boolean(grants) || `n${votedFor}` === from);
  },
  appendTerm: (values, context) => CHECKS.voteTerm(values, context),
  previousEntry({ index, term, ownTerm, last, passes }, { old, now, fields }) {
    assert.deepEqual([index, term, last], [Number(fields.prevLogIndex), Number(fields.prevLogTerm), old.last_slot]);
    checkTerm(old, index, ownTerm);
    if (!passes) assert.deepEqual([now.last_slot, lastTerm(now)], [old.last_slot, lastTerm(old)]);
  },
  conflict({ index, ownTerm, term, last }, { old, now }) {
    assert.equal(last, old.last_slot);
    checkTerm(old, index, ownTerm);
    checkTerm(now, index, term);
  },
  append: ({ after, count, added }, { old, now }) => assert.equal(now.last_slot, added ? after + count : old.last_slot),
  followCommit({ leaderCommit, before, after }, { old, now, fields }) {
    assert.deepEqual([leaderCommit, before, after], [Number(fields.leaderCommit), old.committed, now.committed]);
  },
  respond({ isPositive }, { now, from, sent }) {
    assert.ok(!['leader', 'candidate'].includes(now.role));
    for (const { sign } of sent.filter(({ to, reply }) => reply && to === from))
      assert.equal(sign === 'plus', isPositive > 0);
  },
  followerTimeout({ term }, { old, now, from }) {
    assert.deepEqual([from, term, term + 1], ['', termOf(old), termOf(now)]);
    assert.notEqual(old.role, 'candidate');
  },
  candidateTimeout({ term }, { old, now, from }) {
    assert.deepEqual([from, old.role, term, term + 1], ['', 'candidate', termOf(old), termOf(now)]);
  },
  startElection({ term }, { old, now, id }) {
    assert.deepEqual([term, term, now.vote], [termOf(old) + 1, termOf(now), id]);
  },
  countVotes({ votes, voters, wins }, { now }) {
    if (now.tally) assert.deepEqual(nodesOf(votes), now.tally.granted);
    assert.deepEqual(nodesOf(voters), now.quorums[0]);
    assert.equal(now.role === 'leader', wins > 0);
  },
  leaderFound: (_, { old, now, from }) =>
    assert.deepEqual([old.role, now.role, now.leader], ['candidate', 'follower', from]),
  heartbeat({ to, isFirst }, { old, now }) {
    assert.deepEqual([now.role, old.role !== 'leader'], ['leader', isFirst > 0]);
    assert.deepEqual(
      nodesOf(to),
      now.peers.map(({ node }) => node),
    );
  },
  command({ first, last, term }, { old, now }) {
    assert.deepEqual([old.role, term], ['leader', termOf(now)]);
    assert.ok(old.last_slot < first && first <= last && last <= now.last_slot);
  },
  answerClient: ({ index }, { old, now }) =>
    assert.ok(old.role === 'leader' && old.applied < index && index <= now.applied),
  sendEntries: ({ last, next, end }, { now }) => assert.ok(next <= end && end <= last && last <= now.last_slot),
  accepted({ index, oldMatch, match, oldNext, next }, { old, from }) {
    const known = peer(old, from) ?? { matched: oldMatch, next: oldNext };
    assert.deepEqual([oldMatch, oldNext, match], [known.matched, known.next, Math.max(oldMatch, index)]);
    assert.ok(next > match);
  },
  rejected({ index, oldNext, next, retries }, { old, from }) {
    assert.equal(oldNext, peer(old, from)?.next ?? oldNext);
    assert.ok(retries ? next <= index && next < oldNext : next === oldNext);
  },
  commit({ n, commit, term, own, stored, commits }, { old, now, id }) {
    assert.ok(n > commit && commit >= old.committed && own === termOf(now));
    assert.equal(now.committed >= n, commits > 0);
    checkTerm(now, n, term);
    for (const { node, matched } of now.peers)
      if (old.quorums.flat().includes(node) && node !== id) assert.equal(nodesOf(stored).includes(node), matched >= n);
  },
};

const ADMIN = [
  ...NODES.map((id) => `tell L transfer ${id}`),
  'tell L members A A n1 n2',
  'tell L members n1 n2 n3 n4 n5',
  'disk A 0ms..9ms',
];

test('each reported rule holds for its values, each change has its rule, and every rule fires', () => {
  const fired = new Set();
  const beyond = new Set();
  const runs = [
    faultRun({ seed: 1 }, 1200),
    faultRun({ seed: 2, noop: false, batch: 1, hints: false }, 1200),
    faultRun({ seed: 3, preset: 'practice', snapshot_every: 5, snapshot_keep: 0 }, 2000, ADMIN),
  ];
  for (const { before, after, fields, report } of runs.flatMap((run) => [...run])) {
    const records = report?.records ?? {};
    for (const [at, { id, up, node: now }] of after.nodes.entries()) {
      const old = before.nodes[at].node;
      if (!up || !before.nodes[at].up) continue;
      const own = id === report?.node ? records : {};
      if (termOf(now) !== termOf(old)) assert.ok(own.newerTerm ?? own.startElection);
      if (now.committed !== old.committed) assert.ok(own.commit ?? own.followCommit ?? own.snapshot);
      if (now.last_slot !== old.last_slot)
        assert.ok(own.append ?? own.command ?? own.noop ?? own.members ?? own.snapshot);
      const sent = after.messages.filter((message) => before.messages.every((other) => other.id !== message.id));
      for (const [name, check] of Object.entries(CHECKS))
        for (const values of own[name] ?? []) check(values, { old, now, id, from: report.from, fields, sent });
    }
    if (!report) continue;
    for (const name of BEYOND) if (records[name]) beyond.add(name);
    for (const tag of ['en', 'de', 'zh-Hans']) {
      const { outcomes, sentence, notes } = light(report, tag);
      const lines = [...outcomes.values()].flatMap((outcome) => outcome.lines);
      assert.doesNotMatch([sentence, ...notes.map(String), ...lines].join(), /undefined|NaN|n0/);
      for (const [rule, { hasFired, deviates }] of outcomes) {
        assert.ok(!deviates, sentence);
        if (hasFired) fired.add(rule);
      }
    }
  }
  assert.deepEqual(fired, new Set(Object.keys(texts.rules)));
  assert.deepEqual(fired, new Set(Object.values(SECTIONS).flat()));
  assert.deepEqual(
    BEYOND.filter((name) => !beyond.has(name)),
    ['invalid'],
  );
});

for (const [bug, rule] of [
  ['skip_up_to_date', 'vote'],
  ['half_quorum', 'countVotes'],
  ['always_truncate', 'conflict'],
  ['higher_term_stay_leader', 'newerTerm'],
]) {
  test(`the bug ${bug} shows as a broken rule`, () => {
    for (const { report } of faultRun({ seed: 1, bug }, 2500)) {
      const { lit, outcomes, sentence, notes } = (report && light(report, 'en')) ?? {};
      if (!outcomes?.get(lit)?.deviates) continue;
      return assert.deepEqual([lit, sentence.endsWith(texts.deviates), notes[0]], [rule, true, texts.notes.bug]);
    }
    assert.fail('no rule was broken');
  });
}

test('a commit loop that stops at an old term is not blamed on missing copies', () => {
  for (const { report } of faultRun({ seed: 1, bug: 'commit_stops_at_old_term' }, 2500)) {
    const { lit, outcomes, sentence } = (report && light(report, 'en')) ?? {};
    if (!outcomes?.get(lit)?.deviates) continue;
    return assert.match(sentence, /^A majority stores entry \d+ from the current term, but n\d doesn’t commit it\./);
  }
  assert.fail('no rule was broken');
});

test('a step has the same rules after a journey back, and other protocols have none', () => {
  const core = new Playground({ seed: 4 });
  const rulesAfter = (...target) => (seek(core, ...target), core.view().rules);
  const forwards = Array.from({ length: 30 }, () => rulesAfter('event', 0));
  assert.ok(readReport(forwards[0]).records.followerTimeout);
  for (const step of [29, 9, 2, 1]) assert.deepEqual(rulesAfter('steps', step), forwards[step - 1]);
  const paxos = new Playground({ protocol: 'multi_paxos' });
  seek(paxos, 'time', 1e6);
  assert.deepEqual(paxos.view().rules, []);
});

test('the view names the entries that the store has refused', () => {
  const core = new Playground({ seed: 4 });
  for (const step of ['put c1 x 7', 'put c1 x 8', 'get c1 y', 'delete c1 y']) core.apply(step);
  seek(core, 'time', 3e6);
  const { refused, nodes } = core.view();
  assert.deepEqual(
    refused.map((index) => nodes[0].node.slots[index - 1].text),
    ['put x 8', 'delete y'],
  );
  seek(core, 'steps', 3);
  assert.deepEqual(core.view().refused, []);
});

test('the note on a jump appears only if the leader goes back further than the refused entry', () => {
  const notesOf = (next) =>
    light({ node: 'n1', from: 'n2', records: { rejected: [{ index: 3, oldNext: 5, next, retries: 1 }] } }, 'en').notes;
  assert.deepEqual([notesOf(3), notesOf(2)], [[], [texts.notes.jumps]]);
});
