// Frames are true for every protocol, in all built-in stories and in random runs with faults.
//
// The expected facts come from the definition of each protocol, applied to what the nodes say and send. They never come
// from a slot's `committed` or `digest`. FRAME_RUNS=50 tries more and longer random runs of each kind of cluster.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { epochClass } from '../core/model/epoch-colors.js';
import { frameOf } from '../views/stage/frame.js';
import { initialLog, recordLogChange } from '../views/stage/log-changes.js';
import { sameData } from '../views/stage/same-data.js';
import { MERGE_MS } from '../views/stage/timing.js';
import { openText } from './packages.js';
import { seededPicker } from './seeded-picker.js';
import { shippedScenarios } from './shipped-scenarios.js';

const RUNS = Number(process.env.FRAME_RUNS ?? 1);
const ACTIONS_PER_RUN = 16;
/** Reading a view after each step takes most of the time. The few longer stories go on with heartbeats and traffic. */
const MAX_STORY_STEPS = 120;
const MAX_RANDOM_STEPS = process.env.FRAME_RUNS ? 1000 : 300;
/** Far longer than any change of a log takes on screen. */
const STEP_MS = 10_000;

const CLUSTERS = [
  'num_nodes = 3',
  'num_nodes = 9',
  'protocol = "multi_paxos"\nnum_leaders = 3',
  'protocol = "viewstamped"\nnum_nodes = 3',
  'protocol = "viewstamped"\nnum_nodes = 5',
  'protocol = "two_phase_commit"\nnum_nodes = 3',
  'protocol = "two_phase_commit"\nnum_nodes = 2',
  'protocol = "single_server"',
  'protocol = "eventual"\nnum_nodes = 3',
];

/** How often each check has met the case that it is for. */
const cases = new Map();
const mismatches = new Map();

function check(rule, isTrue, describe) {
  cases.set(rule, (cases.get(rule) ?? 0) + 1);
  if (!isTrue) mismatches.set(rule, [...(mismatches.get(rule) ?? []), describe()]);
}

const protocolOf = (text) => /^protocol = "(\w+)"/m.exec(text)?.[1] ?? 'raft';
const slotAt = ({ node }, index) => node.slots.find((slot) => slot.index === index);

/** Raft and Viewstamped Replication name an entry by its epoch and its index. The others agree on commands. */
const identityOf = (protocol, { epoch, text }) =>
  ['raft', 'viewstamped'].includes(protocol) ? `${text} in ${epoch.text}` : text;

/** What a run has committed so far, by the rules of its protocol. */
class Decisions {
  /** For each index, the identity of its entry, and the epoch of the node that decided. */
  byIndex = new Map();
  /** The commands that the leaders of Multi-Paxos have proposed, by ballot and slot, with the acceptors of each. */
  #proposals = new Map();

  constructor(protocol) {
    this.protocol = protocol;
  }

  follow(view, events) {
    if (this.protocol === 'multi_paxos') return this.#followPaxos(view, events);
    // Here a log is committed up to the index that its node has reached, whether by counting or by being told.
    for (const { node } of view.nodes) {
      for (const slot of node.slots.filter(({ index }) => index <= node.committed)) {
        this.#decide(slot.index, identityOf(this.protocol, slot), node.epoch);
      }
    }
  }

  #followPaxos(view, events) {
    for (const { who, kind, values } of events) {
      const { epoch } = view.nodes.find(({ id }) => id === who)?.node ?? {};
      const proposal = this.#proposals.get(`${values.ballot ?? epoch?.text} ${values.slot}`);
      if (kind === 'slot-proposed') {
        this.#proposals.set(`${epoch.text} ${values.slot}`, { command: values.command, acceptors: new Set() });
      } else if (kind === 'slot-accepted') {
        proposal.acceptors.add(who);
      } else if (kind === 'slot-chosen') {
        assert.ok(2 * proposal.acceptors.size > values.of);
        this.#decide(values.slot, proposal.command, epoch);
      }
    }
  }

  #decide(index, identity, epoch) {
    if (!this.byIndex.has(index)) this.byIndex.set(index, { identity, epoch });
  }
}

