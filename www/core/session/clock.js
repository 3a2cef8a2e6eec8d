// Turns the browser's time into the cluster's virtual time.

import { sessionTexts } from './texts.js';

/** Speeds are factors of real time. */
export const MIN_SPEED = 1 / 1000;
export const MAX_SPEED = 10;
/** At this speed people can follow what takes a cluster 100 ms. */
export const DEFAULT_SPEED = 1 / 20;

/** The speeds of the keys "slower" and "faster". */
export const SPEEDS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10];

/** The longest time between two frames that counts, in milliseconds. Without it a hidden tab would jump ahead. */
const MAX_FRAME = 100;

/** @param {number} speed */
const clampSpeed = (speed) => Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed));

/**
 * The next faster or slower preset.
 *
 * @param {number} speed
 * @param {1 | -1} direction
 */
export function nextSpeed(speed, direction) {
  if (direction > 0) return SPEEDS.find((each) => each > speed) ?? MAX_SPEED;
  return SPEEDS.filter((each) => each < speed).at(-1) ?? MIN_SPEED;
}

/**
 * A speed in words: `1/20 real time`, `2× real time`. A bare factor would look like the pace of the stage.
 *
 * @param {number} speed
 * @param {string} [tag] of a language
 */
export function speedText(speed, tag = 'en') {
  const texts = sessionTexts(tag).speed;
  const factor = Number(speed.toPrecision(2));
  if (factor === 1) return texts.real;
  return factor > 1 ? texts.faster({ factor }) : texts.slower({ divisor: Number((1 / speed).toPrecision(2)) });
}

export class Clock {
  /** The virtual time in microseconds, with fractions: else slow speeds would stand still. */
  now = 0;
  isPlaying = false;
  isBackwards = false;
  /** The real time that passed in the last frame, in milliseconds. */
  elapsed = 0;
  #speed = DEFAULT_SPEED;
  /** @type {number | undefined} the wall time of the last frame; undefined after a pause */
  #lastFrame;

  get speed() {
    return this.#speed;
  }
  set speed(factor) {
    this.#speed = Number.isFinite(factor) ? clampSpeed(factor) : DEFAULT_SPEED;
  }

  /**
   * Moves virtual time by the time since the last frame.
   *
   * @param {number} wall the browser's time, in milliseconds
   */
  tick(wall) {
    const elapsed = this.#lastFrame === undefined ? 0 : Math.max(0, Math.min(MAX_FRAME, wall - this.#lastFrame));
    this.#lastFrame = this.isPlaying ? wall : undefined;
    this.elapsed = this.isPlaying ? elapsed : 0;
    const direction = this.isBackwards ? -1 : 1;
    this.now = Math.max(0, this.now + direction * this.elapsed * 1000 * this.#speed);
    return this.now;
  }
}

/**
 * Whether an event is due.
 *
 * @param {number | undefined} due
 * @param {number} now
 */
export const isDue = (due, now) => due !== undefined && due <= now;
