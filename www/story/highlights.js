// Which events of a run matter to a reader, and the sentence for each. docs/kinds.md lists the kinds of events.

import { eventSentence } from '../model/captions.js';
import { cutDirections, findPartitions } from '../model/partitions.js';
import { displayName } from '../model/selectors.js';
import { plainText } from '../texts/languages.js';
import { narration } from '../texts/en/narration.js';
import { translateKind } from '../texts/phrases.js';
import { findLacking, nodeOf, reachedBy, reachesMajority } from './situation.js';

/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').EventLine & { kind: string, values: import('../texts/phrases.js').Values }} Event */
/** @typedef {import('./situation.js').Saying & { text?: string }} Saying `text` is what the simulation says */

/**
 * What has been told since somebody last interfered, so that nothing is told again and again.
 *
 * @typedef {object} Memory
 * @property {string[]} told
 * @property {number} committed how many entries were committed then
 */

/** An event from this rank on ends a scene. */
export const MAJOR = 3;
/** An event from this rank on gives a scene its sentence if nothing greater follows before the next interference. */
export const MINOR = 2;
/** The rank of an attempt to lead. */
export const CAMPAIGN = 5.5;

/** What somebody does to the cluster. */
const FAULTS =
  `crashed write-torn restarted started paused resumed disk-wiped disk-backed-up disk-restored partitioned isolated
  links-cut links-healed link-rule-set drift-set disk-latency-set traffic-set option-set timers-aligned timers-spread
  message-delayed message-duplicated message-lost`.split(/\s+/);

/** After these, what follows at the same instant only completes them. */
export const COMPLETED = ['elected', 'ballot-won', 'entries-committed', 'request-answered', 'entries-stored', 'note'];

/** After these, it is news whom a node follows. */
const RETURNS = ['restarted', 'resumed', 'links-healed'];

/** Kinds that are not listed have a rank by their weight. @type {Record<string, number>} */
const RANKS = {
  violation: 9,
  panicked: 8,
  elected: 8,
  'ballot-won': 8,
  ...Object.fromEntries(FAULTS.map((kind) => [kind, 7])),
  'leader-retired': 6,
  'joint-change-started': 6,
  'members-changed': 6,
  'entries-removed': 6,
  'snapshot-installed': 6,
  'admin-command-refused': 4,
  'torn-write-found': 4,
  'leader-forgotten': 4,
  'admin-command-received': MAJOR,
  'snapshot-part-received': MINOR,
  'next-index-lowered': MINOR,
  'request-forwarded': MINOR,
  'request-rejected': MINOR,
  'election-lost': MINOR,
  'ballot-rejected': MINOR,
};

/** These are told once for each node or client. */
const ONCE = `request-timed-out request-redirected request-held read-delayed read-round-started busy lease-expired
  read-index-requested slot-waiting slots-requested`.split(/\s+/);

/** @param {View} view @param {string} id of a node @param {unknown} index */
const entryOf = (view, id, index) => nodeOf(view, id)?.slots.find((slot) => slot.index === index);

/** Whether a step is the doing of a script or a person, and not of the schedule. @param {Event[]} events of the step */
export const isInterference = (events) =>
  events.some(
    ({ kind, values }) =>
      FAULTS.includes(kind) ||
      kind === 'admin-command-received' ||
      (kind === 'timer-triggered' && values.timer !== 'heartbeat'),
  );

/**
 * How much an event matters, and what to remember once it is told.
 *
 * @param {Event} event
 * @param {View} view after its step
 * @param {Memory} memory
 * @param {boolean} isBrief whether a request is told only by its answer
 * @returns {[rank: number, key?: string]}
 */