function checkEntries({ protocol, byIndex }, view, frame, where) {
  const copies = view.nodes.flatMap((card, at) =>
    frame.nodes[at].entries.map((entry) => ({
      id: card.id,
      entry,
      identity: identityOf(protocol, slotAt(card, entry.index)),
      isKnown: entry.index <= card.node.committed,
    })),
  );
  for (const index of new Set(copies.map(({ entry }) => entry.index))) {
    const rivals = copies.filter(({ entry }) => entry.index === index);
    const decided = byIndex.get(index)?.identity;
    for (const { id, entry, identity, isKnown } of rivals) {
      const describe = () => `${where}: ${id} has ${identity} at ${index}, where ${decided} is committed`;
      if (identity !== decided) check(`${protocol}: other entries are uncommitted`, !entry.isCommitted, describe);
      else if (isKnown) check(`${protocol}: known commits are marked`, entry.isCommitted, describe);
      else check(`${protocol}: copies are marked before their nodes know`, entry.isCommitted, describe);

      const isConsistent = (other) => (other.entry.digest === entry.digest) === (other.identity === identity);
      check(`${protocol}: digests are equal for the same entry only`, rivals.every(isConsistent), describe);
    }
  }
}

/** Whether a leader from before the commit has reached a node that has heard of no later one. */
function isBehindCommit({ epoch }, decision) {
  const [own, deciding] = [epoch, decision.epoch].map((each) => Number(each?.text ?? 0));
  return own < deciding;
}

/** A copy of a committed entry is lost only to a bug, a crash, a replaced disk, or a late message of an earlier leader. */
function checkLog({ protocol, byIndex }, { old, node, log, at, mayLoseData }, where) {
  for (const { entry } of log.filter(({ overwrittenAt, isSnapshot }) => overwrittenAt === at && !isSnapshot)) {
    const wasCommitted = old.entries.find(({ index }) => index === entry.index)?.isCommitted;
    const isExcused = mayLoseData || (wasCommitted && isBehindCommit(node, byIndex.get(entry.index)));
    const describe = () => `${where}: ${node.id} strikes out ${entry.text} at ${entry.index}`;
    check('committed entries are not struck out', !wasCommitted || isExcused, describe);
  }

  const rest = at + STEP_MS / 2;
  const drawn = log.filter(
    ({ appearsAt, overwrittenAt, mergedAt }) =>
      appearsAt <= rest && rest < Math.min(overwrittenAt, mergedAt + MERGE_MS),
  );
  for (const { index, text, epoch, isCommitted } of node.entries) {
    const boxes = drawn.filter(({ entry, isSnapshot }) => entry.index === index && !isSnapshot);
    const shown = boxes.map(({ entry, committedAt }) => [entry.text, entry.epoch.text, committedAt <= rest]).join();
    const describe = () => `${where}: ${node.id} has ${text} of ${epoch.text} at ${index}, and shows ${shown}`;
    check('each entry has one box, with its present epoch', shown === [text, epoch.text, isCommitted].join(), describe);

    const before = old.entries.find((entry) => entry.index === index);
    if (protocol !== 'multi_paxos' || before?.text !== text || before.epoch.text === epoch.text) continue;
    const isStruck = log.some(({ entry, overwrittenAt }) => entry.index === index && overwrittenAt === at);
    check('a command that is accepted again is not struck out', !isStruck, describe);
  }
}

/** @param {Map<string, string>} known the color of each epoch so far */
function checkColors(frame, known, where) {
  const heads = frame.nodes.flatMap(({ epoch }) => (epoch?.number ? [epoch] : []));
  const describe = () => `${where}: ${heads.map((epoch) => `${epoch.text} is ${epochClass(epoch)}`).join(', ')}`;
  const count = (name) => new Set(heads.map(name)).size;
  check('servers in different epochs differ in color', count(epochClass) === count(({ text }) => text), describe);

  // A server that is behind can enter an old epoch whose color a later epoch has by now. Then one of them must yield.
  for (const { text } of heads) {
    const isTaken = heads.some((other) => other.text !== text && epochClass(other) === known.get(text));
    if (isTaken) known.delete(text);
  }
  const entries = frame.nodes.flatMap((node) => [...node.entries, node.snapshot ?? {}]);
  const messages = frame.messages.flatMap((message) => [message, ...(message.runs ?? [])]);
  for (const epoch of [...heads, ...[...entries, ...messages].map((each) => each.epoch)]) {
    if (heads.includes(epoch) && !known.has(epoch.text)) known.set(epoch.text, epochClass(epoch));
    if (!known.has(epoch?.text)) continue;
    const hasKept = known.get(epoch.text) === epochClass(epoch);
    check('an epoch keeps its color everywhere', hasKept, () => `${where}: ${epoch.text} is ${epochClass(epoch)}`);
  }
}

