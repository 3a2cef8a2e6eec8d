// Puts the reports of all nodes into one order, in which no receipt comes before its sending, whatever their clocks
// say.
//
// The simulator knows the order of its events, but real nodes know only their own. Each reports its steps with times by
// its own clock, and those clocks can differ by far more than a message takes. Sorting by time would then show a vote
// before the request that it answers. So this module merges the steps by what caused them, as Lamport's "happened
// before" does:
//
//   n1:  sends a ──────────────────── receives b
//            ╲                       ╱
//   n2:       receives a, sends b ──╯
//
// The steps of each node wait in a queue, in the node's own order. A step that receives a message leaves its queue only
// after the step that sent it. Times choose only among the steps that are ready.
//
// Sender and receiver compute the ID of a message from its content (src/addons/server/watch.rs), which is how the two
// steps find each other.
//
// The sending may never be reported, because a busy node leaves steps out and a killed one takes its record with it. So
// a receipt waits only for a few polls, and then goes on without its message. The result is a list of events, each with
// the state of the whole cluster before and after it. news.js finds their sentences, and cluster-scenes.js takes them
// out of the list.

import { frameMessage } from '../../views/stage/frame.js';
import { newsOf } from './news.js';

/** @import { NodeReport, Report, Step } from './report.js' */

/**
 * What is last known of a node. `time` is by its own clock, and `why` is the reason of a node that refuses to report.
 *
 * @typedef {Pick<NodeReport, 'id' | 'address' | 'state'> & Partial<Pick<Report, 'pid' | 'keys' | 'node'>>
 *   & { time: number, why?: string, store?: string[][] }} Card
 */

/**
 * @typedef {object} Flight a message whose sending was reported
 * @property {import('../../views/stage/frame.js').FrameMessage} message
 * @property {number} poll that brought its sending
 * @property {boolean} isRoutine whether it is a heartbeat or the reply to one, and has changed nothing
 * @property {Event} [receipt]
 */

/**
 * @typedef {object} Event one step of one node
 * @property {string} id of the node
 * @property {number} poll that brought it
 * @property {boolean} [hasGaps] whether the node has left out steps of that poll
 * @property {Record<string, Card>} before all nodes, by their IDs
 * @property {Record<string, Card>} after
 * @property {boolean} isChange whether the node looks different afterwards
 * @property {Flight[]} sent
 * @property {Flight} [received]
 * @property {import('./news.js').News} [news]
 */

/**
 * A step in a node's queue. The state at the end of a report waits there, too, as a step with a `card`.
 *
 * @typedef {Partial<Step> & { time: number, poll: number, hasGaps?: boolean, card?: Partial<Card> }} QueuedStep
 */

/** The longest that a receipt waits for its sending, in polls. A message that is older cannot be matched any more. */
const MAX_WAIT = 2;

/**
 * What can be seen of a node.
 *
 * @param {Partial<Card>} card
 */
function appearanceOf({ state, store, node } = {}) {
  const log = [node?.first_slot, node?.last_slot, node?.committed];
  return [state, store, node?.role, node?.epoch?.number, log, node?.tally?.granted].join();
}

/**
 * A restart makes a node forget that entries are committed, but they stay so.
 *
 * @param {Report['node']} node
 * @param {Report['node']} [old]
 */
function keepingCommits(node, old) {
  const known = old?.slots.filter(({ committed }) => committed).map(({ index, digest }) => `${index} ${digest}`) ?? [];
  const slots = node.slots.map((slot) =>
    known.includes(`${slot.index} ${slot.digest}`) ? { ...slot, committed: true } : slot,
  );
  return { ...node, slots };
}

export class CausalOrder {
  /** What has not been shown yet. */
  events = /** @type {Event[]} */ ([]);
  /** The nodes after the last event. */
  cards = /** @type {Record<string, Card>} */ ({});
  /** How many polls were answered, which is the only clock that all nodes share. */
  polls = 0;
  /** The time of the last report of each node, so that the next poll asks for what follows it. */
  times = new URLSearchParams();
  /** `pid` is the process of the last report, if the node gave one. */
  #nodes =
    /** @type {Record<string, { queue: QueuedStep[], pid?: number, memory: import('./news.js').Memory }>} */ ({});
  /** Messages that may still arrive, by their IDs. */
  #inFlight = /** @type {Map<QueuedStep['received'], Flight>} */ (new Map());
  /** Equal messages have equal IDs in the reports, but the stage must tell them apart. */
  #messageCount = 0;

