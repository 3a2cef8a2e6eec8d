// Keeps the user's input in order while a press of Back or Next is still loading its scene.
//
// The page keeps responding meanwhile. Without this queue, "Back, Back, Write" would write after the first Back, and the
// second one would then leave that write behind.

export class InputQueue {
  /** @type {(() => void)[]} */
  #inputs = [];
  /** How many promises from `blockUntil` have yet to settle. */
  #pendingCount = 0;
  #isDelivering = false;
  #isSeeking;

  /** @param {() => boolean} [isSeeking] whether the session is in a long seek, during which it refuses input */
  constructor(isSeeking = () => false) {
    this.#isSeeking = isSeeking;
  }

  get isEmpty() {
    return this.#inputs.length === 0;
  }

  /** Whether a new input would have to wait. Whatever an input does on its turn is part of that turn. */
  get isBlocked() {
    const hasEarlierInput = this.#pendingCount > 0 || !this.isEmpty;
    return hasEarlierInput && !this.#isDelivering;
  }

  /**
   * Makes later input wait.
   *
   * @param {Promise<unknown>} work its failure is for the caller to report
   */
  blockUntil(work) {
    this.#pendingCount += 1;
    const unblock = () => {
      this.#pendingCount -= 1;
      this.#scheduleNext();
    };
    work.then(unblock, unblock);
  }

  /**
   * Handles an input after all earlier ones, which usually means right away.
   *
   * @param {() => void} input
   */
  add(input) {
    if (this.isBlocked) this.#inputs.push(input);
    else input();
  }

  /** The timer fires after that of `App.update`, so the page has followed one input before it gets the next. */
  #scheduleNext() {
    if (this.isEmpty) return;
    if (this.#isSeeking()) setTimeout(() => this.#scheduleNext());
    else setTimeout(() => this.#deliverNext());
  }

  #deliverNext() {
    if (this.#pendingCount > 0) return;
    if (this.#isSeeking()) return this.#scheduleNext();

    const input = this.#inputs.shift();
    this.#isDelivering = true;
    try {
      input?.();
    } finally {
      this.#isDelivering = false;
      this.#scheduleNext();
    }
  }
}
