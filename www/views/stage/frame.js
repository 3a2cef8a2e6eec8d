// Converts a view, the simulation's state as Rust reports it, into a frame: the small, protocol-independent copy that
// the stage draws. In a view, a node or a client is a `card`, and a log entry is a `slot`.
//
// A recording is a list of frames, one for each step of the simulation. It is plain JSON: a live run produces it, and a
// file can contain it.

import { withEpochColors } from '../../core/model/epoch-colors.js';
import { findObserver, hasMembershipChanged, markJoiningNodes, quorumsOf } from '../../core/model/membership.js';
import { withRivalCommits } from '../../core/model/rival-commits.js';
import { tracksCommits } from '../../core/model/selectors.js';
import { meaningOf, wordsOf } from './frame-words.js';
import { ROLE_MARK } from './role-marks.js';

/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {import('../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {import('../../core/model/types.js').Message} Message */
/** @typedef {import('../../core/model/types.js').ClientCard} ClientCard */
/** @typedef {import('../../core/model/types.js').RoleMark} RoleMark */
/** @typedef {import('./frame-words.js').Meaning} Meaning */

/**
 * What the vocabulary of the protocol calls an epoch. It has a color only if that is not its usual one.
 *
 * @typedef {{ number: number, text: string, color?: number }} Epoch
 */

/**
 * @typedef {object} Entry
 * @property {number} index from 1
 * @property {Epoch} epoch
 * @property {string} text `x=7`
 * @property {string[]} [labels] what the picture writes in place of `text`, from long to short
 * @property {string[]} [lines] the first label of a configuration, broken into two lines
 * @property {Meaning['content']} [content]
 * @property {string} [key] that its command writes
 * @property {string} digest two logs have the same entry at an index if these are equal. In Multi-Paxos, their epochs
 *   can differ all the same.
 * @property {boolean} [isCommitted] missing while verdicts are hidden; see verdicts.js
 * @property {boolean} [isRefused] whether the store refused its command. The entry is committed all the same.
 * @property {{ first: number, isSkipped?: boolean }} [retry] if the entry `first` has the same request, and whether a
 *   session keeps it from taking effect twice, unless verdicts are hidden
 */

/**
 * What a node counts: answers to its candidacy, or nodes that store an entry.
 *
 * @typedef {object} Count
 * @property {string[]} voters
 * @property {string[]} granted
 * @property {string[]} refused
 * @property {number} [needed] missing while verdicts are hidden
 * @property {number} [index] of the entry whose copies it counts
 * @property {boolean} [isCopies] whether it counts copies and not votes; counts.js adds this for the picture
 */

/**
 * The voters that a node goes by, and how many of them it needs. A joint configuration has the old voters first.
 *
 * @typedef {Pick<Count, 'voters' | 'needed'>[]} Configuration
 */

/**
 * @typedef {object} Pair
 * @property {string} key
 * @property {string} value
 * @property {string} [stamp] the timestamp of its write, in a protocol where the latest one wins: `2.1` is the
 *   counter 2 on n1
 */

/**
 * What a protocol calls the two states of an entry, and the highest index that a node knows to be committed.
 *
 * @typedef {{ committed: string, uncommitted: string, index: string }} CommitWords
 */

/**
 * What a scene points at.
 *
 * - `entries`: the entries from `first` to `last` in the logs of the nodes
 * - `copies`: the entry `first` of the one node, and the same entry in every other log, with their number
 * - `servers`, `stores`, `commitIndex`: that part of each node
 * - `nextIndex`, `matchIndex`: what the one node, a leader, has noted about each of its followers
 *
 * @typedef {object} Pointer
 * @property {'entries' | 'copies' | 'servers' | 'stores' | 'commitIndex' | 'nextIndex' | 'matchIndex'} kind
 * @property {string[]} nodes
 * @property {number} [first]
 * @property {number} [last]
 */

/** @typedef {Pointer & { indexes?: Record<string, number> }} FramePointer with a leader's indexes, by follower */

/**
 * The picture omits the mark of each optional fact that a node lacks.
 *
 * @typedef {object} FrameNode
 * @property {string} id
 * @property {string} name
 * @property {string} role empty while roles are hidden
 * @property {RoleMark} mark
 * @property {Epoch} [epoch]
 * @property {boolean} isUp
 * @property {boolean} isPaused
 * @property {boolean} isDeposed whether it still leads, but has lost its majority
 * @property {boolean} isBroken whether it has broken a guarantee
 * @property {boolean} [isOutside] whether the cluster does not count it as a member, whatever it believes itself
 * @property {Count[]} counts during a change of members two: the old voters, then the new ones
 * @property {Configuration} [configuration] once the members have changed; empty if a new node knows none yet
 * @property {string} [vote]
 * @property {number} first the first entry that the log still has; a snapshot holds those before
 * @property {number} last
 * @property {Entry[]} entries the newest ones
 * @property {Entry} [snapshot] stands for all entries up to its index; its text is its range: `1–6`
 * @property {{ index: number, percent: number }} [incoming] a snapshot of which only parts have arrived
 * @property {number} [commitIndex] the highest index that this node knows to be committed, if it keeps track of that
 * @property {Pair[]} [store] its key-value store, sorted by key
 * @property {number} [omittedKeys] how many more keys that store has; a room sends only a part of a large one
 * @property {{ leader: string, next: number }} [repair] that leader's nextIndex, until this log has caught up
 */

/** @typedef {'entry' | 'ask' | 'yes' | 'no' | 'ping' | 'snapshot' | 'request' | 'answer' | 'other'} MessageKind */

/**
 * Consecutive entries of one epoch in a message.
 *
 * @typedef {Pick<Entry, 'text' | 'labels' | 'content'> & { epoch?: Epoch, count: number }} Run
 */

/**
 * @typedef {object} FrameMessage
 * @property {string} id
 * @property {string} from
 * @property {string} to
 * @property {MessageKind} kind
 * @property {string} text
 * @property {string[]} [labels] as for an entry
 * @property {Meaning['content']} [content]
 * @property {Meaning['phrase']} [phrase]
 * @property {Epoch} [epoch] of its sender; missing in a message with entries, whose own epochs can be older
 * @property {Run[]} [runs] its entries, if their epochs are known
 * @property {boolean} [isVote] whether it answers a Raft candidate
 * @property {boolean} isLost
 * @property {boolean} isHeld whether it waits for a paused node
 */

/**
 * @typedef {object} FrameClient
 * @property {string} id
 * @property {string} [to] the node that it talks to
 * @property {string} [request]
 * @property {Meaning['content']} [content] of the request
 * @property {string} [wanted] the key whose value it waits for
 * @property {string} [answer] missing while it waits
 * @property {string} [value] that it has read
 * @property {{ node: string, key: string }} [read] the store that has answered its request for a value
 * @property {boolean} [isOk]
 * @property {string} [failure] the end of `answer` if it is not ok: `refused`, `not found`
 * @property {Meaning} [cause] of the failure
 * @property {boolean} [isDisconnected] whether all its links lose every message
 */

/**
 * @typedef {object} Frame
 * @property {number} step how many steps led to it
 * @property {number} time virtual microseconds
 * @property {Record<string, [started: number, due: number]>} timers the election timers that run, by node. They are not
 *   part of the nodes, which a recording repeats whenever they change.
 * @property {Record<string, number>} [matched] each matchIndex, by leader and follower: `n1->n3`. It is not part of the
 *   nodes either, since it can change while they look the same.
 * @property {number} committed the highest index that any node has committed so far
 * @property {CommitWords} [commitWords] missing if the protocol commits nothing
 * @property {FramePointer[]} [pointers]
 * @property {FrameNode[]} nodes
 * @property {FrameClient[]} clients
 * @property {FrameMessage[]} messages
 * @property {string[]} cuts directions of links: `n1->n3`
 * @property {number[]} [rules] the rules that fired in this step
 * @property {boolean} [isCrowded] whether so many clients wait that nobody could read their messages
 */

/** More clients that wait at once are a crowd. */
const MAX_WAITING = 4;

/** For the views that have no words of their own. @type {CommitWords} */
const RAFT_COMMIT_WORDS = { committed: 'committed', uncommitted: 'uncommitted', index: 'commitIndex' };

/**
 * The frame for a view.
 *
 * @param {View} plainView
 * @param {Pointer[]} [pointers] what its scene points at by now
 * @returns {Frame}
 */
export function frameOf(plainView, pointers = []) {
  const view = withRivalCommits(withEpochColors(plainView));
  const waitingClients = view.clients.filter(({ running }) => running).length;
  const showsConfigurations = hasMembershipChanged(view);
  const carried = new Map(view.carried_slots?.map(({ message, runs }) => [message, runs]));
  return {
    step: view.steps,
    time: view.now,
    timers: Object.fromEntries(view.nodes.flatMap(electionTimer)),
    matched: Object.fromEntries(view.nodes.flatMap(matchIndexes)),
    committed: view.committed,
    ...(view.nodes.some(tracksCommits) && { commitWords: view.commit_words ?? RAFT_COMMIT_WORDS }),
    nodes: markJoiningNodes(view).map((card) => ({
      ...frameNode(card, view),
      ...(showsConfigurations && { configuration: configurationOf(card) }),
    })),
    clients: view.clients.map((client) => ({
      ...frameClient(client),
      ...readOf(client.id, view),
      ...(view.disconnected_clients?.includes(client.id) && { isDisconnected: true }),
    })),
    messages: view.messages.map((message) => frameMessage(message, carried.get(message.id))),
    cuts: view.links.filter((link) => link.cut).map(({ from, to }) => `${from}->${to}`),
    // A field that says nothing is left out, here and below, which keeps recordings small.
    ...(view.rules?.length && { rules: view.rules }),
    ...(waitingClients > MAX_WAITING && { isCrowded: true }),
    ...(pointers.length > 0 && { pointers: pointers.map((pointer) => withIndexes(pointer, view)) }),
  };
}

/**
 * Adds the leader's nextIndex or matchIndex for each follower to a pointer (a highlight) of that kind. Frames have
 * these indexes only while a scene highlights them, because they change with nearly every message.
 *
 * @param {Pointer} pointer
 * @param {View} view
 * @returns {FramePointer}
 */
function withIndexes(pointer, view) {
  const { kind, nodes } = pointer;
  if (kind !== 'nextIndex' && kind !== 'matchIndex') return pointer;

  const leader = view.nodes.find(({ id, up }) => id === nodes[0] && up);
  const peers = leader?.node.peers ?? [];
  const indexes = peers.map(({ node, next, matched }) => [node, kind === 'nextIndex' ? next : matched]);
  return { ...pointer, indexes: Object.fromEntries(indexes) };
}

/**
 * A node's election timer as an entry for `Frame.timers`. Empty unless the node is a running follower or candidate.
 *
 * @param {NodeCard} card
 * @returns {[string, [number, number]][]}
 */
function electionTimer({ id, up, timers, node }) {
  const canStartElection = node.mark === ROLE_MARK.follower || node.mark === ROLE_MARK.candidate;
  const timer = up && canStartElection && timers.find(({ name }) => name === 'election');
  return timer ? [[id, [timer.started, timer.due]]] : [];
}

/** @param {NodeCard} card */
const matchIndexes = ({ id, node }) => node.peers.map((peer) => [`${id}->${peer.node}`, peer.matched]);

/**
 * A node of a view as a node of a frame.
 *
 * @param {NodeCard & { omitted_keys?: number }} card
 * @param {View} view
 * @returns {FrameNode}
 */
function frameNode(card, view) {
  const { id, name, up, paused, node } = card;
  const isLeader = up && node.mark === ROLE_MARK.leader;
  const isOutside = !isLeader && !isMember(card, view);
  // A node that is no member but has a log was a member once.
  const wasRemoved = isOutside && node.mark === 'absent' && node.last_slot > 0;
  return {
    id,
    name,
    role: wasRemoved ? 'removed' : node.role,
    mark: node.mark,
    epoch: node.epoch,
    isUp: up,
    isPaused: paused,
    isDeposed: isLeader && isDeposed(card, view),
    isBroken: isOffender(id, view),
    ...(isOutside && { isOutside }),
    counts: up ? countsOf(card) : [],
    vote: node.vote,
    first: node.first_slot,
    last: node.last_slot,
    entries: node.slots.map((slot) => ({
      ...frameEntry(slot),
      ...(slot.content?.type === 'put' && { key: slot.content.key }),
      ...(slot.committed && view.refused?.includes(slot.index) && { isRefused: true }),
      ...retryOf(slot, view),
    })),
    ...snapshotsOf(card),
    ...(tracksCommits(card) && { commitIndex: node.committed }),
    store: storeOf(card),
    omittedKeys: card.omitted_keys,
    ...repairOf(id, view),
  };
}

/**
 * @param {NodeCard} card
 * @returns {Pair[] | undefined}
 */
function storeOf({ node, timestamps }) {
  const stamps = new Map(timestamps);
  return node.store?.map(([key, value]) => ({ key, value, ...(stamps.has(key) && { stamp: stamps.get(key) }) }));
}

/** @param {NodeCard} card */
const configurationOf = (card) =>
  quorumsOf(card)
    .filter(({ voters }) => voters.length > 0)
    .reverse();

/**
 * Whether a node has broken the violated invariant. The first claim of a violation is about the offender, and the
 * others are evidence, unless they have the same value, as those of two leaders in one term do.
 *
 * @param {string} id
 * @param {Pick<View, 'violation'>} view
 */
export function isOffender(id, { violation }) {
  const claims = violation?.claims.filter(({ node }) => node) ?? [];
  return claims.some(({ node, value }) => node === id && value === claims[0].value);
}

/**
 * @param {NodeCard['node']['slots'][number]} slot
 * @param {View} view
 * @returns {Pick<Entry, 'retry'> | undefined}
 */
function retryOf({ index, epoch }, { retries }) {
  const found = retries?.find((retry) => retry.slot === index && retry.epoch === epoch.number);
  return found && { retry: { first: found.first, isSkipped: found.is_skipped } };
}

/**
 * Whether a node is a voter or a learner in the configuration of the best-informed node. In a protocol without
 * membership changes, every node is a member.
 *
 * @param {NodeCard} card
 * @param {View} view
 */
function isMember({ id }, view) {
  const observer = findObserver(view);
  if (!observer?.lists_members) return true;
  const members = [...observer.node.quorums.flat(), ...observer.node.learners];
  return members.length === 0 || members.includes(id);
}

/**
 * @param {NodeCard['node']['slots'][number]} slot
 * @returns {Entry}
 */
export function frameEntry({ index, epoch, text, content, kind, digest, committed }) {
  const words = wordsOf(text, kind === 'empty' ? { type: 'noop' } : content);
  return { index, epoch, digest, isCommitted: committed, ...words, ...meaningOf(content) };
}

/**
 * The snapshot of a node, in the form of a log entry, and the progress of a snapshot that it is receiving.
 *
 * @param {NodeCard} card
 * @returns {Pick<FrameNode, 'snapshot' | 'incoming'>}
 */
function snapshotsOf({ node, incoming_snapshot: incoming }) {
  const { snapshot, first_slot: first } = node;
  /** @type {Pick<FrameNode, 'snapshot' | 'incoming'>} */
  const result = {};
  // A node can keep entries that its snapshot also covers. Only those that it has dropped are drawn as the snapshot.
  if (snapshot && first > 1) {
    result.snapshot = {
      index: first - 1,
      text: `1–${snapshot.slot}`,
      digest: `snapshot ${snapshot.slot} ${first}`,
      epoch: snapshot.epoch,
      isCommitted: true,
    };
  }
  if (incoming && incoming.total > 0) {
    result.incoming = { index: incoming.slot, percent: Math.floor((100 * incoming.received) / incoming.total) };
  }
  return result;
}

/**
 * The leader that is repairing a follower's log, with its nextIndex. Of two such leaders, the one with the higher epoch
 * is chosen, since it will prevail.
 *
 * @param {string} id of the follower
 * @param {View} view
 * @returns {Pick<FrameNode, 'repair'> | undefined}
 */
function repairOf(id, { repairs = [], nodes }) {
  const epochOf = (/** @type {string} */ leader) => nodes.find((card) => card.id === leader)?.node.epoch?.number ?? 0;
  const own = repairs.filter(({ follower }) => follower === id);
  const [latest] = own.sort((a, b) => epochOf(b.leader) - epochOf(a.leader));
  return latest && { repair: { leader: latest.leader, next: latest.next } };
}

/**
 * Whether a leader has lost its quorum, or another leader has a higher epoch.
 *
 * @param {NodeCard} leader
 * @param {View} view
 */
function isDeposed(leader, view) {
  const epoch = leader.node.epoch?.number ?? 0;
  const isNewerLeader = (/** @type {NodeCard} */ { up, node }) =>
    up && node.mark === ROLE_MARK.leader && (node.epoch?.number ?? 0) > epoch;
  // The page that watches real nodes cannot know who reaches whom, and leaves `reaches_quorum` out.
  return leader.reaches_quorum === false || view.nodes.some(isNewerLeader);
}

/**
 * The tallies of a node, one for each group of voters: a candidate's votes, or the nodes that store a leader's first
 * uncommitted entry. An entry of an earlier epoch is not counted, since its number of copies does not commit it (Raft
 * §5.4.2).
 *
 * @param {NodeCard} card
 * @returns {Count[]}
 */
function countsOf(card) {
  const { id, node } = card;
  // The view has the new voters first.
  const groups = [...quorumsOf(card)].reverse();
  const countGroups = (/** @type {string[]} */ granted, /** @type {string[]} */ refused) =>
    groups.map(({ voters, needed }) => ({
      voters,
      granted: voters.filter((voter) => granted.includes(voter)),
      refused: voters.filter((voter) => refused.includes(voter)),
      needed,
    }));
  if (node.mark === ROLE_MARK.candidate && node.tally) {
    const { voters, granted, refused, needed } = node.tally;
    return groups.length < 2 ? [{ voters, granted, refused, needed }] : countGroups(granted, refused);
  }
  if (node.mark !== ROLE_MARK.leader) return [];
  const own = node.slots.filter(({ epoch }) => epoch.number === node.epoch?.number);
  const firstUncommitted = own.find(({ index }) => index > node.committed);
  // During a membership change, both counts stay in sight even if all entries are committed.
  const isJoint = groups.length > 1;
  const next = firstUncommitted ?? (isJoint ? own.at(-1) : undefined);
  if (!next) return [];
  const stored = node.peers.filter(({ matched }) => matched >= next.index).map((peer) => peer.node);
  // The leader's own copy counts once it is on disk.
  if ((node.durable ?? node.last_slot) >= next.index) stored.push(id);
  return countGroups(stored, []).map((count) => ({ ...count, index: next.index }));
}

/**
 * What a client shows: the request that it waits for, or else its last request with the answer.
 *
 * @param {ClientCard} client
 * @returns {FrameClient}
 */
function frameClient({ id, running, last, leader }) {
  const to = running?.to ?? leader;
  if (running) {
    const request = wordsOf(running.text, running.content).text;
    const wanted = running.content?.type === 'get' && { wanted: running.content.key };
    return { id, to, request, ...meaningOf(running.content), ...wanted };
  }
  if (!last) return { id, to };
  const { content, outcome, phrase } = last;
  const request = wordsOf(last.text, content).text;
  const client = { id, to, request, ...meaningOf(content) };
  if (last.ok) {
    const hasReadValue = content?.type === 'get' && outcome?.type === 'value';
    if (!hasReadValue) return { ...client, isOk: true, answer: request };
    return { ...client, isOk: true, answer: `${content.key}=${outcome.value}`, value: outcome.value };
  }
  const failure = wordsOf(last.answer, outcome).text;
  const subject = outcome?.type === 'key_not_found' ? outcome.key : request;
  return { ...client, isOk: false, failure, cause: meaningOf(outcome, phrase), answer: `${subject} ${failure}` };
}

/**
 * @param {string} id of a client
 * @param {View} view
 * @returns {Pick<FrameClient, 'read'> | undefined}
 */
function readOf(id, { reads }) {
  const found = reads?.find(({ client }) => client === id);
  return found && { read: { node: found.node, key: found.key } };
}

/**
 * A message of a view as a message of a frame.
 *
 * @param {Message} message
 * @param {NonNullable<View['carried_slots']>[number]['runs']} [carried] its log entries, grouped by epoch
 * @returns {FrameMessage}
 */
export function frameMessage(message, carried) {
  const { id, from, to, label, content, phrase, epoch, lost, held } = message;
  const kind = messageKind(message);
  return {
    id,
    from,
    to,
    kind,
    epoch: kind === 'entry' ? undefined : epoch,
    runs: carried?.map((run) => ({
      epoch: run.epoch,
      count: run.count,
      ...wordsOf(run.text, run.content),
      ...meaningOf(run.content),
    })),
    isVote: message.kind === 'RequestVoteReply' || undefined,
    isLost: lost !== undefined,
    isHeld: held,
    ...wordsOf(label, content),
    ...meaningOf(content, phrase),
  };
}

/**
 * The kind of a message, derived from the shape that its protocol gives it. A `tag` is a message from or to a client.
 *
 * @param {Message} message
 * @returns {MessageKind}
 */
function messageKind({ shape, reply, sign }) {
  if (shape === 'tag') return reply ? 'answer' : 'request';
  if (reply) return sign === 'minus' ? 'no' : 'yes';
  /** @type {Record<string, MessageKind>} */
  const kinds = { triangle: 'ask', square: 'entry', dot: 'ping', block: 'snapshot' };
  return kinds[shape] ?? 'other';
}