  /**
   * Adds the answer to one poll.
   *
   * @param {NodeReport[]} reports
   */
  add(reports) {
    this.polls += 1;
    for (const report of reports) this.#enqueue(report);
    this.#mergeQueues();
    for (const [id, { poll }] of this.#inFlight) if (this.polls - poll > MAX_WAIT) this.#inFlight.delete(id);
    // The first reports say how things stand. That each node answers is no news.
    if (this.polls === 1) this.events = [];
  }

  /** @param {NodeReport} report */
  #enqueue(report) {
    const { id, address, state } = report;
    const poll = this.polls;
    const source = (this.#nodes[id] ??= { queue: [], memory: {} });
    if (state !== 'up') {
      // There is no time by the node's clock. With 0, its absence comes before what the others do about it.
      source.queue.push({ poll, time: 0, card: { address, state, why: state === 'refused' ? report.detail : '' } });
      source.pid = undefined;
      return;
    }
    const { time, pid, node, keys, steps, has_gaps: hasGaps } = report.detail;
    // Steps follow from the last report. Without one, the state before them is not known.
    if (pid === source.pid) source.queue.push(...steps.map((step) => ({ ...step, poll, hasGaps })));
    source.queue.push({ poll, hasGaps, time, node, card: { address, state, pid, keys, store: node.store } });
    source.pid = pid;
    this.times.set(id, String(time));
  }

  /** Makes events of all steps that need not wait. */
  #mergeQueues() {
    const queues = Object.entries(this.#nodes).map(([id, { queue }]) => ({ id, queue }));
    const queuedSendings = new Set(
      queues.flatMap(({ queue }) => queue.flatMap(({ sent = [] }) => sent.map(({ id }) => id))),
    );
    const isReady = (/** @type {QueuedStep} */ { received, poll }) => {
      if (!received || this.#inFlight.has(received)) return true;
      // An unknown sending is in the next report, or in none. One in a queue may itself wait for that report, and so
      // gets a poll more, but not for ever: equal messages can make two nodes wait for each other.
      return this.polls - poll >= (queuedSendings.has(received) ? MAX_WAIT : 1);
    };
    for (;;) {
      const ready = queues.filter(({ queue }) => queue.length > 0 && isReady(queue[0]));
      if (ready.length === 0) return;
      const earliest = ready.reduce((a, b) => (b.queue[0].time < a.queue[0].time ? b : a));
      this.#append(earliest.id, /** @type {QueuedStep} */ (earliest.queue.shift()));
    }
  }

  /**
   * @param {string} id of the node
   * @param {QueuedStep} step
   */
  #append(id, step) {
    const { time, poll, hasGaps, card, node } = step;
    const before = this.cards;
    const own = { ...before[id], ...card, id, time };
    if (node) own.node = keepingCommits(node, before[id]?.node);
    this.cards = { ...before, [id]: own };

    const isChange = appearanceOf(before[id]) !== appearanceOf(own);
    const received = this.#inFlight.get(step.received);
    this.#inFlight.delete(step.received);
    /** @type {Event} */
    const event = { id, poll, hasGaps, before, after: this.cards, isChange, received, sent: [] };
    if (received) {
      received.receipt = event;
      received.isRoutine &&= !isChange;
    }
    for (const sent of step.sent ?? []) {
      const view = { ...sent, from: id, id: `${this.#messageCount++}`, held: false };
      const message = frameMessage(/** @type {any} */ (view), sent.runs);
      const isRoutine = message.kind === 'ping' || (message.kind === 'yes' && received?.message.kind === 'ping');
      const flight = { message, isRoutine, poll };
      this.#inFlight.set(sent.id, flight);
      event.sent.push(flight);
    }
    event.news = newsOf(event, this.#nodes[id].memory);
    this.events.push(event);
  }
}
