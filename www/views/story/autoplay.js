// Decides which scene follows without a click: the next one after Play, the consequences of an action, or heartbeats.

import { prefersStillness } from '../../core/widgets/motion.js';

/** @typedef {import('./recording.js').RecordedScene & Partial<import('./frame-cache.js').StoryScene>} ShownScene */
/** @typedef {Pick<ShownScene, 'sentence' | 'event'>} Words */

/** A caption that nobody has asked for stays at least this long for each of its letters, in milliseconds. */
const READING_MS_PER_LETTER = 42;
/** Even the shortest one stays this long, because the user's eyes are on the picture when it appears. */
const MIN_READING_MS = 2000;
/** A Chinese character says about as much as this many letters. */
const LETTERS_PER_HAN = 3;

/**
 * How long it takes to read a caption, in milliseconds.
 *
 * @param {string} sentence
 */
export function readingTime(sentence) {
  const letters = sentence.replace(/\p{sc=Han}/gu, 'x'.repeat(LETTERS_PER_HAN)).length;
  return Math.max(MIN_READING_MS, READING_MS_PER_LETTER * letters);
}

export class Autoplay {
  #playState;
  /** Whether a calm cluster goes on with heartbeats. */
  keepsRunning = false;
  /** The scene at which the user has pressed Play: that leads beyond any end. @type {ShownScene | undefined} */
  #startScene;
  #readUntil = 0;

  /** @param {Pick<import('./play-state.js').PlayState, 'mode'>} playState */
  constructor(playState) {
    this.#playState = playState;
  }

  /** @param {ShownScene | undefined} scene at whose end the user has pressed Play, if any */
  startAt(scene) {
    this.#startScene = scene;
    if (scene) this.skipReading();
  }

  /** The user asks for more, and so has read enough. */
  skipReading() {
    this.#readUntil = 0;
  }

  /** For how many milliseconds the caption on screen must stay. */
  get readingTimeLeft() {
    return this.#playState.mode ? Math.max(0, this.#readUntil - performance.now()) : 0;
  }

  /**
   * @param {string} sentence which is new on screen
   * @param {number} speed
   */
  startReading(sentence, speed) {
    this.#readUntil = performance.now() + readingTime(sentence) / speed;
  }

  /**
   * What to do after a scene has ended.
   *
   * @param {import('./source.js').SceneSource} source
   * @returns {'next' | 'consequence' | 'idle' | 'wait' | 'stop'} `idle` is a round of heartbeats
   */
  decide({ scenes, live }) {
    /** @type {ShownScene | undefined} */
    const scene = scenes.current;
    const { mode } = this.#playState;
    // An action that has just happened gets its own scene first.
    if (live?.isBehind) return 'wait';
    if (this.keepsRunning && scenes.canIdle) return 'idle';

    const endsConsequences = mode === 'consequences' && scenes.isSettled;
    const endsScript = scene?.hasLines && scenes.isOver;
    const hasResult = scene?.ending === 'solved' || scene?.ending === 'broken';
    const wasPlayPressedHere = scene === this.#startScene;
    if ((endsConsequences || endsScript || hasResult) && !wasPlayPressedHere) return 'stop';

    const hasGeneratedCaption = scene?.event !== undefined;
    const isBeingRead = hasGeneratedCaption && this.readingTimeLeft > 0;
    // An animated consequence need not wait, because this caption stays on screen while it begins.
    if (isBeingRead && (mode === 'all' || prefersStillness())) return 'wait';
    return mode === 'all' ? 'next' : 'consequence';
  }
}
