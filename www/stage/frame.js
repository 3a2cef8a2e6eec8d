// A frame is what the stage shows of one moment: a small, neutral copy of a view.
//
// A recording is a list of frames, one for each step of the simulation. It is plain JSON: a live run produces it, and a
// file can contain it.

import { abbreviateMembers, findObserver, markJoiningNodes } from '../model/membership.js';

/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').NodeCard} NodeCard */
/** @typedef {import('../model/types.js').Message} Message */
/** @typedef {import('../model/types.js').ClientCard} ClientCard */
/** @typedef {import('../model/types.js').RoleMark} RoleMark */

/** @typedef {{ number: number, text: string }} Epoch what the vocabulary of the protocol calls an epoch */

/**
 * @typedef {object} Entry
 * @property {number} index from 1
 * @property {Epoch} epoch
 * @property {string} text `x=7`
 * @property {string[]} [labels] what the picture writes in place of `text`, from long to short
 * @property {string} digest entries with the same digest are equal
 * @property {boolean} isCommitted
 * @property {boolean} [isRefused] whether the store refused its command. The entry is committed all the same.
 * @property {{ first: number, isSkipped: boolean }} [retry] if the entry `first` has the same request, and whether a
 *   session keeps it from taking effect twice
 */

/**
 * What a node counts: answers to its candidacy, or nodes that store an entry.
 *
 * @typedef {{ voters: string[], granted: string[], refused: string[], needed: number }} Count
 */

/**
 * @typedef {object} FrameNode
 * @property {string} id
 * @property {string} name
 * @property {string} role
 * @property {RoleMark} mark
 * @property {Epoch} [epoch]
 * @property {boolean} isUp
 * @property {boolean} isPaused
 * @property {boolean} isDeposed whether it still leads, but has lost its majority
 * @property {boolean} isBroken whether it has broken a guarantee
 * @property {boolean} [isOutside] whether the cluster does not count it as a member, whatever it believes itself
 * @property {Count[]} counts during a change of members two: the old voters, then the new ones
 * @property {string} [vote]
 * @property {number} first the first entry that the log still has; a snapshot holds those before
 * @property {number} last
 * @property {Entry[]} entries the newest ones
 * @property {Entry} [snapshot] stands for all entries up to its index; its text is its range: `1–6`
 * @property {{ index: number, percent: number }} [incoming] a snapshot of which only parts have arrived
 * @property {string} values of the store: `x=1 y=4`
 */

/** @typedef {'entry' | 'ask' | 'yes' | 'no' | 'ping' | 'snapshot' | 'request' | 'answer' | 'other'} MessageKind */

/**
 * @typedef {object} FrameMessage
 * @property {string} id
 * @property {string} from
 * @property {string} to
 * @property {MessageKind} kind
 * @property {string} text
 * @property {string[]} [labels] as for an entry
 * @property {Epoch} [epoch]
 * @property {boolean} isLost
 * @property {boolean} isHeld whether it waits for a paused node
 */

/**
 * @typedef {object} FrameClient
 * @property {string} id
 * @property {string} [to] the node that it talks to
 * @property {string} [request]
 * @property {string} [wanted] the key whose value it waits for
 * @property {string} [answer] missing while it waits
 * @property {boolean} [isOk]
 * @property {string} [failure] the end of `answer` if it is not ok: `refused`, `not found`
 */

/**
 * @typedef {object} Frame
 * @property {number} step how many steps led to it
 * @property {number} time virtual microseconds
 * @property {Record<string, [started: number, due: number]>} timers the election timers that run, by node. They are not
 *   part of the nodes, which a recording repeats whenever they change.
 * @property {number} committed the highest index that any node has committed so far
 * @property {FrameNode[]} nodes
 * @property {FrameClient[]} clients
 * @property {FrameMessage[]} messages
 * @property {string[]} cuts directions of links: `n1->n3`
 * @property {number[]} [rules] the rules that fired in this step
 * @property {boolean} [isCrowded] whether so many clients wait that nobody could read their messages
 */

/** More clients that wait at once are a crowd. */
const MAX_WAITING = 4;

/**
 * @param {View} view
 * @returns {Frame}
 */
export function frameOf(view) {
  const cuts = view.links.filter((link) => link.cut).map(({ from, to }) => `${from}->${to}`);
  const cutSet = new Set(cuts);
  return {
    step: view.steps,
    time: view.now,
    timers: Object.fromEntries(view.nodes.flatMap(electionTimer)),
    committed: view.committed,
    nodes: markJoiningNodes(view).map((card) => frameNode(card, view, cutSet)),
    clients: view.clients.map(frameClient),
    messages: view.messages.map(frameMessage),
    cuts,
    ...(view.rules?.length && { rules: view.rules }),
    ...(view.clients.filter(({ running }) => running).length > MAX_WAITING && { isCrowded: true }),
  };
}

