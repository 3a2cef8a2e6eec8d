// Which part of a run the diagram shows: it follows the playhead, or stays where the reader has moved it.

import { StepWindow } from './step-window.js';

/**
 * The moment on screen, and the last step that the diagram may show.
 *
 * @typedef {{ step: number, time: number, end: number, isMoving: boolean }} Playhead
 */

// Where the playhead is, as shares of the width.
/** While it moves, the view scrolls to keep it between these two. */
const MIN_SHARE = 0.04;
const MAX_SHARE = 0.88;
/** While it stands still, it may be up to here before the view jumps. */
const MAX_STILL_SHARE = 0.95;
/** After a jump it is here, unless it is at the end of the run. */
const JUMP_SHARE = 0.7;

/** So much is read beyond both edges, as a share of the width. */
const MARGIN = 0.25;
/** How long one frame may read, in milliseconds. */
const BUDGET = 4;

export class Camera {
  #window;
  /** The moment that it has followed last. */
  #followed = '';
  /** The position at the left edge; see step-graph.js. */
  left = 0;
  /** From the left edge to the right one. */
  span = 450_000;
  /** The position of the playhead; infinite if the reader has moved far away from it. */
  now = 0;
  /** The position up to which the run is known. */
  end = 0;

  /** @param {import('../../core/session/session.js').Session} session */
  constructor(session) {
    this.#window = new StepWindow(session);
  }

  get graph() {
    return this.#window.graph;
  }

  /** False after another run has opened, until its first steps are read. */
  get isCurrent() {
    return !this.#window.isOutdated;
  }

  /**
   * Changes the span, so that one place stays where it is.
   *
   * @param {number} span
   * @param {number} [share] of the width; by default the playhead
   */
  zoom(span, share = Math.min(1, Math.max(0, (this.now - this.left) / this.span))) {
    this.left += (this.span - span) * share;
    this.span = span;
  }

  /**
   * Call this in each frame.
   *
   * @param {Playhead} playhead
   * @returns {boolean} whether it has more to read
   */
  update(playhead) {
    const deadline = performance.now() + BUDGET;
    const moment = `${playhead.step} ${playhead.time}`;
    const follows = moment !== this.#followed || this.#window.isOutdated;
    const hasJumped = follows && this.#window.jumpTo(playhead.step);
    if (!this.graph || this.#window.isOutdated) return false;
    // Reading changes the graph, and so the place. Both take turns until the view is filled or the time is up.
    for (let isFirst = true; ; isFirst = false) {
      const { first, last } = this.#place(playhead, { follows, hasJumped: hasJumped && isFirst });
      const isBehind = follows && playhead.step > last.number;
      if (!isBehind && playhead.step >= first.number) this.#followed = moment;
      // However slow a frame is, it reads once. A jump has read, too.
      const hasRead = hasJumped || !isFirst;
      if (performance.now() > deadline && hasRead) return true;
      if (!this.#read(playhead, isBehind)) return false;
    }
  }

  /**
   * Sets `now`, `end` and `left` from the playhead and from the steps that have been read so far.
   *
   * @param {Playhead} playhead
   * @param {object} how
   * @param {boolean} how.follows whether the playhead has moved, so that the view has to keep it in sight
   * @param {boolean} how.hasJumped whether the graph has just started anew, so that `left` means nothing
   */
  #place({ step, time, end, isMoving }, { follows, hasJumped }) {
    const graph = /** @type {import('./step-graph.js').StepGraph} */ (this.graph);
    const { first, last } = graph;
    const { span } = this;
    const isInGraph = step >= first.number && step <= last.number;
    // Until the graph has caught up with the playhead, its last step stands in for it.
    const now = isInGraph ? graph.position(time, graph.step(step)) : last.x;
    if (isInGraph || follows) this.now = now;
    else this.now = step < first.number ? -Infinity : Infinity;
    this.end = Math.max(last.x, now);

    const share = (now - this.left) / span;
    const isOutOfSight = share < 0 || share > MAX_STILL_SHARE;
    const mustJump = follows && !isMoving && isOutOfSight;
    if (hasJumped || mustJump) {
      this.left = now - (step < end ? JUMP_SHARE : MAX_SHARE) * span;
    } else if (follows && isMoving) {
      this.left = now - Math.min(MAX_SHARE, Math.max(MIN_SHARE, share)) * span;
    }

    // The view goes neither far beyond the end of the run nor before its start. In a short run, the start wins.
    if (last.number >= end) this.left = Math.min(this.left, this.end - MAX_SHARE * span);
    if (first.number === 0) this.left = Math.max(this.left, 0);
    return graph;
  }

  /**
   * Reads one batch of steps: toward the playhead first, and otherwise where the view reaches beyond the graph.
   *
   * @param {Playhead} playhead
   * @param {boolean} isBehind whether the graph ends before the playhead that the view follows
   * @returns {boolean} whether it has read something
   */
  #read({ end }, isBehind) {
    const before = /** @type {import('./step-graph.js').StepGraph} */ (this.graph);
    const left = this.left - MARGIN * this.span;
    const right = this.left + (1 + MARGIN) * this.span;
    const [first, last] = [left, right].map((x) => before.momentAt(x).step);
    const hasRead =
      (isBehind && this.#window.readLater(end, before.last.number)) ||
      (left < 0 && this.#window.readEarlier(last.number)) ||
      (right > before.last.x && this.#window.readLater(end, first.number));
    // Positions count from the first step, which may be another one now.
    const anchor = isBehind ? before.step(before.last.number) : last;
    this.left += (this.graph?.step(anchor.number).x ?? 0) - anchor.x;
    return hasRead;
  }
}