/** Of two stores that differ in a key, the one with the higher stamp keeps its value when they meet. */
function checkStamps(before, frame, where) {
  for (const [at, { id, isUp, store }] of frame.nodes.entries()) {
    for (const { key, value, stamp } of isUp ? store : []) {
      const old = before.nodes[at].store.find((pair) => pair.key === key);
      if (!old || old.value === value) continue;
      const describe = () => `${where}: ${id} replaces ${key}=${old.value} @${old.stamp} with ${value} @${stamp}`;
      check('only a higher stamp replaces a value', Number(stamp) > Number(old.stamp), describe);
    }
  }
}

function seek(core, target, value = 0) {
  core.start_seek(target, value);
  while (core.continue_seek(1e6) === undefined);
}

/** Replays a run step by step, up to its present moment. */
function checkRun(name, text, core, maxSteps) {
  const end = Math.min(core.view().steps, maxSteps);
  const hasBug = /^bug = /m.test(text);
  const decisions = new Decisions(protocolOf(text));
  const colors = new Map();
  const logs = new Map();
  let before;
  let eventCount = 0;
  let isCorrect = true;
  for (let step = 0; step <= end; step += 1) {
    seek(core, 'steps', step);
    const view = core.view();
    const frame = frameOf(view);
    const events = core.events(eventCount);
    const where = `${name}, step ${step}`;
    eventCount = view.event_count;
    // Once a guarantee is broken, nodes can disagree about what is committed.
    isCorrect &&= view.broken.length === 0;
    checkColors(frame, colors, where);
    if (!isCorrect) continue;

    const decidedBefore = decisions.byIndex.size;
    decisions.follow(view, events);
    if (before && sameData(before.nodes, frame.nodes) && decisions.byIndex.size === decidedBefore) continue;
    checkEntries(decisions, view, frame, where);
    if (before && decisions.protocol === 'eventual') checkStamps(before, frame, where);
    for (const node of frame.nodes) {
      const old = before?.nodes.find(({ id }) => id === node.id);
      if (!old) {
        logs.set(node.id, initialLog(node));
        continue;
      }
      if (sameData(old, node)) continue;
      const log = logs.get(node.id);
      const at = step * STEP_MS;
      const changesDisk = events.some(({ kind }) => ['disk-wiped', 'disk-restored'].includes(kind));
      const mayLoseData = hasBug || changesDisk || !node.isUp;
      recordLogChange(log, old, node, at);
      checkLog(decisions, { old, node, log, at, mayLoseData }, where);
    }
    before = frame;
  }
  core.free();
}

/** Each write has its own value, so a command identifies its request. A step may be impossible at the moment. */
function randomSteps({ nodes, clients, messages, steps }, pick) {
  const any = () => pick(nodes).id;
  const leader = pick(nodes.filter(({ up, node }) => up && node.mark === 'crown'))?.id ?? any();
  const client = clients.find(({ running }) => !running)?.id ?? 'c1';
  const write = `put ${client} ${pick(['x', 'y'])} ${steps} to ${leader}`;
  const lonely = any();
  return pick([
    [write],
    [`isolate ${leader}`, write],
    [write, 'wait', `crash ${leader}`],
    [write, 'wait', `timeout ${any()}`, `timeout ${any()}`],
    [`crash ${any()}`, write],
    [`cut ${any()}->${leader}`, `cut ${any()}->${leader}`, write],
    [`pause ${any()}`, write],
    [`${pick(['drop', 'duplicate'])} ${pick(messages)?.id}`],
    [`isolate ${lonely}`, ...Array(pick([4, 8, 12])).fill(`timeout ${lonely}`), 'heal'],
    ['resume', 'heal', ...nodes.map(({ id }) => `restart ${id}`)],
    ['resume', 'heal', ...nodes.map(({ id }) => `restart ${id}`), write],
  ]);
}

