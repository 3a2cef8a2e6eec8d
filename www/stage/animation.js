// Turns the frames of a scene into dated changes: when each message leaves and arrives, and when each node changes.
//
// The simulation's own times do not matter here. A message that causes something arrives before it, what is sent
// together flies together, and everything rests at the end. All times are milliseconds from the start of the scene. So
// the picture of any time can be computed: forwards, backwards or as a still.

import { findPartitions } from '../model/partitions.js';
import { trackTimer } from './timers.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').FrameClient} FrameClient */
/** @typedef {import('./frame.js').FrameMessage} FrameMessage */
/** @typedef {import('./frame.js').Entry} Entry */
/** @typedef {import('./frame.js').Count} Count */

/**
 * A value that changes at some times. The first change is at -Infinity.
 *
 * @template T
 * @typedef {{ at: number, value: T }[]} Track
 */

/**
 * An entry in the log of a node, from when it appears until it is overwritten.
 *
 * @typedef {object} StoredEntry
 * @property {string} node
 * @property {Entry} entry
 * @property {number} from
 * @property {number} until Infinity if it stays
 * @property {number} committedAt Infinity if it is not committed in this scene
 * @property {number} refusedAt when the store refuses its command
 * @property {number} fusedAt when a snapshot replaces it
 * @property {boolean} isSnapshot
 */

/**
 * @typedef {object} Flight
 * @property {FrameMessage} message
 * @property {number} from when it appears
 * @property {number} start
 * @property {number} end
 * @property {boolean} isLost whether it disappears on its way
 * @property {boolean} isWaiting whether it is still on its way when the scene ends
 * @property {boolean} isResumed whether it was already on its way when the scene began
 * @property {boolean} isCounted whether it is a yes that the receiver counts
 * @property {number} place among the answers that the receiver counts, from 0
 */

/**
 * @typedef {{ groups: string[][], cuts: string[] }} Network `groups` are the partitions; one group if there are none
 */

/**
 * @typedef {object} Animation
 * @property {number} duration
 * @property {number} pace above 1 if a long scene plays faster: all other times here are `pace` times the real ones
 * @property {Track<Frame>} frames when each step shows, in the order of the steps
 * @property {Map<string, Track<FrameNode>>} nodes
 * @property {Map<string, import('./timers.js').TimerTrack>} timers
 * @property {Map<string, Track<FrameClient>>} clients those that are in sight
 * @property {Track<Network>} network
 * @property {Track<number>} committed
 * @property {StoredEntry[]} entries
 * @property {Flight[]} flights
 * @property {boolean} isCrowded whether one of its frames is
 */

/**
 * How a scene is shown, if not as part of a story.
 *
 * @typedef {object} Look
 * @property {boolean} [isSteady] as a cluster that just runs: with every heartbeat, and without a pause before or after
 *   it
 * @property {boolean} [showsAll] whether no heartbeat and no reply is left out
 * @property {boolean} [showsClient] whether the first client is there before its first request
 * @property {string} [clientName] in place of its number, if one client stands for many
 * @property {(canvas: import('./canvas.js').Canvas) => void} [paintMore] adds marks; paint-hints.js reads the next
 *   three
 * @property {boolean} [hasLabels] whether grey words name the marks
 * @property {string} [callout] an invitation above the leader
 * @property {string} [calloutNode] the node that it points at instead
 * @property {number} [maxDuration] milliseconds in which the scene must end
 * @property {number} [startsAt] milliseconds of the scene that are skipped
 */

