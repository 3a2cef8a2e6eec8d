// Delays an answer, whose computation blocks the page, until the browser has painted and the run has stayed put.

export class AnswerDelay {
  #onElapsed;
  /** @type {string | undefined} */
  #key;
  #hasElapsed = false;
  #frame = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {() => void} onElapsed */
  constructor(onElapsed) {
    this.#onElapsed = onElapsed;
  }

  get hasElapsed() {
    return this.#hasElapsed;
  }

  /**
   * Starts over, unless the delay was last started with the same key.
   *
   * @param {string} key
   * @param {number} milliseconds
   */
  start(key, milliseconds) {
    if (key === this.#key) return;
    this.cancel();
    this.#key = key;
    // A timer that is set in a frame fires after that frame's paint. A slow step can't use up the delay, either.
    this.#frame = requestAnimationFrame(() => {
      this.#timer = setTimeout(() => {
        this.#hasElapsed = true;
        this.#onElapsed();
      }, milliseconds);
    });
  }

  cancel() {
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#timer);
    this.#key = undefined;
    this.#hasElapsed = false;
  }
}
