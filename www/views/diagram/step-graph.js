// Some consecutive steps of a run, arranged for the diagram: lanes, arrows, commits, and the position of each step.
//
// Positions count from the first step, in about virtual microseconds: time is stretched while messages are on their
// way, and shortened in a silence. Steps that share one time move apart as far as one follows from the other, so that
// no arrow is vertical. So do all steps of real processes, whose messages take next to no time.

/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {import('../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {import('../../core/model/types.js').MessageCard} MessageCard */
/** @typedef {import('../../core/model/types.js').EventLine} EventLine */

/**
 * What `read_steps` says about a step. Its view has only the nodes that may have changed, and the messages that it sent
 * or lost.
 *
 * @typedef {View & { events: EventLine[], handled: string[], delivered?: string }} ReadStep
 */

/**
 * @typedef {object} Step
 * @property {number} number how many steps the run has had after it
 * @property {number} at its virtual time
 * @property {number} x its position
 * @property {string[]} who the nodes and clients at which it happens; none for a loss or a change of the network
 * @property {EventLine[]} events
 * @property {Arrow} [arrow] the message that arrives or is lost in it
 * @property {Step} [timerStart] if the main timer of a node ran out: the step that had started it
 * @property {boolean} [sends] whether a message leaves in it
 * @property {boolean} isQuiet whether it is only part of a heartbeat
 */

/**
 * @typedef {object} Arrow
 * @property {MessageCard} message
 * @property {Step} start the first step of the graph if it was sent before
 * @property {Step} [end] missing while it is on its way
 * @property {string} [loss] why it did not arrive: `down`, `cut`, `random` or `manual`
 * @property {boolean} isHeartbeat or the answer to one. Not if something else that the diagram shows follows from it.
 */

/**
 * A node has this state from a step on.
 *
 * @typedef {{ start: Step, card: NodeCard }} Period
 */
/**
 * @typedef {{ step: Step, first: number, last: number, slot?: import('../../core/model/types.js').Slot }} Commit `slot`
 *   is the last one
 */

/**
 * The distances between steps at one time: any two, two of one process, the ends of an arrow, and after a change of
 * state.
 */
const GAPS = { step: 300, process: 5_000, arrow: 14_000, change: 30_000 };
/**
 * The length of a microsecond, and the longest distance between two steps: while messages are on their way, and else.
 */
const BUSY = { stretch: 4, maxGap: 60_000 };
const QUIET = { stretch: 0.35, maxGap: 120_000 };

/** These events name the receiver of a message, which notices nothing. */
const UNNOTICED = ['message-lost', 'message-held'];

/**
 * What a lane shows of a node.
 *
 * @param {NodeCard} card
 */
const stateOf = ({ up, paused, node }) => `${up} ${paused} ${node.role} ${node.epoch?.text}`;

/**
 * The nodes and clients at which a step happens, each once.
 *
 * @param {ReadStep} read
 * @param {Arrow | undefined} arrow the message that arrives or is lost in it
 */
function participantsOf({ handled, delivered, events }, arrow) {
  const ids = new Set(handled);
  if (arrow && delivered) ids.add(arrow.message.to);
  for (const { who, kind } of events) {
    if (who && !UNNOTICED.includes(kind)) ids.add(who);
  }
  return [...ids];
}

/**
 * The index of the last item whose key is at most `value`, or 0.
 *
 * @template T
 * @param {T[]} items
 * @param {(item: T) => number} key
 * @param {number} value
 */
export function lastUpTo(items, key, value) {
  let low = 0;
  let high = items.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (key(items[middle]) <= value) low = middle;
    else high = middle - 1;
  }
  return low;
}

export class StepGraph {
  /** @type {Step[]} */
  steps;
  /** In the order of their sending. @type {Arrow[]} */
  arrows = [];
  /** By the id of the node. @type {Map<string, Period[]>} */
  lanes = new Map();
  /** The clients that have sent or received something. @type {Set<string>} */
  clients = new Set();
  /** @type {Commit[]} */
  commits = [];
  #timer;
  #committed;
  #isReal;
  /** @type {Map<string, Arrow>} */
  #inFlight = new Map();
  /** The last step of each process, and the room that it needs. @type {Map<string, { step: Step, gap: number }>} */
  #latest = new Map();
  /** The main timers that run. @type {Map<string, { due: number, step: Step }>} */
  #timers = new Map();

  /**
   * @param {View} view the whole cluster at the start
   * @param {string} [timer] the name of the main timer
   * @param {boolean} [isReal] whether real processes have run
   */
  constructor(view, timer, isReal = false) {
    /** @type {Step} */
    const start = { number: view.steps, at: view.now, x: 0, who: [], events: [], isQuiet: true };
    this.steps = [start];
    this.#timer = timer;
    this.#isReal = isReal;
    this.#committed = view.committed;
    for (const card of view.nodes) this.#update(card, start);
    // An answer does not tell what it answers, so here each yes counts as that of a heartbeat.
    for (const message of view.messages) if (message.lost === undefined) this.#send(message, start, message.to);
  }

  get first() {
    return this.steps[0];
  }

  get last() {
    return this.steps[this.steps.length - 1];
  }

  /**
   * The step with this number, or the nearest one.
   *
   * @param {number} number
   */
  step(number) {
    return this.steps[Math.max(0, number - this.first.number)] ?? this.last;
  }

  /**
   * Appends a step, with the arrows that it ends and starts and the changes of the lanes.
   *
   * @param {ReadStep} read the step after the last one
   */
  add(read) {
    const { steps: number, now: at, events, delivered } = read;
    // The view has the messages that the step sent or lost. Those that were in flight already are the lost ones.
    const sent = read.messages.filter(({ id }) => !this.#inFlight.has(id));
    const lost = read.messages.find(({ id }) => this.#inFlight.has(id));
    const arrow = this.#inFlight.get(delivered ?? lost?.id ?? '');
    const who = participantsOf(read, arrow);
    /** @type {Step} */
    const step = { number, at, x: this.#place(at, who, arrow, events), who, events, arrow, isQuiet: false };
    this.steps.push(step);

    // This must come before `#update`, which restarts the timer.
    const isMainTimeout = events.some(({ kind, values }) => kind === 'timer-fired' && values.timer === this.#timer);
    if (isMainTimeout) step.timerStart = this.#timers.get(who[0])?.step;
    let changesLane = false;
    for (const card of read.nodes) {
      if (this.#update(card, step)) changesLane = true;
    }
    for (const id of who) this.#latest.set(id, { step, gap: changesLane ? GAPS.change : GAPS.process });

    if (arrow) {
      this.#inFlight.delete(arrow.message.id);
      arrow.end = step;
      if (!delivered) arrow.loss = String(events.find(({ kind }) => kind === 'message-lost')?.values.why);
    }
    const heartbeatSender = arrow?.isHeartbeat ? arrow.message.from : '';
    const newArrows = sent.map((message) => this.#send(message, step, heartbeatSender));
    step.sends = newArrows.length > 0;

    // Heartbeats are hidden by default. One that has a visible effect must not be, or that effect would have no cause.
    const sendsMoreThanHeartbeats = newArrows.some(({ isHeartbeat }) => !isHeartbeat);
    const hasVisibleEffect = changesLane || sendsMoreThanHeartbeats || read.committed > this.#committed;
    if (arrow && hasVisibleEffect) arrow.isHeartbeat = false;
    const hasQuietCause = arrow ? arrow.isHeartbeat : events.every(({ weight }) => weight === 'detail');
    step.isQuiet = hasQuietCause && !sendsMoreThanHeartbeats;
    this.#commit(read, step);
  }

  /**
   * How time is drawn after the last step. Heartbeats do not count, nor does a message that waits for a paused node.
   */
  get pace() {
    const arrows = [...this.#inFlight.values()];
    return arrows.some(({ message, isHeartbeat }) => !isHeartbeat && message.arrives > this.last.at) ? BUSY : QUIET;
  }

  /**
   * The distance from the last step to a later time.
   *
   * @param {number} time
   */
  #lengthUntil(time) {
    const { stretch, maxGap } = this.pace;
    return Math.min(Math.ceil((time - this.last.at) * stretch), maxGap);
  }

  /**
   * The position of a new step: by its time, or far enough from the steps that it follows from.
   *
   * @param {number} at
   * @param {string[]} who
   * @param {Arrow | undefined} arrow
   * @param {EventLine[]} events
   */
  #place(at, who, arrow, events) {
    const { last } = this;
    const byTime = last.x + this.#lengthUntil(at);
    const isQuiet = events.every(({ weight }) => weight === 'detail');
    const needsNoGap = this.#isReal ? isQuiet : at > last.at;
    if (needsNoGap) return byTime;
    const before = who.flatMap((id) => this.#latest.get(id) ?? []);
    if (arrow) before.push({ step: arrow.start, gap: GAPS.arrow });
    // What comes from outside, such as a crash or a partition, is apart from everything before it.
    else if (events.some(({ weight }) => weight === 'key')) before.push({ step: last, gap: GAPS.arrow });
    const near = before.filter(({ step }) => this.#isReal || step.at === at);
    return Math.max(byTime, last.x + GAPS.step, ...near.map(({ step, gap }) => step.x + gap));
  }

  /**
   * Notes a restart of a node's main timer, and starts a new period if its state has changed.
   *
   * @param {NodeCard} card
   * @param {Step} step
   * @returns {boolean} whether its lane changes
   */
  #update(card, step) {
    const { due = -1 } = card.timers.find(({ name }) => name === this.#timer) ?? {};
    if (due !== this.#timers.get(card.id)?.due) this.#timers.set(card.id, { due, step });
    const periods = this.lanes.get(card.id) ?? [];
    this.lanes.set(card.id, periods);
    const last = periods.at(-1);
    if (last && stateOf(last.card) === stateOf(card)) return false;
    periods.push({ start: step, card });
    return true;
  }

  /**
   * @param {MessageCard} message
   * @param {Step} step
   * @param {string} heartbeatSender the node whose heartbeat has just arrived
   */
  #send(message, step, heartbeatSender) {
    const { id, from, to, shape, reply, sign } = message;
    // The network copies a message without its sender.
    const original = this.#inFlight.get(id.replace(/\.\d+$/, ''));
    const acknowledgesHeartbeat = reply && shape === 'square' && sign !== 'minus' && to === heartbeatSender;
    const isHeartbeat = shape === 'dot' || acknowledgesHeartbeat;
    /** @type {Arrow} */
    const arrow = { message, start: original?.start ?? step, isHeartbeat: original?.isHeartbeat ?? isHeartbeat };
    this.#inFlight.set(id, arrow);
    this.arrows.push(arrow);
    for (const end of [from, to]) if (end.startsWith('c')) this.clients.add(end);
    return arrow;
  }

  /**
   * @param {ReadStep} read
   * @param {Step} step
   */
  #commit({ committed, nodes }, step) {
    if (committed <= this.#committed) return;
    const slot = nodes.flatMap(({ node }) => node.slots).find((each) => each.index === committed && each.committed);
    this.commits.push({ step, first: this.#committed + 1, last: committed, slot });
    this.#committed = committed;
    step.isQuiet = false;
  }

  /**
   * The position of a time, between a step and the next one.
   *
   * @param {number} time
   * @param {Step} [step] by default the last one by then
   */
  position(time, step = this.steps[lastUpTo(this.steps, ({ at }) => at, time)]) {
    const next = this.step(step.number + 1);
    if (next === step) return step.x + this.#lengthUntil(Math.max(time, step.at));
    return time <= step.at ? step.x : step.x + (next.x - step.x) * Math.min(1, (time - step.at) / (next.at - step.at));
  }

  /**
   * The last step up to a position, and the time there.
   *
   * @param {number} x
   */
  momentAt(x) {
    const step = this.steps[lastUpTo(this.steps, (each) => each.x, x)];
    const next = this.step(step.number + 1);
    const share = next === step ? 0 : Math.max(0, x - step.x) / (next.x - step.x);
    return { step, time: Math.floor(step.at + (next.at - step.at) * share) };
  }

  /**
   * What happened before a step, as Lamport defines it: earlier steps of the same process, the sending of a message
   * that arrives, and all that happened before those. A loss has the past of its sending. Unlike "Why?", this does not
   * count the crash that a timeout reacts to, because the node knows nothing of it.
   *
   * @param {Step} step
   * @returns {Causes}
   */
  causesOf(step) {
    const upTo = new Map(step.who.map((id) => [id, step]));
    // A step of a real process is one message, which is what the reader has selected.
    const arrows = new Set(this.#isReal ? this.arrows.filter(({ start }) => start === step) : []);
    /** @type {Map<string, Arrow>} */
    const lastOnLink = new Map();
    for (let i = step.number - this.first.number; i > 0; i -= 1) {
      const { arrow, number } = this.steps[i];
      if (!arrow) continue;
      const { from, to } = arrow.message;
      const arrivedInTime = !arrow.loss && number <= (upTo.get(to)?.number ?? -1);
      if (arrow !== step.arrow && !arrivedInTime) continue;
      arrows.add(arrow);
      if (!lastOnLink.has(`${from} ${to}`)) lastOnLink.set(`${from} ${to}`, arrow);
      if (arrow.start.number > (upTo.get(from)?.number ?? -1)) upTo.set(from, arrow.start);
    }
    return { step, upTo, arrows, latest: new Set(lastOnLink.values()) };
  }
}

/**
 * @typedef {object} Causes
 * @property {Step} step
 * @property {Map<string, Step>} upTo the last step of each process that is a cause; all its earlier steps are, too
 * @property {Set<Arrow>} arrows
 * @property {Set<Arrow>} latest of these, the last one on each link
 */