/**
 * @param {NodeCard} card
 * @returns {[string, [number, number]][]}
 */
function electionTimer({ id, up, timers, node }) {
  const timer = up && ['plain', 'seeking'].includes(node.mark) && timers.find(({ name }) => name === 'election');
  return timer ? [[id, [timer.started, timer.due]]] : [];
}

/**
 * @param {NodeCard} card
 * @param {View} view
 * @param {Set<string>} cuts
 * @returns {FrameNode}
 */
function frameNode(card, view, cuts) {
  const { id, name, up, paused, node } = card;
  const isLeader = up && node.mark === 'crown';
  const isOutside = !isLeader && !isMember(card, view);
  return {
    id,
    name,
    role: isOutside && node.mark === 'absent' && node.last_slot > 0 ? 'removed' : node.role,
    mark: node.mark,
    epoch: node.epoch,
    isUp: up,
    isPaused: paused,
    isDeposed: isLeader && !canReachMajority(card, view, cuts),
    isBroken: isOffender(id, view),
    ...(isOutside && { isOutside }),
    counts: up ? countsOf(card) : [],
    vote: node.vote,
    first: node.first_slot,
    last: node.last_slot,
    entries: node.slots.map((slot) => ({
      ...frameEntry(slot),
      ...(slot.committed && view.refused?.includes(slot.index) && { isRefused: true }),
      ...retryOf(slot, view),
    })),
    ...snapshotsOf(node),
    values: (node.store ?? []).map(([key, value]) => `${key}=${value}`).join(' '),
    ...(view.last_slot === 0 && storeAsEntries(node.store ?? [])),
  };
}

/**
 * The first claim of a violation is about the offender, and the others are evidence. Two leaders of one term claim the
 * same.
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
 * Whether the node that knows best counts a node as a member. Only Raft has members that change.
 *
 * @param {NodeCard} card
 * @param {View} view
 */
function isMember({ id }, view) {
  const node = findObserver(view)?.node;
  if (!node?.facts.some(({ name }) => name === 'members')) return true;
  const members = [...node.quorums.flat(), ...node.learners];
  return members.length === 0 || members.includes(id);
}

/**
 * @param {NodeCard['node']['slots'][number]} slot
 * @returns {Entry}
 */
export const frameEntry = ({ index, epoch, text, kind, digest, committed }) => ({
  ...{ index, epoch, digest, isCommitted: committed },
  ...wordsOf(kind === 'empty' ? 'noop' : text),
});

/**
 * @param {NodeCard['node']} node
 * @returns {Pick<FrameNode, 'snapshot' | 'incoming'>}
 */
function snapshotsOf({ snapshot, first_slot: first, facts }) {
  const arriving = facts.find(({ name }) => name === 'snapshot on its way');
  const [index, received, total] = arriving?.value.match(/\d+/g)?.map(Number) ?? [];
  const stone = { index: first - 1, text: `1–${snapshot?.slot}`, digest: `snapshot ${snapshot?.slot} ${first}` };
  return {
    ...(snapshot && first > 1 && { snapshot: { ...stone, epoch: snapshot.epoch, isCommitted: true } }),
    ...(total > 0 && { incoming: { index, percent: Math.floor((100 * received) / total) } }),
  };
}

/**
 * The text of an entry or a message, with shorter wordings if it is long.
 *
 * @param {string} content
 * @returns {{ text: string, labels?: string[] }}
 */
function wordsOf(content) {
  const text = content === 'noop' ? 'no-op' : requestText(content);
  const [, verb, rest] = /^(members|delete|up to) (.*)/.exec(text) ?? [];
  if (verb === 'delete') return { text, labels: [text, `del ${rest}`, `−${rest}`] };
  if (verb === 'up to') return { text, labels: [`1–${rest}`] };
  if (!verb) return { text };
  const [voters, learners] = rest.split(', ');
  const [before, after] = voters.split(' -> ').map(abbreviateMembers);
  if (after) {
    const numbers = `${before}→${after}`.replaceAll('n', '').replaceAll(' ', ',');
    return { text, labels: [`${before} → ${after}`, `${before}→${after}`, numbers, 'joint'] };
  }
  const labels = learners ? [`${before}, ${learners}`, learners] : [`voters ${before}`, before];
  return { text, labels: [...labels, 'config', 'cfg'] };
}

/**
 * Without logs, a column shows the store. Equal values have the same color.
 *
 * @param {[string, string][]} store
 */
function storeAsEntries(store) {
  const entries = store.map(([key, value], at) => {
    const text = `${key}=${value}`;
    const epoch = { number: value.charCodeAt(value.length - 1), text: '' };
    return { index: at + 1, epoch, text, digest: text, isCommitted: false };
  });
  return { last: entries.length, entries };
}

