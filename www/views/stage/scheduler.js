// Assigns times to the steps of a scene. animation.js describes the result.
//
// The simulation's own times do not matter here. A message arrives before its effects show, messages that are sent
// together fly together, and all motion stops at the end.
//
// The order of the steps does matter: none begins to show before the one before it. So the picture always shows one
// step, and an action at that step keeps all that the user has seen.
//
// Messages have protocol-independent kinds: `ping` is a heartbeat, `ask` a request for votes, and `yes` and `no` are
// replies. A node's `counts` are its tallies of votes, or of the replicas of an entry.

import { findPartitions } from '../../core/model/partitions.js';
import { isFull, isNewYes, withCountKinds, withShownCounts, withYes } from './counts.js';
import { compareMessages, findExpiredTimer, hasVisibleChange, sameClient } from './frame-changes.js';
import { initialLog, recordLogChange } from './log-changes.js';
import { ROLE_MARK } from './role-marks.js';
import { sameData } from './same-data.js';
import { trackTimer } from './timers.js';
import {
  APPEND_MS,
  COMMIT_MS,
  FLIGHT_MS,
  FULL_COUNT_MS,
  HEARTBEAT_MS,
  LANDING_GAP_MS,
  LANDING_MS,
  LEAD_IN_MS,
  LOSS_GAP_MS,
  LOSS_MS,
  PAUSE_MS,
  ROLE_CHANGE_MS,
  SLIDE_MS,
  STEADY_HEARTBEAT_MS,
  TIMEOUT_MS,
  WALL_FADE_IN_MS,
} from './timing.js';

/** @import { Animation, Flight, Look, Network, Part, Shares, Track } from './animation.js' */
/** @import { Frame, FrameClient, FrameMessage, FrameNode } from './frame.js' */

/**
 * @typedef {object} Heartbeats
 * @property {Set<string>} shown the IDs of those that a scene shows
 * @property {Set<string>} inRejectedRounds those from a round in which a follower rejects one; the replies to them are
 *   shown too
 */

/** The longest scene, in milliseconds. Longer ones play faster. */
export const MAX_DURATION = 5000;

/** A message that rested in the air between two scenes has about half of its way left. */
const HALF_FLIGHT_MS = FLIGHT_MS / 2;

/**
 * Runs all steps of a scene through a `Scheduler`. If only a part is to play, the duration, the flights and the timers
 * are those of that part, while the tracks still cover the whole scene.
 *
 * @param {Frame[]} frames
 * @param {Look} look
 * @param {Heartbeats} heartbeats
 * @param {{ carried?: Shares, part?: Part }} options as for `animate`
 * @returns {Animation}
 */
export function schedule(frames, look, heartbeats, { carried, part }) {
  const scheduler = new Scheduler(frames, look, heartbeats, carried);
  const last = frames.length - 1;
  const addSteps = (/** @type {number} */ from, /** @type {number} */ to) => {
    for (let i = from; i < to; i++) scheduler.addStep(frames[i], frames[i + 1]);
  };
  const { from, to } = part ?? { from: 0, to: last };
  addSteps(0, from);
  if (part) scheduler.startPart(part.shares);
  addSteps(from, to);
  const motion = scheduler.endPart();
  addSteps(to, last);
  return { ...motion, ...scheduler.tracks() };
}

/** A message stays in flight until a later step delivers or loses it. */
const FLIGHT_DEFAULTS = {
  isLost: false,
  isInFlightAtEnd: true,
  isInFlightAtStart: false,
  isCounted: false,
  discIndex: 0,
};

/**
 * Lets a message appear that has been left out so far.
 *
 * @param {Flight} flight
 * @param {number} at
 */
function reveal(flight, at) {
  if (flight.appearsAt === Infinity) Object.assign(flight, { sentAt: at, appearsAt: at });
}

/**
 * A track whose value is there before the scene begins.
 *
 * @template T
 * @param {T} value
 * @returns {Track<T>}
 */
const startTrack = (value) => [{ at: -Infinity, value }];