function rankOf({ kind, values, who = '', weight, landmark }, view, { told, committed }, isBrief) {
  /** @type {(rank: number, key: string, later?: number) => [number, string]} */
  const once = (rank, key, later = 1) => [told.includes(key) ? later : rank, key];
  const detailed = isBrief ? MINOR : MAJOR;
  switch (kind) {
    case 'election-started':
    case 'pre-vote-started':
    case 'prepare-sent': {
      if (!reachesMajority(view, who)) return once(CAMPAIGN, `try ${reachedBy(view, who)}`, MINOR);
      const first = kind === 'pre-vote-started' ? kind : `${kind} ${who}`;
      return once(CAMPAIGN, told.includes(first) ? `${first} again` : first, MINOR);
    }
    case 'vote-counted':
    case 'joint-vote-counted':
      return [values.granted && !values.pre && nodeOf(view, who)?.mark === 'seeking' ? MINOR : 1];
    case 'vote-refused':
      if (values.why === 'old-term' || nodeOf(view, `${values.candidate}`)?.mark === 'crown') return [1];
      return values.why === 'already-voted' ? [MINOR] : once(4, `refused ${values.candidate} ${values.why}`);
    case 'stepped-down':
      return [values.led ? 5 : 1];
    case 'leader-recognized':
      return !isBrief && told.some((key) => RETURNS.includes(key)) ? once(MAJOR, kind) : [1];
    case 'request-sent':
      return [values.attempt === 1 ? detailed : 1];
    case 'entry-proposed':
    case 'slot-proposed':
      return once(detailed + 0.1, `${kind} ${who} ${values.command}`);
    case 'entries-committed': {
      const entry = entryOf(view, who, values.last);
      if (entry?.kind === 'empty' && values.first === values.last) return [isBrief ? 1.5 : MAJOR];
      return [(entry?.kind === 'command' ? detailed : MAJOR) + 0.2];
    }
    case 'slot-chosen':
      return [detailed + 0.2];
    case 'entries-stored':
      if (Number(values.first) <= Math.min(committed, nodeOf(view, `${values.leader}`)?.committed ?? 0))
        return once(4, `${kind} ${who}`);
      return [Number(values.last) > view.committed && entryOf(view, who, values.last)?.kind !== 'empty' ? 2.15 : 1.2];
    case 'log-mismatch':
      return values.why === 'entry-differs' ? once(MAJOR, kind) : [1.2];
    case 'entry-skipped':
    case 'snapshot-taken':
      return once(4, kind);
    case 'note':
      if (landmark === 'commit') return [detailed + 0.2];
      return [landmark === 'leader' ? 6.5 : weight === 'key' ? 5 : MINOR];
    default:
      if (ONCE.includes(kind)) return view.traffic ? [1] : once(MAJOR, `${kind} ${who}`);
      return [RANKS[kind] ?? (weight === 'key' ? 5 : 1), kind];
  }
}

/**
 * The event that matters most; of equals, the last.
 *
 * @param {Event[]} events
 * @param {View} view after them
 * @param {Memory} memory
 * @param {boolean} isBrief
 */
export function findHighlight(events, view, memory, isBrief) {
  let best;
  for (const event of events) {
    const [rank, key] = event.weight === 'detail' ? [0] : rankOf(event, view, memory, isBrief);
    if (!best || rank >= best.rank) best = { event, rank, key, events, view };
  }
  return best;
}

/** @typedef {NonNullable<ReturnType<typeof findHighlight>>} Highlight */

/** The memory after a highlight is told. @param {Memory} memory @param {Highlight} highlight @returns {Memory} */
export function remember(memory, { event, key, view }) {
  if (FAULTS.includes(event.kind) && event.kind !== 'message-lost')
    return { told: [event.kind], committed: view.committed };
  // Attempts to lead are news again once one has succeeded.
  if (event.landmark === 'leader') return { ...memory, told: [] };
  return key === undefined || memory.told.includes(key) ? memory : { ...memory, told: [...memory.told, key] };
}

/** `put x 7 by index` as `{ verb, key, value }`. @param {unknown} command */
export function partsOf(command) {
  const [verb, key = '', value = ''] = String(command).split(' ');
  return { verb, key, value };
}

/**
 * What to say about a highlight: its event, with what else the moment shows.
 *
 * @param {Highlight} highlight
 * @param {View} before the scene
 * @param {View} after it
 * @returns {Saying}
 */
