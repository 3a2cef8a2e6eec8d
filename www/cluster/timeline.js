// Puts the reports of all nodes into one order, in which no receipt comes before its sending, whatever their clocks say.

import { frameMessage } from '../stage/frame.js';
import { newsOf } from './news.js';

/** @import { NodeReport, Report, Step } from './report.js' */
/**
 * @typedef {Pick<NodeReport, 'id' | 'address' | 'state'> & Partial<Pick<Report, 'pid' | 'keys' | 'node'>>
 *   & { time: number, why?: string, store?: string[][] }} Card what is last known of a node; `time` is by its own clock
 * @typedef {{ message: import('../stage/frame.js').FrameMessage, poll: number, isRoutine: boolean, receipt?: Event }} Flight
 * @typedef {{ id: string, poll: number, hasGaps?: boolean, before: Record<string, Card>, after: Record<string, Card>,
 *   isChange: boolean, sent: Flight[], received?: Flight, news?: import('./news.js').News }} Event
 * @typedef {Partial<Step> & { time: number, poll: number, hasGaps?: boolean, card?: Partial<Card> }} Waiting
 */

/** What can be seen of a node. @param {Partial<Card>} card */
const looksOf = ({ state, store, node: n } = {}) =>
  [state, store, n?.role, n?.epoch?.number, n?.first_slot, n?.last_slot, n?.committed, n?.tally?.granted].join();

/** A restart makes a node forget that entries are committed, but they stay so. @param {Report['node']} node @param {Report['node']} [old] */
function keepingCommits(node, old) {
  const known = old?.slots.filter(({ committed }) => committed).map(({ index, digest }) => `${index} ${digest}`) ?? [];
  const slots = node.slots.map((slot) =>
    known.includes(`${slot.index} ${slot.digest}`) ? { ...slot, committed: true } : slot,
  );
  return { ...node, slots };
}

export class Timeline {
  /** What has not been shown yet. */
  events = /** @type {Event[]} */ ([]);
  cards = /** @type {Record<string, Card>} */ ({});
  polls = 0;
  /** The time of the last report of each node, for the next question. */
  times = new URLSearchParams();
  #nodes = /** @type {Record<string, { queue: Waiting[], pid?: number } & import('./news.js').Memory>} */ ({});
  /** Messages that may still arrive. */
  #open = /** @type {Map<Waiting['received'], Flight>} */ (new Map());
  #count = 0;

  /** @param {NodeReport[]} reports */
  add(reports) {
    const poll = (this.polls += 1);
    for (const report of reports) {
      const { id, address, state } = report;
      const own = (this.#nodes[id] ??= { queue: [] });
      if (state === 'up') {
        const { time, pid, node, keys, steps, has_gaps: hasGaps } = report.detail;
        // Steps follow from the last report. Without one, the state before them is not known.
        if (pid === own.pid) own.queue.push(...steps.map((step) => ({ ...step, poll, hasGaps })));
        own.queue.push({ poll, hasGaps, time, node, card: { address, state, pid, keys, store: node.store } });
        this.times.set(id, String(time));
      } else own.queue.push({ poll, time: 0, card: { address, state, why: state === 'refused' ? report.detail : '' } });
      own.pid = state === 'up' ? report.detail.pid : undefined;
    }
    const queues = Object.entries(this.#nodes).map(([id, { queue }]) => ({ id, queue }));
    const coming = new Set(queues.flatMap(({ queue }) => queue.flatMap(({ sent = [] }) => sent.map(({ id }) => id))));
    // The sending may be in the next report, or in none. Equal messages can make two nodes wait for each other.
    const isReady = (/** @type {Waiting} */ { received: id, poll: seen }) =>
      !id || this.#open.has(id) || poll - seen > (coming.has(id) ? 1 : 0);
    for (let ready; (ready = queues.filter(({ queue }) => queue[0] && isReady(queue[0]))).length > 0;) {
      const { id, queue } = ready.reduce((a, b) => (b.queue[0].time < a.queue[0].time ? b : a));
      this.#append(id, queue.splice(0, 1)[0]);
    }
    for (const [id, flight] of this.#open) if (poll - flight.poll > 2) this.#open.delete(id);
    if (poll === 1) this.events = [];
  }

  /** @param {string} id @param {Waiting} step */
  #append(id, { time, poll, hasGaps, card, node, sent = [], received: cause }) {
    const [before, received] = [this.cards, this.#open.get(cause)];
    node &&= keepingCommits(node, before[id]?.node);
    const after = (this.cards = { ...before, [id]: { ...before[id], ...card, ...(node && { node }), id, time } });
    const isChange = looksOf(before[id]) !== looksOf(after[id]);
    const event = /** @type {Event} */ ({ id, poll, hasGaps, before, after, isChange, received, sent: [] });
    this.#open.delete(cause);
    if (received) Object.assign(received, { receipt: event, isRoutine: received.isRoutine && !isChange });
    for (const each of sent) {
      const message = frameMessage(/** @type {any} */ ({ ...each, from: id, id: `${this.#count++}`, held: false }));
      const isRoutine = message.kind === 'ping' || (message.kind === 'yes' && received?.message.kind === 'ping');
      this.#open.set(each.id, { message, isRoutine, poll });
      event.sent.push(/** @type {Flight} */ (this.#open.get(each.id)));
    }
    this.events.push(Object.assign(event, { news: newsOf(event, this.#nodes[id]) }));
  }
}