/** Assigns times to the steps of a scene. */
class Scheduler {
  #look;
  /** @type {(import('./timers.js').TimedStep & { isEvent?: boolean })[]} */
  #steps;
  /** The index of the step with which the part to play starts, and its time. */
  #start = { index: 0, at: 0 };
  /** The last frame, with the counts that the picture shows. */
  #shownFrame;
  /** @type {Map<string, Track<FrameNode>>} */
  #nodes;
  /** @type {Map<string, Track<FrameClient>>} */
  #clients;
  #network;
  #entries;
  /** The messages that are shown, by ID. @type {Map<string, Flight>} */
  #flights = new Map();
  /** The IDs of the messages that are not shown. They take no time. @type {Set<string>} */
  #hidden = new Set();
  /** When the last message arrived at each node or client. @type {Map<string, number>} */
  #lastArrivals = new Map();
  #lastLossAt = -Infinity;
  #heartbeats;
  /** The earliest time for the next round of heartbeats. */
  #nextHeartbeatAt = 0;
  /** When all motion that is scheduled so far is over. */
  #idleAt;
  /** When all changes so far have begun. No later step may show before this. */
  #nextStepAt;
  /**
   * When the messages left over from the previous scene start moving again. They all do so together. @type {number |
   * undefined}
   */
  #resumesAt;

  /**
   * Starts every track with the state in the first frame, and takes over the messages that are in flight there.
   *
   * @param {Frame[]} frames
   * @param {Look} look
   * @param {Heartbeats} heartbeats
   * @param {Shares | undefined} carried
   */
  constructor(frames, look, heartbeats, carried) {
    const first = { ...frames[0], nodes: frames[0].nodes.map(withCountKinds) };
    this.#look = look;
    this.#idleAt = look.isSteady ? 0 : LEAD_IN_MS;
    this.#nextStepAt = this.#idleAt;
    this.#shownFrame = first;
    this.#steps = [{ at: -Infinity, frame: frames[0] }];
    this.#nodes = new Map(first.nodes.map((node) => [node.id, startTrack(node)]));
    this.#clients = new Map(first.clients.map((client) => [client.id, startTrack(client)]));
    this.#network = startTrack(networkOf(first));
    this.#entries = first.nodes.flatMap(initialLog);
    this.#heartbeats = heartbeats;
    for (const message of first.messages) {
      if (!message.isLost) this.#resume(message, frames[frames.length - 1], carried);
    }
  }