/** The longest scene, in milliseconds. Longer ones play faster. */
export const MAX_DURATION = 5000;
/** The sentence changes this long before anything moves. */
const LEAD_IN = 300;
const FLIGHT = 700;
export const LANDING = 250;
/** Messages arrive at a node at least this far apart: else the count seems to jump. */
const LANDING_GAP = 260;
/** Between two changes that have nothing to do with each other. */
const PAUSE = 250;
export const RISE = 700;
export const DROP = 430;
export const STRIKE = 750;
export const SLIDE = 900;
const CANYON = 800;
const ROLE_CHANGE = 350;
export const FUSE = 700;
/** An election timer takes this long to run out. */
const TIMEOUT = 1000;
/** A count that has reached its majority stays this long before the next one begins. */
const FULL_COUNT = 600;
/** From one round of heartbeats to the next: in a steady cluster, and in a story. */
const STEADY_BEAT = 2000;
const BEAT = 1400;

/**
 * The last change of a track up to a time.
 *
 * @template T
 * @param {Track<T>} track
 * @param {number} time
 */
export function changeAt(track, time) {
  let i = track.length - 1;
  while (i > 0 && track[i].at > time) i -= 1;
  return { at: track[i].at, value: track[i].value, before: track[Math.max(0, i - 1)].value };
}

/**
 * @param {Frame[]} frames one before the scene, and one after each of its steps
 * @param {Look} [look]
 * @returns {Animation}
 */
export function animate(frames, look = {}) {
  const director = new Director(frames, look);
  for (let i = 1; i < frames.length; i++) director.add(frames[i - 1], frames[i]);
  return director.finish();
}

const NEW_FLIGHT = { isLost: false, isWaiting: true, isResumed: false, isCounted: false, place: 0 };

/** Assigns times to the steps of a scene. */
class Director {
  #look;
  /** @type {import('./timers.js').TimedStep[]} */
  #steps;
  /** @type {Map<string, Track<FrameNode>>} */
  #nodes;
  /** @type {Map<string, Track<FrameClient>>} */
  #clients;
  /** @type {Track<Network>} */
  #network;
  /** @type {Track<number>} */
  #committed;
  /** @type {StoredEntry[]} */
  #entries = [];
  /** @type {Map<string, Flight>} */
  #flights = new Map();
  /** Messages that are not shown. They take no time. @type {Set<string>} */
  #hidden = new Set();
  /** When the last message arrived at each process. @type {Map<string, number>} */
  #landed = new Map();
  #shownPings;
  #nextBeat = 0;
  /** When everything so far is over. */
  #restsAt;
  /** When the messages of the scene before fly on, all together. @type {number | undefined} */
  #resumesAt;
  /** What each node has counted. It stays visible after the node has won or committed. @type {Map<string, Count[]>} */
  #counts;

  /**
   * @param {Frame[]} frames
   * @param {Look} look
   */
  constructor(frames, look) {
    const [first] = frames;
    const start = -Infinity;
    this.#look = look;
    this.#restsAt = look.isSteady ? 0 : LEAD_IN;
    this.#steps = [{ at: start, frame: first }];
    this.#nodes = new Map(first.nodes.map((node) => [node.id, [{ at: start, value: node }]]));
    this.#clients = new Map(first.clients.map((client) => [client.id, [{ at: start, value: client }]]));
    this.#counts = new Map(first.nodes.map((node) => [node.id, node.counts]));
    this.#network = [{ at: start, value: networkOf(first) }];
    this.#committed = [{ at: start, value: first.committed }];
    for (const { id, snapshot, entries } of first.nodes) {
      if (snapshot) this.#store(id, snapshot, start, { isSnapshot: true });
      for (const entry of entries) this.#store(id, entry, start);
    }
    this.#shownPings = findShownPings(frames, look);
    for (const message of first.messages) if (!message.isLost) this.#resume(message);
  }