/**
 * `put x 7` as `x=7`.
 *
 * @param {string} text
 */
export function requestText(text) {
  const [verb, key, value] = text.split(' ');
  if (/^\d+ entries$/.test(text)) return `+${verb}`;
  if (verb === 'put' && value !== undefined) return `${key}=${value}`;
  if (verb === 'get' && key) return `${key}=?`;
  return text;
}

/**
 * Whether a leader can exchange messages with a majority, and no other leader has a higher epoch.
 *
 * @param {NodeCard} leader
 * @param {View} view
 * @param {Set<string>} cuts
 */
function canReachMajority(leader, view, cuts) {
  const epoch = leader.node.epoch?.number ?? 0;
  const isNewer = (/** @type {NodeCard} */ card) =>
    card.up && card.node.mark === 'crown' && (card.node.epoch?.number ?? 0) > epoch;
  if (view.nodes.some(isNewer)) return false;
  const reaches = (/** @type {string} */ id) => {
    const other = view.nodes.find((card) => card.id === id);
    const isOpen = !cuts.has(`${leader.id}->${id}`) && !cuts.has(`${id}->${leader.id}`);
    return id === leader.id || (other !== undefined && other.up && !other.paused && isOpen);
  };
  return leader.node.quorums.every((ids) => ids.filter(reaches).length >= quorumOf(leader.node, ids));
}

/**
 * How many of these voters a node needs: a majority, unless an injected bug lowers it.
 *
 * @param {NodeCard['node']} node
 * @param {string[]} voters
 */
function quorumOf({ facts, quorums }, voters) {
  const lowered = facts.find(({ name }) => name === 'quorum')?.value.match(/\d+(?= of)/g);
  return Number(lowered?.[quorums.indexOf(voters)] ?? Math.floor(voters.length / 2) + 1);
}

/**
 * What a node counts: answers to its own candidacy, or the nodes that store the next entry of a leader. An entry of an
 * earlier epoch is not counted, since its number of copies does not commit it (Raft §5.4.2).
 *
 * @param {NodeCard} card
 * @returns {Count[]}
 */
function countsOf({ id, node }) {
  // The view has the new voters first.
  const groups = [...node.quorums].reverse();
  const countGroups = (/** @type {string[]} */ granted, /** @type {string[]} */ refused) =>
    groups.map((ids) => ({
      voters: ids,
      granted: ids.filter((voter) => granted.includes(voter)),
      refused: ids.filter((voter) => refused.includes(voter)),
      needed: quorumOf(node, ids),
    }));
  if (node.mark === 'seeking' && node.tally) {
    const { voters, granted, refused, needed } = node.tally;
    return groups.length < 2 ? [{ voters, granted, refused, needed }] : countGroups(granted, refused);
  }
  if (node.mark !== 'crown') return [];
  const own = node.slots.filter(({ epoch }) => epoch.number === node.epoch?.number);
  // Both majorities stay in sight for as long as the change lasts.
  const next = own.find(({ index }) => index > node.committed) ?? (groups.length > 1 ? own.at(-1) : undefined);
  if (!next) return [];
  const stored = node.peers.filter(({ matched }) => matched >= next.index).map((peer) => peer.node);
  if ((node.durable ?? node.last_slot) >= next.index) stored.push(id);
  return countGroups(stored, []);
}

/**
 * @param {ClientCard} client
 * @returns {FrameClient}
 */
function frameClient({ id, running, last, leader }) {
  const to = running?.to ?? leader;
  const [verb, key] = (running ?? last)?.text.split(' ') ?? [];
  if (running) return { id, to, request: requestText(running.text), ...(verb === 'get' && { wanted: key }) };
  if (!last) return { id, to };
  const request = requestText(last.text);
  if (last.ok) {
    return {
      id,
      to,
      request,
      isOk: true,
      answer: verb === 'get' ? `${key}=${last.answer.replaceAll('"', '')}` : request,
    };
  }
  const failure = failureText(last.answer);
  return { id, to, request, isOk: false, failure, answer: `${failure === 'not found' ? key : request} ${failure}` };
}

/**
 * The errors of the store in few words.
 *
 * @param {string} answer
 */
const failureText = (answer) =>
  answer.replace(/^key already exists: .*/, 'refused').replace(/^key not found: .*/, 'not found');

/**
 * @param {Message} message
 * @returns {FrameMessage}
 */
export function frameMessage(message) {
  const { id, from, to, label, epoch, lost, held } = message;
  return {
    ...{ id, from, to },
    kind: messageKind(message),
    ...wordsOf(failureText(label)),
    epoch,
    isLost: lost !== undefined,
    isHeld: held,
  };
}

/**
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