  /**
   * Schedules one step of the simulation: first its cause, such as the arrival of a message, then what it changes, then
   * the messages that it sends.
   *
   * @param {Frame} before
   * @param {Frame} after
   */
  addStep(before, after) {
    const { arrivals, sent, lost } = compareMessages(before, after);

    // The step shows once its cause is over, and once each message that it loses has come far enough to fall.
    const arrived = arrivals.at(0);
    const landing = this.#flightsOf(arrivals);
    const falling = this.#flightsOf(lost);
    const expired = arrived ? undefined : findExpiredTimer(before, after);
    const causedAt = arrived ? this.#timeOfArrival(arrived) : this.#timeWithoutMessage(before, after, sent, expired);
    const fallsAt = falling.map((flight) => this.#timeOfLoss(flight, before));
    const startsAt = Math.max(this.#nextStepAt, causedAt, ...fallsAt);
    for (const flight of landing) this.#land(flight, startsAt);

    const shown = { ...after, nodes: after.nodes.map((node) => this.#withShownCounts(node, after, arrived)) };
    const delay = arrived ? this.#showFullCount(arrived, before, shown, startsAt) : 0;
    const endsAt = this.#recordChanges(before, shown, startsAt + delay);

    for (const message of sent) this.#send(message, { sentAt: startsAt, start: endsAt }, arrived);
    for (const flight of this.#flightsOf(lost)) this.#lose(flight, startsAt);
    for (const flight of this.#flightsOf(after.messages.filter(({ isHeld }) => isHeld))) flight.heldAt ??= startsAt;

    // An event is a step with a visible effect. No later step may show before its changes begin.
    const movesMessage = landing.length + falling.length + this.#flightsOf(sent).length > 0;
    const isEvent = movesMessage || hasVisibleChange(this.#shownFrame, shown);
    this.#steps.push({ at: startsAt, frame: after, expired, isEvent });
    this.#shownFrame = shown;
    this.#idleAt = Math.max(this.#idleAt, endsAt);
    if (isEvent) this.#nextStepAt = startsAt + delay;
    // A wall must stand before it stops a message, and be gone before one passes.
    if (before.cuts.join() !== after.cuts.join()) this.#nextStepAt = endsAt;
  }

  /**
   * The flights of those messages that are shown.
   *
   * @param {FrameMessage[]} messages
   */
  #flightsOf(messages) {
    return messages.flatMap(({ id }) => this.#flights.get(id) ?? []);
  }

  /**
   * Finds the time for a step that no message causes, such as a timeout, a crash or a round of heartbeats. Such a step
   * waits until the stage is idle, and then for a delay that depends on its kind.
   *
   * @param {Frame} before
   * @param {Frame} after
   * @param {FrameMessage[]} sent in this step
   * @param {string | undefined} expired the node whose election timer runs out in this step
   * @returns {number} when the step shows
   */
  #timeWithoutMessage(before, after, sent, expired) {
    let at = this.#idleAt;
    const hasMessageInAir = before.messages.some(({ id }) => this.#flights.get(id)?.isInFlightAtEnd);
    // A timer that runs out while messages fly gets no time of its own. It follows them closely, as in a split vote.
    if (expired && !hasMessageInAir) {
      at += TIMEOUT_MS;
    } else if (hasVisibleChange(before, after)) {
      at += PAUSE_MS;
    } else if (sent.some(({ id }) => this.#heartbeats.shown.has(id))) {
      at = Math.max(at, this.#nextHeartbeatAt);
      this.#nextHeartbeatAt = at + (this.#look.isSteady ? STEADY_HEARTBEAT_MS : HEARTBEAT_MS);
    } else if (sent.length === 0) {
      // A step that changes and sends nothing at most loses a message, which need not wait until everything else is
      // over.
      return this.#nextStepAt;
    }
    // Messages left over from the previous scene that arrive after this step must not start moving before it.
    if (at > this.#idleAt) this.#resumesAt = undefined;
    return at;
  }

  /**
   * The earliest time at which the receiver of a message can react to it.
   *
   * @param {FrameMessage} message
   */
  #timeOfArrival({ id, to }) {
    const flight = this.#flights.get(id);
    const lastArrival = this.#lastArrivals.get(to) ?? -Infinity;
    // Nobody sees this message, so its effect need not wait for the motions that are still going on.
    if (!flight) return Math.max(this.#idleAt - FLIGHT_MS, lastArrival);

    // A message from the previous scene waits in midair until the stage is idle, and then flies the remaining half.
    if (flight.isInFlightAtStart) this.#resumesAt ??= this.#idleAt;
    const arrivesAt = flight.isInFlightAtStart ? Number(this.#resumesAt) + HALF_FLIGHT_MS : flight.start + FLIGHT_MS;
    return Math.max(arrivesAt, lastArrival + LANDING_GAP_MS) + LANDING_MS;
  }

  /**
   * The earliest time at which a message can be lost: when it is halfway, or has reached the cut in its link.
   *
   * @param {Flight} flight
   * @param {Frame} frame before the loss
   */
  #timeOfLoss({ message, isInFlightAtStart, start }, { cuts }) {
    const fallsInPlace = isInFlightAtStart && !cuts.includes(`${message.from}->${message.to}`);
    return Math.max(fallsInPlace ? start : start + HALF_FLIGHT_MS, this.#lastLossAt + LOSS_GAP_MS);
  }

  /**
   * Ends the flight of a message at its receiver, and notes whether it adds to a count there. A message that has to
   * wait for earlier steps flies more slowly.
   *
   * @param {Flight} flight
   * @param {number} at when the receiver reacts
   */
  #land(flight, at) {
    const { message } = flight;
    flight.end = at - LANDING_MS;
    if (flight.isInFlightAtStart) flight.start = flight.end - HALF_FLIGHT_MS;
    reveal(flight, flight.start);
    flight.isInFlightAtEnd = false;
    this.#lastArrivals.set(message.to, flight.end);

    const receiver = this.#shownNode(message.to);
    const count = receiver?.counts.find((each) => isNewYes(each, message));
    // A leader gets late votes as well as acknowledgments. A vote must not count as a copy, nor the other way round.
    const countsCopies = Boolean(count?.isCopies);
    const isWrongKind = receiver?.mark === ROLE_MARK.leader && flight.isVote === countsCopies;
    flight.isCounted = count !== undefined && !isWrongKind;
    flight.discIndex = count?.granted.length ?? 0;
  }

  /**
   * Ends the flight of a message that is lost: it stops on its route at this time, and then falls.
   *
   * @param {Flight} flight
   * @param {number} at
   */
  #lose(flight, at) {
    reveal(flight, at);
    // A message that is lost in the step that sends it does not wait for its turn to take off.
    flight.appearsAt = Math.min(flight.appearsAt, at);
    flight.start = Math.min(flight.start, at - 1);
    flight.end = at;
    this.#lastLossAt = at;
    flight.isLost = true;
    flight.isInFlightAtEnd = false;
    this.#idleAt = Math.max(this.#idleAt, flight.end + LANDING_MS);
  }

  /**
   * Inserts a keyframe in which the receiver's count has its majority, to show why the node has won or committed. No
   * frame has that state if the reply that completes a count starts the next count in the same step.
   *
   * @param {FrameMessage} message that arrives in this step
   * @param {Frame} before
   * @param {Frame} after with the counts that the picture shows
   * @param {number} at when its receiver reacts
   * @returns {number} how long the rest of the step has to wait
   */
  #showFullCount(message, before, after, at) {
    const track = this.#nodes.get(message.to);
    const node = after.nodes.find(({ id }) => id === message.to);
    if (!track || !node?.counts.length || !this.#flights.get(message.id)?.isCounted) return 0;
    const old = track[track.length - 1];
    const counts = old.value.counts.map((count) => withYes(count, message));
    const isShownAnyway = counts.length === 1 && sameData(counts, node.counts);
    const hasWonOrCommitted = after.committed > before.committed || node.mark !== old.value.mark;
    if (isShownAnyway || !counts.every(isFull) || !hasWonOrCommitted) return 0;
    track.push({ at: Math.max(at, old.at), value: { ...old.value, counts } });
    return FULL_COUNT_MS;
  }

  /** @param {string} id */
  #shownNode(id) {
    return this.#shownFrame.nodes.find((node) => node.id === id);
  }

  /**
   * @param {FrameNode} node
   * @param {Frame} frame that has it
   * @param {FrameMessage | undefined} message that arrives in this step, at this node or at another one
   */
  #withShownCounts(node, frame, message) {
    const isCounted = Boolean(message && this.#flights.get(message.id)?.isCounted);
    const arrival = message?.to === node.id ? { message, isCounted } : undefined;
    return withShownCounts(node, this.#shownNode(node.id), frame, arrival);
  }

  /**
   * Adds what a step changed to the tracks. All these changes begin together.
   *
   * @param {Frame} before
   * @param {Frame} after
   * @param {number} at
   * @returns {number} when the longest of them is over
   */
  #recordChanges(before, after, at) {
    const durations = after.nodes.map((node) => this.#recordNode(node, at));
    for (const client of after.clients) {
      const track = this.#clients.get(client.id) ?? [];
      if (track.length > 0 && sameClient(track[track.length - 1].value, client)) continue;
      track.push({ at, value: client });
      this.#clients.set(client.id, track);
    }
    const changesCuts = before.cuts.join() !== after.cuts.join();
    if (changesCuts || before.nodes.length !== after.nodes.length) {
      this.#network.push({ at, value: networkOf(after) });
      durations.push(changesCuts ? SLIDE_MS + WALL_FADE_IN_MS : SLIDE_MS);
    }
    if (after.committed > before.committed) durations.push(COMMIT_MS);
    return at + Math.max(0, ...durations);
  }

  /**
   * Adds the state of a node to its track, if it has changed.
   *
   * @param {FrameNode} node
   * @param {number} at
   * @returns {number} how long the change takes on screen
   */
  #recordNode(node, at) {
    const track = this.#nodes.get(node.id);
    if (!track) {
      this.#nodes.set(node.id, [{ at, value: node }]);
      return 0;
    }
    const old = track[track.length - 1].value;
    if (sameData(old, node)) return 0;
    track.push({ at, value: node });
    // The change is recorded like an arrival, so that the node reacts to no later message before it has shown it.
    const lastArrival = this.#lastArrivals.get(node.id) ?? -Infinity;
    this.#lastArrivals.set(node.id, Math.max(lastArrival, at - LANDING_MS));
    const changesRoleOrEpoch = old.mark !== node.mark || old.isUp !== node.isUp || old.epoch?.text !== node.epoch?.text;
    const logTime = recordLogChange(this.#entries, old, node, at);
    return Math.max(changesRoleOrEpoch ? ROLE_CHANGE_MS : 0, logTime);
  }

  /**
   * Starts the flight of a message. The scene leaves out most heartbeats, and the positive replies to routine
   * heartbeats and to hidden messages.
   *
   * @param {FrameMessage} message
   * @param {Pick<Flight, 'sentAt' | 'start'>} times
   * @param {FrameMessage | undefined} cause the message whose arrival made the sender send it
   */
  #send(message, { sentAt, start }, cause) {
    const followsRoutineHeartbeat = cause?.kind === 'ping' && !this.#heartbeats.inRejectedRounds.has(cause.id);
    const hasRoutineCause = followsRoutineHeartbeat || (cause !== undefined && this.#hidden.has(cause.id));
    const isHiddenReply = message.kind === 'yes' && hasRoutineCause && !this.#look.showsAll;
    if (isHiddenReply || this.#isHiddenHeartbeat(message)) {
      this.#hidden.add(message.id);
      return;
    }
    // A reply to a request for votes.
    const isVote = cause?.kind === 'ask';
    this.#flights.set(message.id, {
      message,
      sentAt,
      appearsAt: start,
      start,
      end: start + FLIGHT_MS,
      ...FLIGHT_DEFAULTS,
      isVote,
    });
    // Unless a later step ends its flight, the message comes to rest about halfway.
    this.#idleAt = Math.max(this.#idleAt, start + HALF_FLIGHT_MS);
  }

  /**
   * Takes over a message that is already in flight when the scene begins. It waits in midair until a step delivers or
   * loses it, unless it is routine traffic that stays hidden.
   *
   * @param {FrameMessage} message
   * @param {Frame} lastFrame of this scene
   * @param {Shares | undefined} carried the messages that the previous picture showed; undefined if that is unknown
   */
  #resume(message, lastFrame, carried) {
    const { id, kind, to } = message;
    // Few messages need this search, which would be slow for all of a crowded scene.
    const waitsThroughout = () => lastFrame.messages.some((other) => other.id === id && !other.isLost);
    // A vote for a node that already leads would be mistaken for a follower's reply to something else.
    const isLateVote = message.isVote && this.#shownNode(to)?.mark === ROLE_MARK.leader;
    if (isLateVote && waitsThroughout() && !this.#look.showsAll) {
      this.#hidden.add(id);
      return;
    }

    const share = carried?.[id];
    // If no step ends this flight, the message uses the time until `end` to move to its resting place.
    /** @type {Flight} */
    const flight = {
      message,
      sentAt: 0,
      appearsAt: 0,
      start: 0,
      end: FLIGHT_MS,
      ...FLIGHT_DEFAULTS,
      isInFlightAtStart: true,
      share,
    };
    if (message.isHeld) flight.heldAt = -Infinity;
    const wasVisible = share !== undefined;
    if (wasVisible) {
      this.#flights.set(id, flight);
      return;
    }
    // If the previous picture left out a positive reply, that is a reply to a heartbeat. Without that picture, a
    // reply to a node that counts nothing probably is one.
    const hasPreviousPicture = carried !== undefined;
    const answersHeartbeat = kind === 'yes' && (hasPreviousPicture || !this.#shownNode(to)?.counts.length);
    const wasHidden = answersHeartbeat && !this.#look.showsAll;
    const staysHidden = hasPreviousPicture || this.#look.isSteady;
    if (this.#isHiddenHeartbeat(message) || (wasHidden && staysHidden)) {
      this.#hidden.add(id);
      return;
    }
    // A reply that was probably hidden appears only when a step delivers or loses it; see `reveal`.
    if (wasHidden && !waitsThroughout()) Object.assign(flight, { sentAt: Infinity, appearsAt: Infinity });
    this.#flights.set(id, flight);
  }

  /** @param {FrameMessage} message */
  #isHiddenHeartbeat({ id, kind }) {
    return kind === 'ping' && !this.#heartbeats.shown.has(id);
  }

  /** When the last motion so far is over. */
  #endTime() {
    const ends = [this.#idleAt + PAUSE_MS];
    for (const stored of this.#entries) {
      ends.push(Math.max(stored.committedAt, stored.appearsAt + APPEND_MS) + COMMIT_MS);
    }
    for (const { end, isLost } of this.#flights.values()) ends.push(isLost ? end + LOSS_MS : end);
    // Entries that are not committed during the scene have infinite times.
    return Math.max(...ends.filter(Number.isFinite));
  }

  /**
   * Keeps all later steps from showing until just after this time.
   *
   * @param {number} time
   */
  #waitUntil(time) {
    this.#nextStepAt = time + 1;
    this.#idleAt = time + 1;
    this.#nextHeartbeatAt = time;
    this.#resumesAt = undefined;
  }

  /**
   * Call this before the first step that is to play. Playback starts when the motion of all earlier steps is over, and
   * the messages that are still in flight continue from where they are.
   *
   * @param {Shares} shares how far each of those messages has flown
   */
  startPart(shares) {
    const at = this.#endTime();
    this.#start = { index: this.#steps.length - 1, at };
    this.#waitUntil(at);
    for (const [id, flight] of this.#flights) {
      if (flight.isInFlightAtEnd) {
        Object.assign(flight, { isInFlightAtStart: true, share: shares[id], start: at, end: at + FLIGHT_MS });
      } else {
        this.#flights.delete(id);
      }
    }
  }

  /**
   * Returns the timing, the flights and the timers of the steps that are to play. Call this after the last of them. If
   * they take too long, they keep their times and get a higher `speed`.
   *
   * @returns {Pick<Animation, 'startTime' | 'duration' | 'speed' | 'flights' | 'timers'>}
   */
  endPart() {
    const { isSteady, maxDuration } = this.#look;
    const { index, at: startTime } = this.#start;
    // Steady scenes, which show an idle cluster, follow each other without a pause, so each lasts until the next
    // heartbeat is due.
    const end = Math.max(this.#endTime(), isSteady ? this.#nextHeartbeatAt : 0);
    const length = end - startTime;
    const duration = isSteady ? length : Math.min(MAX_DURATION, maxDuration || Infinity, length);
    this.#orderInvisibleSteps();
    const steps = [{ ...this.#steps[index], at: startTime }, ...this.#steps.slice(index + 1)];
    const timers = new Map([...this.#nodes.keys()].map((id) => [id, trackTimer(id, steps, end)]));
    // Copies, since the steps after the part go on to change the flights.
    const flights = [...this.#flights.values()]
      .filter(({ appearsAt }) => appearsAt < Infinity)
      .map((each) => ({ ...each }));
    this.#waitUntil(end);
    return { startTime, duration, speed: length / duration, flights, timers };
  }

  /**
   * Puts the times of the steps in ascending order. A step without a visible effect was scheduled without holding up
   * the others, so it may be out of order. It moves to a time between its neighbors.
   */
  #orderInvisibleSteps() {
    const steps = this.#steps;
    for (let i = 1; i < steps.length; i++) {
      if (!steps[i].isEvent) steps[i].at = Math.max(steps[i].at, steps[i - 1].at);
    }
    for (let i = steps.length - 2; i > 0; i--) steps[i].at = Math.min(steps[i].at, steps[i + 1].at);
  }

  /**
   * The tracks of the clients to draw: those that have a request or are disconnected at any time of the scene, and the
   * first client if the options always show one.
   */
  #clientsInSight() {
    const showsFirst = this.#look.isSteady || this.#look.showsClient;
    const inSight = [...this.#clients].filter(([, track], i) => {
      const isUsed = track.some(({ value }) => value.request || value.isDisconnected);
      return isUsed || (i === 0 && showsFirst);
    });
    return new Map(inSight);
  }

  /**
   * The keyframes of the whole scene, including the steps outside the part that plays. Call this after the last step.
   */
  tracks() {
    this.#orderInvisibleSteps();
    const steps = this.#steps;
    return {
      frames: steps.map(({ at, frame }) => ({ at, value: frame })),
      events: [...steps.keys()].filter((i) => steps[i].isEvent),
      nodes: this.#nodes,
      clients: this.#clientsInSight(),
      network: this.#network,
      entries: this.#entries,
      isCrowded: steps.some(({ frame }) => frame.isCrowded),
    };
  }
}

/**
 * The partitions and the cut links of a frame. Without a partition, all nodes form one group.
 *
 * @param {Frame} frame
 * @returns {Network}
 */
function networkOf({ nodes, cuts }) {
  const ids = nodes.map(({ id }) => id);
  const meanPosition = (/** @type {string[]} */ group) =>
    group.reduce((sum, id) => sum + ids.indexOf(id), 0) / group.length;
  // In this order, the columns have the shortest way to slide.
  const groups = findPartitions(ids, new Set(cuts)).sort((a, b) => meanPosition(a) - meanPosition(b));
  return { groups: groups.length > 0 ? groups : [ids], cuts };
}