  /**
   * @param {string} node
   * @param {Entry} entry
   * @param {number} from
   */
  #store(node, entry, from, { isSnapshot = false } = {}) {
    const [committedAt, refusedAt] = [entry.isCommitted, entry.isRefused].map((is) => (is ? from : Infinity));
    this.#entries.push({ node, entry, from, until: Infinity, fusedAt: Infinity, committedAt, refusedAt, isSnapshot });
  }

  /**
   * @param {Frame} before
   * @param {Frame} after
   */
  add(before, after) {
    const remaining = new Map(after.messages.map((message) => [message.id, message]));
    const known = new Set(before.messages.map(({ id }) => id));
    const arrived = before.messages.filter(({ id, isLost }) => !isLost && !remaining.has(id));
    const lost = after.messages.filter(
      (message) => message.isLost && !before.messages.find(({ id, isLost }) => id === message.id && isLost),
    );
    const sent = after.messages.filter(({ id }) => !known.has(id));
    const expired = arrived[0] ? undefined : findExpired(before, after);
    let at = arrived[0] ? this.#land(arrived[0]) : this.#restsAt;
    // A timer that ends while messages fly follows them closely, as in a split vote.
    if (expired && !before.messages.some(({ id }) => this.#flights.get(id)?.isWaiting)) at += TIMEOUT;
    else if (!arrived[0] && hasVisibleChange(before, after)) at += PAUSE;
    else if (!arrived[0] && sent.some(({ id }) => this.#shownPings.has(id))) {
      at = Math.max(at, this.#nextBeat);
      this.#nextBeat = at + (this.#look.isSteady ? STEADY_BEAT : BEAT);
    }
    if (!arrived[0] && at > this.#restsAt) this.#resumesAt = undefined;
    this.#steps.push({ at, frame: after, expired });
    if (arrived[0]) at += this.#showFullCount(arrived[0], before, after, at);
    const nodes = after.nodes.map((node) => this.#withCounts(node, arrived[0]));
    const settled = this.#change(before, { ...after, nodes }, at);
    for (const message of sent) this.#send(message, settled, arrived[0]);
    for (const { id } of lost) {
      const flight = this.#flights.get(id);
      if (!flight) continue;
      flight.isLost = true;
      flight.isWaiting = false;
      if (flight.isResumed) flight.start = this.#restsAt;
      flight.end = flight.start + FLIGHT;
      this.#restsAt = Math.max(this.#restsAt, flight.end + LANDING);
    }
    this.#restsAt = Math.max(this.#restsAt, settled);
  }

  /**
   * Lets a message arrive.
   *
   * @param {FrameMessage} message
   * @returns {number} when its receiver reacts
   */
  #land(message) {
    const flight = this.#flights.get(message.id);
    const last = this.#landed.get(message.to) ?? -Infinity;
    if (!flight) return Math.max(this.#hidden.has(message.id) ? this.#restsAt - FLIGHT : 0, last, LEAD_IN);
    const earliest = flight.isResumed ? (this.#resumesAt ??= this.#restsAt) + FLIGHT / 2 : flight.start + FLIGHT;
    flight.end = Math.max(earliest, last + LANDING_GAP);
    if (flight.isResumed) flight.start = flight.end - FLIGHT / 2;
    flight.isWaiting = false;
    this.#landed.set(message.to, flight.end);
    const count = this.#counts.get(message.to)?.find((each) => withYes(each, message) !== each);
    flight.isCounted = count !== undefined;
    flight.place = count?.granted.length ?? 0;
    return flight.end + LANDING;
  }

  /**
   * The yes that completes a count may start the next one in the same step. Then the full count shows first.
   *
   * @param {FrameMessage} message
   * @param {Frame} before
   * @param {Frame} after
   * @param {number} at
   * @returns {number} for how long
   */
  #showFullCount(message, before, after, at) {
    const track = this.#nodes.get(message.to);
    const node = after.nodes.find(({ id }) => id === message.to);
    if (!track || !node?.counts.length || !this.#flights.get(message.id)?.isCounted) return 0;
    const old = track[track.length - 1];
    const counts = old.value.counts.map((count) => withYes(count, message));
    const isFull = counts.every(({ granted, needed }) => granted.length >= needed);
    const isDecided = after.committed > before.committed || node.mark !== old.value.mark;
    if (!isFull || !isDecided) return 0;
    track.push({ at: Math.max(at, old.at), value: { ...old.value, counts } });
    return FULL_COUNT;
  }

  /**
   * The node with its count. When a node has won or committed, it stops counting: the count stays, and counts later
   * answers. The two majorities that end a change of members stay until another node stores the next entry.
   *
   * @param {FrameNode} node
   * @param {FrameMessage | undefined} message what the node has just received, perhaps
   */
  #withCounts(node, message) {
    let counts = node.counts;
    const old = this.#counts.get(node.id) ?? [];
    const isHeld = old.length > 1 && counts.length === 1 && counts[0].granted.every((id) => id === node.id);
    if ((counts.length === 0 || isHeld) && node.isUp && node.mark === 'crown') {
      const isCounted = message?.to === node.id && (isHeld || this.#flights.has(message.id));
      counts = old.map((count) => (isCounted ? withYes(count, message) : count));
    }
    this.#counts.set(node.id, counts);
    return counts === node.counts ? node : { ...node, counts };
  }

  /**
   * Writes down what a step changed.
   *
   * @param {Frame} before
   * @param {Frame} after
   * @param {number} at
   * @returns {number} when the changes are over
   */
  #change(before, after, at) {
    let end = at;
    const lasts = (/** @type {number} */ duration) => (end = Math.max(end, at + duration));
    for (const node of after.nodes) {
      const track = this.#nodes.get(node.id);
      if (!track) {
        this.#nodes.set(node.id, [{ at, value: node }]);
        continue;
      }
      const old = track[track.length - 1].value;
      if (sameNode(old, node)) continue;
      track.push({ at, value: node });
      // No message overtakes this change.
      this.#landed.set(node.id, Math.max(this.#landed.get(node.id) ?? -Infinity, at - LANDING));
      if (old.mark !== node.mark || old.isUp !== node.isUp || old.epoch?.text !== node.epoch?.text) lasts(ROLE_CHANGE);
      lasts(this.#changeLog(old, node, at));
    }
    for (const client of after.clients) {
      const track = this.#clients.get(client.id) ?? [];
      if (track.length > 0 && sameClient(track[track.length - 1].value, client)) continue;
      track.push({ at, value: client });
      this.#clients.set(client.id, track);
    }
    if (before.cuts.join() !== after.cuts.join()) {
      this.#network.push({ at, value: networkOf(after) });
      lasts(SLIDE + CANYON);
    } else if (before.nodes.length !== after.nodes.length) {
      this.#network.push({ at, value: networkOf(after) });
      lasts(SLIDE);
    }
    if (after.committed > before.committed) {
      this.#committed.push({ at, value: after.committed });
      lasts(RISE);
    }
    return end;
  }

  /**
   * @param {FrameNode} old
   * @param {FrameNode} node
   * @param {number} at
   * @returns {number} how long it takes
   */
  #changeLog(old, node, at) {
    let duration = 0;
    const entries = new Map(node.entries.map((entry) => [entry.index, entry]));
    const stored = this.#entries.filter(
      (each) => each.node === node.id && each.until === Infinity && each.fusedAt === Infinity,
    );
    const isNewSnapshot = node.snapshot && node.snapshot.digest !== old.snapshot?.digest;
    const isOverwritten = (/** @type {StoredEntry} */ { entry: { index, digest, epoch } }) => {
      const now = entries.get(index);
      // In Paxos, an acceptor can accept the same command again in a higher ballot.
      const isOther = now !== undefined && (now.digest !== digest || now.epoch.text !== epoch.text);
      return index >= node.first && (index > node.last || isOther);
    };
    for (const each of stored) {
      if (isOverwritten(each)) {
        each.until = at;
        duration = STRIKE;
      } else if (isNewSnapshot && each.entry.index < node.first) each.fusedAt = at;
      const { isCommitted, isRefused } = (each.until === Infinity && entries.get(each.entry.index)) || {};
      if (isCommitted) each.committedAt = Math.min(each.committedAt, at);
      if (isRefused) each.refusedAt = Math.min(each.refusedAt, at);
    }
    if (node.snapshot && isNewSnapshot) this.#store(node.id, node.snapshot, at, { isSnapshot: true });
    const kept = new Set(stored.filter((each) => each.until === Infinity).map(({ entry }) => entry.index));
    const added = node.entries.filter(({ index }) => !kept.has(index));
    for (const entry of added) {
      // What was out of the window before is not new.
      const isNew = entry.index > old.last || duration > 0;
      this.#store(node.id, entry, isNew ? at + duration : -Infinity);
    }
    const hasGrown = added.some(({ index }) => index > old.last) || duration > 0;
    return Math.max(hasGrown ? duration + DROP : 0, isNewSnapshot ? FUSE : 0);
  }

  /**
   * @param {FrameMessage} message
   * @param {number} start
   * @param {FrameMessage | undefined} cause the message that it answers
   */
  #send(message, start, cause) {
    const isQuiet = message.kind === 'yes' && cause !== undefined && this.#isQuiet(cause) && !this.#look.showsAll;
    if (isQuiet || (message.kind === 'ping' && !this.#shownPings.has(message.id))) {
      this.#hidden.add(message.id);
      return;
    }
    const end = start + FLIGHT;
    this.#flights.set(message.id, { message, from: start, start, end, ...NEW_FLIGHT });
    this.#restsAt = Math.max(this.#restsAt, start + FLIGHT / 2);
  }

  /**
   * A message of an earlier scene rests in the air until something happens to it.
   *
   * @param {FrameMessage} message
   */
  #resume(message) {
    const { id, kind, to } = message;
    // A yes that nobody counts probably answers a heartbeat, and the scene before has left it out.
    const isStray = kind === 'yes' && !this.#counts.get(to)?.length && !this.#look.showsAll;
    if (kind === 'ping' ? !this.#shownPings.has(id) : isStray && this.#look.isSteady) this.#hidden.add(id);
    else {
      const from = isStray ? Infinity : 0;
      this.#flights.set(id, { message, from, start: 0, end: FLIGHT, ...NEW_FLIGHT, isResumed: true });
    }
  }

  /** @param {FrameMessage} message */
  #isQuiet(message) {
    return message.kind === 'ping' || this.#hidden.has(message.id);
  }

  /**
   * When an entry was committed. Another node may store it only after that.
   *
   * @param {StoredEntry} stored
   */
  #committedAt({ entry, committedAt }) {
    const change = this.#committed.find(({ value }) => value >= entry.index);
    return Math.max(committedAt, change?.at ?? committedAt);
  }

  /** @returns {Animation} */
  finish() {
    const { isSteady, showsClient, maxDuration } = this.#look;
    const entries = this.#entries.map((each) => ({ ...each, committedAt: this.#committedAt(each) }));
    const flights = [...this.#flights.values()].map((each) => ({ ...each, from: Math.min(each.from, each.start) }));
    const ends = [
      ...entries.map(({ from, committedAt }) => Math.max(committedAt, from + DROP) + RISE),
      ...flights.map(({ end, isResumed }) => (isResumed ? 0 : end)),
    ];
    const rest = Math.max(this.#restsAt + PAUSE, ...ends.filter(Number.isFinite), isSteady ? this.#nextBeat : 0);
    const total = flights.some(({ isWaiting }) => isWaiting) ? Math.max(rest, FLIGHT) : rest;
    const duration = isSteady ? total : Math.min(MAX_DURATION, maxDuration || Infinity, total);
    const isInSight = (/** @type {[string, Track<FrameClient>]} */ [, track], /** @type {number} */ i) =>
      track.some(({ value }) => value.request) || (i === 0 && (isSteady || showsClient));
    let shown = -Infinity;
    return {
      duration,
      pace: total / duration,
      frames: this.#steps.map(({ at, frame }) => ({ at: (shown = Math.max(shown, at)), value: frame })),
      nodes: this.#nodes,
      timers: new Map([...this.#nodes.keys()].map((id) => [id, trackTimer(id, this.#steps, total)])),
      clients: new Map([...this.#clients].filter(isInSight)),
      ...{ network: this.#network, committed: this.#committed, entries, flights },
      isCrowded: this.#steps.some(({ frame }) => frame.isCrowded),
    };
  }
}

/**
 * A count after a message.
 *
 * @param {Count} count
 * @param {FrameMessage} message
 */
const withYes = (count, { kind, from }) =>
  kind === 'yes' && count.voters.includes(from) && !count.granted.includes(from)
    ? { ...count, granted: [...count.granted, from] }
    : count;

/**
 * The node that starts an election in a step without a message.
 *
 * @param {Frame} before
 * @param {Frame} after
 */
const findExpired = (before, after) =>
  after.nodes.find(
    ({ id, isUp, mark }) =>
      isUp &&
      ['seeking', 'crown'].includes(mark) &&
      before.timers[id] &&
      `${before.timers[id]}` !== `${after.timers[id]}`,
  )?.id;

/**
 * Heartbeats would bury a story. So a scene shows those that change a role or are refused, and its last rounds only if
 * no other message flies.
 *
 * @param {Frame[]} frames
 * @param {Look} look
 */
function findShownPings(frames, { isSteady, showsAll }) {
  const rolesOf = (/** @type {Frame} */ { nodes }) => nodes.map(({ mark, epoch }) => mark + epoch?.text).join();
  const seen = new Set(frames[0].messages.filter(({ isLost }) => isLost).map(({ id }) => id));
  /** @type {FrameMessage[][]} */
  const rounds = [];
  /** @type {FrameMessage[]} */
  const causes = [];
  let isTold = false;
  frames.forEach((frame, i) => {
    const sent = frame.messages.filter(({ id }) => !seen.has(id) && seen.add(id));
    isTold ||= sent.some(isTelling);
    if (sent.some(({ kind }) => kind === 'ping')) rounds.push(sent);
    if (i === 0 || (rolesOf(frame) === rolesOf(frames[i - 1]) && !sent.some(({ kind }) => kind === 'no'))) return;
    causes.push(...frames[i - 1].messages.filter(({ id }) => !frame.messages.some((other) => other.id === id)));
  });
  const shown = isSteady || showsAll ? rounds : isTold ? [] : rounds.slice(-3);
  return new Set([...shown.flat(), ...causes].filter(({ kind }) => kind === 'ping').map(({ id }) => id));
}

/**
 * Whether a message is part of the story.
 *
 * @param {FrameMessage} message
 */
const isTelling = ({ kind }) => kind !== 'ping' && kind !== 'yes';

/**
 * @param {Frame} frame
 * @returns {Network}
 */
function networkOf({ nodes, cuts }) {
  const ids = nodes.map(({ id }) => id);
  const position = (/** @type {string[]} */ group) =>
    group.reduce((sum, id) => sum + ids.indexOf(id), 0) / group.length;
  // In this order the columns have the shortest ways.
  const groups = findPartitions(ids, new Set(cuts)).sort((a, b) => position(a) - position(b));
  return { groups: groups.length > 0 ? groups : [ids], cuts };
}

/**
 * @param {Frame} before
 * @param {Frame} after
 */
const hasVisibleChange = (before, after) =>
  before.committed !== after.committed ||
  before.cuts.join() !== after.cuts.join() ||
  before.nodes.length !== after.nodes.length ||
  after.nodes.some((node, i) => !sameNode(before.nodes[i], node)) ||
  after.clients.some((client, i) => !sameClient(before.clients[i], client));

/**
 * @param {FrameNode} a
 * @param {FrameNode} b
 */
const sameNode = (a, b) => a === b || JSON.stringify(a) === JSON.stringify(b);

/**
 * @param {FrameClient | undefined} a
 * @param {FrameClient} b
 */
const sameClient = (a, b) => a?.request === b.request && a?.answer === b.answer;
