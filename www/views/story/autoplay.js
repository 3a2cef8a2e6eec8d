// Decides which scene follows without a click: the next one after Play, the consequences of an action, or heartbeats.

import { prefersStillness } from '../../core/widgets/motion.js';

/** @typedef {import('./recording.js').RecordedScene & Partial<import('./camera.js').StoryScene>} ShownScene */
/** @typedef {Pick<ShownScene, 'sentence' | 'event'>} Words */

/** A sentence that nobody has asked for stays at least this long for each of its letters, in milliseconds. */
const READING = 42;
/** Even the shortest one stays this long, because the reader's eyes are on the picture when it appears. */
const MIN_READING = 2000;

export class Autoplay {
  #playState;
  /** Whether a calm cluster goes on with heartbeats. */
  keepsRunning = false;
  /** The scene at which the reader has pressed Play: that leads beyond any end. @type {ShownScene | undefined} */
  #start;
  #readAt = 0;

  /** @param {Pick<import('./play-state.js').PlayState, 'mode'>} playState */
  constructor(playState) {
    this.#playState = playState;
  }

  /** @param {ShownScene | undefined} scene at whose end the user has pressed Play, if any */
  startAt(scene) {
    this.#start = scene;
    if (scene) this.skip();
  }

  /** The reader asks for more, and so has read enough. */
  skip() {
    this.#readAt = 0;
  }

  /** For how many milliseconds the sentence on screen must stay. */
  get unread() {
    return this.#playState.mode ? Math.max(0, this.#readAt - performance.now()) : 0;
  }

  /**
   * @param {string} sentence which is new on screen
   * @param {number} speed
   */
  show(sentence, speed) {
    this.#readAt = performance.now() + Math.max(MIN_READING, READING * sentence.length) / speed;
  }

  /**
   * What to do once a scene has rested.
   *
   * @param {import('./source.js').SceneSource} source
   * @returns {'next' | 'consequence' | 'idle' | 'wait' | 'stop'}
   */
  decide({ scenes, live }) {
    /** @type {ShownScene | undefined} */
    const scene = scenes.current;
    const { mode } = this.#playState;
    const isStart = scene === this.#start;
    // An action that has just happened gets its own scene first.
    if (live?.isBehind) return 'wait';
    if (this.keepsRunning && scenes.canIdle) return 'idle';
    if (mode === 'consequences' && !isStart && scenes.isSettled) return 'stop';
    const endsScript = scene?.hasLines && scenes.isOver;
    const isEnd = scene?.ending === 'solved' || scene?.ending === 'broken' || endsScript;
    if (isEnd && !isStart) return 'stop';
    // A consequence can begin to move under the sentence before it.
    const isBeingRead = scene?.event !== undefined && this.unread > 0;
    if (isBeingRead && (mode === 'all' || prefersStillness())) return 'wait';
    return mode === 'all' ? 'next' : 'consequence';
  }
}
