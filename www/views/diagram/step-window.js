// Keeps the part of a run in memory that the diagram shows. It reads a little in each frame, so neither a long run nor
// a jump makes the page stutter.

import { StepGraph } from './step-graph.js';

/** @typedef {import('./step-graph.js').ReadStep} ReadStep */
/** @typedef {import('../../core/model/types.js').View} View */
/**
 * Steps with the whole cluster before them: a graph can begin here.
 *
 * @typedef {{ start: View, steps: ReadStep[] }} Chunk
 */

/** How many steps one call reads: forwards, and backwards, where each call also replays from a checkpoint. */
const FORWARDS = 16;
const BACKWARDS = 64;
const CHUNK = 256;
export const MAX_STEPS = 4096;

export class StepWindow {
  #session;
  /** @type {Chunk[]} */
  #chunks = [];
  /** The run and its branch. A branch only grows, so what was read stays true. */
  #source = '';
  /** @type {StepGraph | undefined} */
  graph;

  /** @param {import('../../core/session/session.js').Session} session */
  constructor(session) {
    this.#session = session;
  }

  /**
   * Nothing while the session travels.
   *
   * @param {number} from
   * @param {number} count
   * @returns {Chunk | undefined}
   */
  #read(from, count) {
    /** @type {ReadStep[]} */
    const [start, ...steps] = this.#session.query((core) => core.read_steps(from, count)) ?? [];
    return start && { start, steps };
  }

  #rebuild() {
    const session = this.#session;
    const graph = new StepGraph(this.#chunks[0].start, session.vocabulary.main_timer, 'isReal' in session);
    for (const { steps } of this.#chunks) for (const step of steps) graph.add(step);
    this.graph = graph;
  }

  get #currentSource() {
    return `${this.#session.runId} ${this.#session.view.timeline.branch}`;
  }

  /** Whether the graph belongs to another run or branch than the current one. */
  get isOutdated() {
    return this.#source !== this.#currentSource;
  }

  /**
   * Starts again just before a step, unless that is in the graph or soon after it.
   *
   * @param {number} step
   * @returns {boolean} whether it did
   */
  jumpTo(step) {
    const { graph } = this;
    if (graph && !this.isOutdated && step >= graph.first.number && step <= graph.last.number + CHUNK) return false;
    const from = Math.max(0, step - FORWARDS);
    const chunk = this.#read(from, step - from);
    if (!chunk) return false;
    this.#source = this.#currentSource;
    this.#chunks = [chunk];
    this.#rebuild();
    return true;
  }

  /**
   * Reads some later steps. If the window is full, old ones must make room.
   *
   * @param {number} end the last step that may be read
   * @param {number} keep the first step that must stay
   * @returns {boolean} whether there were any
   */
  readLater(end, keep) {
    const { graph } = this;
    if (!graph || this.isOutdated || graph.last.number >= end) return false;
    const isFull = graph.steps.length >= MAX_STEPS;
    if (isFull && this.#chunks[1].start.steps > keep) return false;
    const read = this.#read(graph.last.number, Math.min(FORWARDS, end - graph.last.number));
    if (!read?.steps.length) return false;
    const last = this.#chunks[this.#chunks.length - 1];
    if (last.steps.length < CHUNK) last.steps.push(...read.steps);
    else this.#chunks.push(read);
    for (const step of read.steps) graph.add(step);
    if (isFull) {
      // Half of what may go, so that this is rare.
      const spare = this.#chunks.filter(({ start }) => start.steps <= keep).length - 1;
      this.#chunks.splice(0, Math.ceil(spare / 2));
      this.#rebuild();
    }
    return true;
  }

  /**
   * Reads some earlier steps.
   *
   * @param {number} keep the last step that must stay
   * @returns {boolean} whether there were any
   */
  readEarlier(keep) {
    const { graph } = this;
    if (!graph || this.isOutdated || graph.first.number === 0) return false;
    const isFull = graph.steps.length >= MAX_STEPS;
    if (isFull && this.#chunks[this.#chunks.length - 1].start.steps < keep) return false;
    const from = Math.max(0, graph.first.number - BACKWARDS);
    const read = this.#read(from, graph.first.number - from);
    if (!read) return false;
    this.#chunks = [read, ...this.#chunks.filter(({ start }) => !isFull || start.steps < keep)];
    this.#rebuild();
    return true;
  }
}
