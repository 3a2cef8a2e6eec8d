// Which part of a run the diagram shows: it follows the playhead, or stays where the reader has moved it.

import { StepWindow } from './step-window.js';

/**
 * The moment on screen, and the last step that the diagram may show.
 *
 * @typedef {{ step: number, time: number, end: number, isMoving: boolean }} Playhead
 */

/**
 * Where the playhead is, as shares of the width: it stays between the first two, and after a jump it is at the third.
 */
const MIN_SHARE = 0.04;
const MAX_SHARE = 0.88;
const JUMP_SHARE = 0.7;
/** So much is read beyond both edges, as a share of the width. */
const MARGIN = 0.25;
/** How long one frame may read, in milliseconds. */
const BUDGET = 4;

export class Camera {
  #window;
  /** The moment that it has followed last. */
  #followed = '';
  /** The position at the left edge; see history.js. */
  left = 0;
  /** From the left edge to the right one. */
  span = 450_000;
  /** The position of the playhead; infinite if the reader has moved far away from it. */
  now = 0;
  /** The position up to which the run is known. */
  end = 0;

  /** @param {import('../app/session.js').Session} session */
  constructor(session) {
    this.#window = new StepWindow(session);
  }

  get history() {
    return this.#window.history;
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
    if (!this.history || this.#window.isOutdated) return false;
    for (let isFirst = true; ; isFirst = false) {
      const { first, last } = this.#place(playhead, follows, hasJumped && isFirst);
      const isBehind = follows && playhead.step > last.number;
      if (!isBehind && playhead.step >= first.number) this.#followed = moment;
      if (performance.now() > deadline && (hasJumped || !isFirst)) return true;
      if (!this.#read(playhead, isBehind)) return false;
    }
  }

  /**
   * @param {Playhead} playhead
   * @param {boolean} follows
   * @param {boolean} hasJumped
   */
  #place({ step, time, end, isMoving }, follows, hasJumped) {
    const history = /** @type {import('./history.js').History} */ (this.history);
    const { first, last } = history;
    const { span } = this;
    const isInside = step >= first.number && step <= last.number;
    const now = isInside ? history.position(time, history.step(step)) : last.x;
    this.now = isInside || follows ? now : step < first.number ? -Infinity : Infinity;
    this.end = Math.max(last.x, now);
    const share = (now - this.left) / span;
    if (hasJumped || (follows && !isMoving && (share < 0 || share > 0.95))) {
      this.left = now - (step < end ? JUMP_SHARE : MAX_SHARE) * span;
    } else if (follows && isMoving) this.left = now - Math.min(MAX_SHARE, Math.max(MIN_SHARE, share)) * span;
    if (last.number >= end) this.left = Math.min(this.left, this.end - MAX_SHARE * span);
    if (first.number === 0) this.left = Math.max(this.left, 0);
    return history;
  }

  /**
   * @param {Playhead} playhead
   * @param {boolean} isBehind
   * @returns {boolean} whether it has read something
   */
  #read({ end }, isBehind) {
    const before = /** @type {import('./history.js').History} */ (this.history);
    const left = this.left - MARGIN * this.span;
    const right = this.left + (1 + MARGIN) * this.span;
    const [first, last] = [left, right].map((x) => before.momentAt(x).step);
    const hasRead =
      (isBehind && this.#window.readLater(end, before.last.number)) ||
      (left < 0 && this.#window.readEarlier(last.number)) ||
      (right > before.last.x && this.#window.readLater(end, first.number));
    // Positions count from the first step, which may be another one now.
    const anchor = isBehind ? before.step(before.last.number) : last;
    this.left += (this.history?.step(anchor.number).x ?? 0) - anchor.x;
    return hasRead;
  }
}
