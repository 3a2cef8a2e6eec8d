// The scenes of a shipped story, or of the front page, without the simulation, from the recording that
// tools/bundle/recordings.mjs has made.

import { localName, routeLabel } from '../../core/model/names.js';
import { roleName } from '../../core/model/protocol-words.js';
import { joinItems } from '../../core/model/punctuation.js';
import { nameTexts } from '../../core/model/texts/names.js';
import { sceneIds } from '../../core/model/scene-ids.js';
import { recordings } from '../../pkg/recordings/index.js';
import { hasMoreConsequences, isActionScene } from './consequences.js';
import { unpackRecording } from './recording.js';

/**
 * Whether a scenario is a shipped story.
 *
 * @param {string} name
 */
export const isRecorded = (name) => Object.hasOwn(recordings, name);

/**
 * @param {string} name of a story that is recorded
 * @returns {Promise<any>} its module
 */
export const importRecording = (name) => recordings[/** @type {keyof typeof recordings} */ (name)]();

/** @param {string} name of a story that is recorded */
export async function loadRecording(name) {
  const { default: recording, importSteps } = await importRecording(name);
  return new RecordedScenes(unpackRecording(recording), importSteps);
}

/**
 * The captions of single steps in one language, by step.
 *
 * @typedef {Record<number, import('./words.js').StepSentences | undefined>} RecordedSteps
 */

export class RecordedScenes {
  #scenes;
  #importSteps;
  /** @type {RecordedSteps | undefined} */
  #steps;
  number = 1;

  /**
   * @param {import('./recording.js').Recording} recording
   * @param {(tag: string) => Promise<{ default: RecordedSteps }>} [importSteps]
   */
  constructor({ title, scenes, epoch, task }, importSteps) {
    this.#importSteps = importSteps;
    this.title = title;
    this.#scenes = scenes;
    this.current = scenes[0];
    this.names = scenes.map(({ name }) => name);
    this.total = scenes.length;
    this.epoch = epoch;
    this.task = task;
  }

  get id() {
    return sceneIds(this.names)[this.number - 1];
  }

  /** The scenes before the current one. */
  get earlier() {
    return this.#scenes.slice(0, this.number - 1);
  }

  get isOver() {
    return this.number === this.total;
  }

  /** How many scenes up to the current one are actions of the user. */
  get actionCount() {
    return this.#scenes.slice(0, this.number).filter(isActionScene).length;
  }

  /** Whether no consequence of an action is left to play. */
  get isSettled() {
    return !hasMoreConsequences(this.current);
  }

  /** Whether the scene is a round of heartbeats. */
  get canIdle() {
    return this.current.isIdle === true;
  }

  /** Repeats that round. The player takes a copy for a new scene. */
  idle() {
    this.current = { ...this.#scenes[this.number - 1] };
    return undefined;
  }

  /** @param {number} number */
  goTo(number) {
    this.number = Math.max(1, Math.min(number, this.total));
    this.current = this.#scenes[this.number - 1];
    return undefined;
  }

  next() {
    return this.goTo(this.number + 1);
  }

  back() {
    return this.goTo(this.number - 1);
  }

  /**
   * Few users step by events, so these captions load late. If that fails, the scenes keep their captions.
   *
   * @param {string} tag of the reader's language
   */
  async loadSteps(tag) {
    const file = await this.#importSteps?.(tag).catch(() => undefined);
    this.#steps = file?.default;
  }

  /** @param {number} step */
  stepCaptions(step) {
    return this.#steps?.[step];
  }

  /**
   * Whether a scene after this one has a question.
   *
   * @param {number} number
   */
  asksAfter(number) {
    return this.#scenes.slice(number).some(({ question }) => question);
  }

  question() {
    return this.current.question;
  }

  /**
   * A recording knows less than a live run.
   *
   * @param {import('../stage/stage.js').Thing} thing
   * @param {string} [tag] of a language
   */
  labelOf(thing, tag = 'en') {
    if (thing.kind === 'link') return `${thing.from} – ${thing.to}`;
    if (thing.kind === 'message') return routeLabel(thing.id, tag);
    const node = thing.kind === 'node' && this.current.frames.at(-1)?.nodes.find(({ id }) => id === thing.id);
    if (!node) return thing.id;
    const state = node.isUp ? roleName(node.role, tag) : nameTexts(tag).problem.crashed;
    return joinItems([localName(node.name, tag), state], tag);
  }

  /**
   * Goes to the scene that has a step, and leaves out its frames after that step. A recording knows no other moments.
   *
   * @param {import('../../core/model/moment.js').Moment} moment
   * @returns {boolean} whether the recording has it
   */
  goToMoment(moment) {
    const step = 'step' in moment ? moment.step : Infinity;
    const at = this.#scenes.findIndex(({ frames }) => frames.some((frame) => frame.step === step));
    if (at < 0) return false;
    this.goTo(at + 1);
    this.current = { ...this.current, frames: this.current.frames.filter((frame) => frame.step <= step) };
    return true;
  }
}
