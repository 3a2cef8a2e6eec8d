// Chooses the one hint that the front page shows. A hint ends for good once the visitor has done what it suggests.
//
// Most of that is read from the run, so it does not matter whether they used a button, a menu, a key or the Lab.

/** @typedef {import('../../views/stage/frame.js').Frame} Frame */
/** @typedef {'crash' | 'restart' | 'message' | 'drag'} Hint */

export class Hints {
  /** @type {Set<Hint>} */
  #ended = new Set();
  #hasWritten = false;
  /** @type {Frame | undefined} */
  #frame;

  /** @param {Hint} hint */
  end(hint) {
    this.#ended.add(hint);
  }

  /** @param {Frame} frame the moment that the run has come to, forward or back */
  observe(frame) {
    const before = this.#frame ?? frame;
    this.#frame = frame;
    const hasNodeReturned = before.nodes.some(({ isUp }, i) => !isUp && frame.nodes[i]?.isUp);
    // Undoing a crash also brings a node back.
    if (hasNodeReturned && frame.step > before.step) this.end('restart');
    if (this.crashedNode) this.end('crash');
    if (frame.cuts.length > 0) this.end('drag');
    this.#hasWritten ||= frame.clients.some(({ request, wanted, answer }) => request && !wanted && !answer);
  }

  /** The node that the hint `restart` is about. */
  get crashedNode() {
    return this.#frame?.nodes.find(({ isUp }) => !isUp)?.id;
  }

  /** @returns {Hint | undefined} */
  get current() {
    /** @type {Hint[]} */
    const due = ['crash'];
    if (this.#hasWritten) due.push('message');
    if (this.crashedNode) due.push('restart');
    due.push('drag');
    return due.find((hint) => !this.#ended.has(hint));
  }
}