export function sayingOf({ event, events, view, rank }, before, after) {
  const { kind, who = '', values } = event;
  const alike = events.filter((each) => each.kind === kind && each.weight !== 'detail');
  const nodes = [...new Set(alike.map((each) => displayName(view, each.who ?? '')))].sort();
  const wasLeader = nodeOf(before, who)?.role === 'leader';
  const quorums = nodeOf(view, who)?.quorums ?? [];
  const isAlone = quorums.length === 1 && `${quorums[0]}` === who;
  /** @type {(as: string, more?: import('../texts/phrases.js').Values) => Saying} */
  const say = (as, more) => ({ kind: as, who, values: { ...values, ...more }, text: event.text });
  switch (kind) {
    case 'violation':
      if (values.invariant === 'linearizability') return say('not-linearizable');
      return say('broken', {
        text: view.violation?.invariant === values.invariant ? view.violation.text : event.text.replace(/^.*?\. /, ''),
      });
    case 'crashed':
    case 'restarted':
    case 'started':
    case 'resumed':
      if (nodes.length > 1) return say(`several-${kind}`, { nodes });
      return say(kind === 'crashed' && !values.lost && nodes[0] === who && wasLeader ? 'leader-crashed' : kind);
    case 'partitioned':
      return say('split', sidesOf(view));
    case 'links-cut':
    case 'links-healed':
      return alike.length > 1 ? say(`several-${kind}`, { links: alike.map((each) => linkOf(view, each)) }) : say(kind);
    case 'message-lost': {
      const shared = (/** @type {string} */ end) => alike.every((each) => each.values[end] === values[end]);
      return say('lost', { count: alike.length, from: shared('from') && values.from, to: shared('to') && values.to });
    }
    case 'election-started':
    case 'pre-vote-started':
    case 'prepare-sent':
      if (rank === MINOR) return say('asks-in-vain');
      if (kind !== 'election-started') return say(kind);
      return nodes.length > 1 ? say('several-ask', { nodes }) : say(hasRival(view, who) ? 'asks-too' : kind);
    case 'elected': {
      // An injected bug can win without a majority. A node in a later term no longer shows its vote.
      const term = Number(values.term);
      const voters = idsOf(view, ({ epoch, vote }) => Number(epoch?.number) >= (vote === who ? term : term + 1));
      const isJoint = quorums.length > 1;
      const isMajority = (isJoint || Number(values.votes) > Number(values.of) / 2) && !findLacking(quorums, voters);
      return say(isMajority ? 'won' : kind, { isJoint, isAlone });
    }
    case 'request-sent':
      return say('client-asks', partsOf(values.request));
    case 'entry-proposed':
      return say('appended', partsOf(values.command));
    case 'slot-proposed':
      return say('proposed', partsOf(values.command));
    case 'entries-committed': {
      const entry = entryOf(view, who, values.last);
      const isRefused = events.some(
        (each) => each.values.index === values.last && /^PUT .* REJECTED \(key exists\)$/.test(`${each.values.result}`),
      );
      const lacking = findLacking(quorums, holdersOf(view, event)) ?? false;
      // A new leader learns only now what the cluster has long committed.
      const first = Math.min(Number(values.last), Math.max(Number(values.first), before.committed + 1));
      const content = entry?.kind ?? '';
      return say('committed', { ...partsOf(entry?.text), content, isRefused, lacking, isAlone, first });
    }
    case 'request-answered':
      return say('answered', {
        ...partsOf(values.command),
        queued: view.clients.find(({ id }) => id === who)?.queued ?? 0,
        found: /^"(.*)"$/s.exec(`${values.outcome}`)?.[1] ?? false,
      });
    case 'vote-refused':
      return say(kind, { isOwn: values.other === who });
    case 'entries-stored':
      if (rank >= MAJOR) return say('caught-up');
      return rank >= MINOR ? say('uncommitted', copiesOf(after, event)) : say(kind);
    case 'joint-change-started':
      return say(kind, { old: `${values.old}`.split(' '), new: `${values.new}`.split(' ') });
    case 'members-changed': {
      const [voters, learners] = `${values.members}`.split(/, learners? /);
      const both = [...quorums, ...(nodeOf(before, who)?.quorums ?? [])];
      const isAgreed = events.some((each) => each.values.joint && !findLacking(both, holdersOf(view, each)));
      return say('new-members', { isAgreed, voters: voters.split(' '), learners: learners?.split(' ') ?? false });
    }
    default:
      return say(kind);
  }
}

/** Whether another node asks for votes in the same term. @param {View} view @param {string} who */
const hasRival = (view, who) =>
  view.nodes.some(
    ({ id, up, node }) =>
      id !== who && up && node.role === 'candidate' && node.epoch?.text === nodeOf(view, who)?.epoch?.text,
  );

/** @param {View} view @param {(node: View['nodes'][number]['node'], id: string) => unknown} test */
const idsOf = (view, test) => view.nodes.filter(({ node, id }) => test(node, id)).map(({ id }) => id);

/** Who stores the last of these entries. A view shows only the end of a log, and no snapshot. @param {View} view @param {Event} event */
const holdersOf = (view, { who = '', values: { last } }) =>
  idsOf(view, (node, id) => {
    const [own, entry] = [entryOf(view, id, last), entryOf(view, who, last)];
    return own && entry ? own.digest === entry.digest : node.last_slot >= Number(last);
  });

/** Who stores the last of these entries, and which members lack a majority for it. @param {View} view @param {Event} event */
function copiesOf(view, event) {
  const holders = holdersOf(view, event);
  const quorums = nodeOf(view, `${event.values.leader}`)?.quorums ?? [];
  return { holders, lacking: findLacking(quorums, holders) ?? false, isJoint: quorums.length > 1 };
}

/** How many sides the network has, its smallest one, and the next. @param {View} view */
function sidesOf(view) {
  const sides = findPartitions(idsOf(view, Boolean), cutDirections(view.links)).sort((a, b) => a.length - b.length);
  const [few = [], rest = []] = sides.map((ids) => ids.map((id) => displayName(view, id)));
  return { sides: sides.length, few, rest };
}

/** `n1→n2` or `n1–n2`. @param {View} view @param {Event} event */
const linkOf = (view, { values }) =>
  `${values.links}`
    .replace(/n\d+/g, (id) => displayName(view, id))
    .replace('->', '→')
    .replace('--', '–');

/** The sentence in English, and the event by which it is translated. @param {Saying} saying @param {View} view */
export function inWords({ text = '', ...saying }, view) {
  const nameOf = (/** @type {string} */ id) => displayName(view, id).replace(/^c(?=\d+$)/, 'client ');
  const event = { ...saying, nameOf };
  const words = translateKind(event, narration, ' and ') ?? eventSentence({ who: saying.who, text }, nameOf);
  // The ID of a node keeps its small letter.
  const start = /^[a-z]+\d/.test(words) ? words.charAt(0) : words.charAt(0).toUpperCase();
  return { sentence: plainText(`${start}${words.slice(1)}`.replace(/\.?$/, '.')), event };
}
