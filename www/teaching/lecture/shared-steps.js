// One ordered list of steps in several windows: each applies the same steps, so all show the same.
//
// After each step the windows compare their hashes. A window that missed steps takes the list of another one and starts
// again. If two windows stepped at the same time, or their hashes differ, the one with the higher name does so. A step
// that leads to the same state from anywhere, such as "go to part 2", makes the list short: earlier steps are
// forgotten.
//
// The channel can be anything that passes messages to all other windows. Here it is a BroadcastChannel, which works
// without a network.

/**
 * @template Step
 * @typedef {object} Follower
 * @property {(step: Step, how: { isReplay: boolean }) => Promise<void>} apply
 * @property {(step: Step) => boolean} startsAnew whether the step leads to the same state from anywhere
 * @property {() => string} hash of the current state
 * @property {(steps: Step[]) => void} [onChange] gets the steps that lead to the current state
 */

/**
 * @template Step
 * @typedef {{ kind: 'step', from: string, number: number, step: Step, hash: string }
 *   | { kind: 'ask', from: string }
 *   | { kind: 'all', from: string, to: string, first: number, steps: Step[], hash: string }} Message
 */

/**
 * @typedef {Pick<BroadcastChannel, 'postMessage' | 'close'> & { onmessage: ((event: MessageEvent) => void) | null }}
 *   Channel
 */

/** @template Step */
export class SharedSteps {
  #channel;
  #follower;
  #name;
  /** @type {Step[]} */
  #steps = [];
  /** The number of the first step in the list, from 1. */
  #first = 1;
  /** @type {Promise<unknown>} */
  #work = Promise.resolve();
  /** @type {((hasAnswer: boolean) => void) | undefined} */
  #onAnswer;

  /**
   * @param {Channel} channel
   * @param {Follower<Step>} follower
   * @param {string} name different in each window
   */
  constructor(channel, follower, name) {
    this.#channel = channel;
    this.#follower = follower;
    this.#name = name;
    channel.onmessage = ({ data }) => this.#receive(data);
  }

  /** How many steps there were so far. */
  get count() {
    return this.#first + this.#steps.length - 1;
  }

  /**
   * Takes the steps of another window.
   *
   * @param {number} timeout in milliseconds
   * @returns {Promise<boolean>} whether there is one
   */
  join(timeout) {
    return new Promise((done) => {
      const timer = setTimeout(() => this.#onAnswer?.(false), timeout);
      this.#onAnswer = (hasAnswer) => {
        clearTimeout(timer);
        this.#onAnswer = undefined;
        done(hasAnswer);
      };
      this.#post({ kind: 'ask', from: this.#name });
    });
  }

  /**
   * Applies a step here and in all other windows.
   *
   * @param {Step} step
   * @returns {Promise<void>}
   */
  perform(step, { isReplay = false } = {}) {
    return this.#enqueue(async () => {
      await this.#follower.apply(step, { isReplay });
      this.#announce(step);
    });
  }

  /** Resolves when all steps so far have been applied. */
  whenApplied() {
    return this.#work;
  }

  /**
   * Tells other windows about a step that this one has applied already.
   *
   * @param {Step} step
   */
  record(step) {
    return this.#enqueue(async () => this.#announce(step));
  }

  close() {
    this.#channel.onmessage = null;
    this.#channel.close();
  }

  /** @param {Message<Step>} message */
  #post(message) {
    this.#channel.postMessage(message);
  }

  /**
   * @param {() => Promise<void>} task
   * @returns {Promise<void>}
   */
  #enqueue(task) {
    const result = this.#work.then(task);
    // An error belongs to the caller. The next task runs all the same.
    this.#work = result.catch(() => {});
    return result;
  }

  /** @param {Step} step */
  #add(step) {
    if (this.#follower.startsAnew(step)) {
      this.#first += this.#steps.length;
      this.#steps = [];
    }
    this.#steps.push(step);
    this.#follower.onChange?.(this.#steps);
  }

  /** @param {Step} step */
  #announce(step) {
    this.#add(step);
    this.#post({ kind: 'step', from: this.#name, number: this.count, step, hash: this.#follower.hash() });
  }

  /** @param {Message<Step>} message */
  #receive(message) {
    switch (message.kind) {
      case 'ask':
        return this.#enqueue(async () => this.#answer(message.from));
      case 'step':
        return this.#enqueue(() => this.#follow(message));
      case 'all':
        return message.to === this.#name ? this.#enqueue(() => this.#startAgain(message)) : undefined;
    }
  }

  /** @param {string} to */
  #answer(to) {
    if (this.#steps.length === 0) return;
    const hash = this.#follower.hash();
    this.#post({ kind: 'all', from: this.#name, to, first: this.#first, steps: this.#steps, hash });
  }

  /** @param {Extract<Message<Step>, { kind: 'step' }>} message */
  async #follow({ from, number, step, hash }) {
    if (number === this.count + 1) {
      await this.#follower.apply(step, { isReplay: false });
      this.#add(step);
      if (this.#follower.hash() === hash) return this.#onAnswer?.(true);
    }
    const hasMissedSteps = number > this.count;
    if (hasMissedSteps || from < this.#name) this.#post({ kind: 'ask', from: this.#name });
    else this.#answer(from);
  }

  /** @param {Extract<Message<Step>, { kind: 'all' }>} message */
  async #startAgain({ first, steps, hash }) {
    // With more than two windows there is more than one answer.
    const isKnown = this.count === first + steps.length - 1 && this.#follower.hash() === hash;
    if (!isKnown) {
      for (const step of steps) await this.#follower.apply(step, { isReplay: true });
    }
    this.#first = first;
    this.#steps = [...steps];
    this.#follower.onChange?.(this.#steps);
    this.#onAnswer?.(true);
  }
}