function playRandomly(core, pick) {
  core.tick(400_000);
  for (let action = 0; action < ACTIONS_PER_RUN; action += 1) {
    for (const step of randomSteps(core.view(), pick)) {
      try {
        if (step === 'wait') core.tick(pick([15_000, 25_000, 35_000]));
        else core.apply(step);
      } catch {
        continue;
      }
    }
    core.tick(pick([20_000, 100_000, 400_000]));
  }
}

function checkScript(name, text, maxSteps = Infinity) {
  const core = openText(text);
  const { length } = core.story().lines;
  while (core.script_position().next < length && !core.script_position().failed) seek(core, 'scene');
  assert.equal(core.script_position().failed, undefined);
  if (length === 0) core.tick(500_000);
  checkRun(name, text, core, maxSteps);
}

const scenario = (settings, ...lines) => `${settings}\nscript = '''\n${lines.flat().join('\n')}\n'''`;

for (const { name, text } of shippedScenarios) checkScript(name, text, MAX_STORY_STEPS);
for (const [kind, cluster] of CLUSTERS.entries()) {
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const text = `seed = ${seed}\nnum_clients = 3\ntraffic = false\ndisk.all = "0ms..${seed % 2 === 1 ? 10 : 0}ms"\n${cluster}`;
    const core = openText(text);
    playRandomly(core, seededPicker(100 * seed + kind));
    checkRun(`${cluster.replaceAll('\n', ', ')} with seed ${seed}`, text, core, MAX_RANDOM_STEPS);
  }
}
checkScript(
  'a request that is retried in a later view',
  scenario(
    'protocol = "viewstamped"\nnum_nodes = 3',
    'isolate n1',
    'put c1 a 1 to n1',
    'when answer c1 = OK',
    'heal',
    'when kv n1 a = 1',
  ),
);
const NINE = [1, 2, 3, 4, 5, 6, 7, 8, 9];
for (const gap of [1, 8, 9, 12, 16]) {
  // Each server campaigns in its own term, and then the last one leads them all.
  const settings = ['num_nodes = 9', ...NINE.map((n) => `given.n${n}.term = ${(n - 1) * gap}`)].join('\n');
  const campaigns = NINE.flatMap((n) => [`isolate n${n}`, `timeout n${n}`]);
  checkScript(`terms that are ${gap} apart`, scenario(settings, campaigns, 'heal', 'timeout n9', 'settle'));
}
checkScript(
  'a leader whose term is due the color of a crashed server',
  scenario(
    'num_nodes = 3\ngiven.n1.term = 12\ngiven.n2.term = 12\ngiven.n3.term = 1',
    ['crash n3', 'timeout n1', 'settle', 'put c1 x 1 to n1', 'settle'],
    ['restart n3', 'when kv n3 x = 1'],
  ),
);

const WITH_COMMITS = ['raft', 'multi_paxos', 'viewstamped', 'two_phase_commit', 'single_server'];
const RULES = [
  ...WITH_COMMITS.flatMap((protocol) => [
    `${protocol}: known commits are marked`,
    ...(protocol === 'single_server' ? [] : [`${protocol}: copies are marked before their nodes know`]),
    `${protocol}: other entries are uncommitted`,
    `${protocol}: digests are equal for the same entry only`,
  ]),
  'committed entries are not struck out',
  'each entry has one box, with its present epoch',
  'a command that is accepted again is not struck out',
  'servers in different epochs differ in color',
  'an epoch keeps its color everywhere',
  'only a higher stamp replaces a value',
];

for (const rule of new Set([...RULES, ...cases.keys()])) {
  test(rule, (t) => {
    const found = mismatches.get(rule) ?? [];
    t.diagnostic(`${cases.get(rule)} cases`);
    assert.equal(found.length, 0, [`${found.length} mismatches:`, ...found.slice(0, 5)].join('\n'));
    assert.ok(cases.has(rule), 'no run has such a case');
  });
}
