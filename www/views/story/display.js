// The scene on screen: its picture, and the words that are true of that picture.

import { keptAnswers } from '../stage/kept-answers.js';
import { ScenePlayer } from '../stage/scene-player.js';
import { hidesVerdicts } from '../stage/verdicts.js';

/** @typedef {import('./autoplay.js').ShownScene} ShownScene */
/** @typedef {import('./autoplay.js').Words} Words */
/** @typedef {import('../stage/frame.js').Frame} Frame */

/**
 * @typedef {object} DisplayListener
 * @property {import('../stage/scene-player.js').Pacing} playState
 * @property {() => void} onCue when the caption of a scene has taken the place of the words before it
 * @property {(frame: Frame) => void} onFrame when another step is on screen
 * @property {() => void} onMotionEnd
 * @property {() => void} onRest see `ScenePlayer`
 * @property {() => boolean} isFollowed see `ScenePlayer`
 * @property {(scene: ShownScene, number: number) => import('../stage/verdicts.js').Hidden} hiddenIn
 */

/**
 * Keeps one thing in view across scenes, in place of what they point at.
 *
 * @typedef {object} Spotlight
 * @property {import('../stage/frame.js').Pointer} pointer
 * @property {number} end the last step that has the pointer
 * @property {Record<number, string>} captions that replace those of the scenes, by step, in the user's language
 */

/**
 * The caption before a scene's cue. The previous one stays if it is about an event, but a state may have ended.
 *
 * @param {ShownScene} scene
 * @param {ShownScene | undefined} previous
 * @returns {Words}
 */
export function wordsBefore(scene, previous) {
  const staysTrue = previous?.event && !previous.isState && previous.to === scene.from;
  return staysTrue ? previous : (scene.meanwhile ?? { sentence: '' });
}

export class SceneDisplay {
  #figure;
  #listener;
  /** @type {import('../stage/animation.js').Look} */
  #look = {};
  /** @type {Words} */
  #wordsBeforeCue = { sentence: '' };
  /** The position of the scene, from 1. The source is one scene ahead while it grades a question. */
  #number = 0;
  /** @type {string[]} */
  #keptAnswers = [];
  /** @type {Spotlight | undefined} */
  #spotlight;
  /** Those of the scene, without the spotlight. @type {Frame[]} */
  #frames = [];
  motion;
  /** @type {ShownScene | undefined} */
  scene;
  /** Whether the picture has yet to reach the step that the scene's caption is about. */
  isBeforeCue = false;
  /** Whether the user has come to this picture by single events, so that the caption describes the last one. */
  showsEventCaption = false;
  /** Whether the stage has been hidden since its last move. No scene continues a picture that nobody has just seen. */
  wasHidden = false;
  /** In the user's language; see event-steps.js. @type {import('./words.js').StepSentences | undefined} */
  eventSentences;

  /**
   * @param {HTMLElement} figure
   * @param {import('../stage/stage.js').StageHandlers} handlers
   * @param {import('./surroundings.js').Host} host
   * @param {DisplayListener} listener
   */
  constructor(figure, handlers, { language, signal }, listener) {
    this.#figure = figure;
    this.#listener = listener;
    this.motion = new ScenePlayer(figure, handlers, signal, {
      language,
      pacing: listener.playState,
      onChange: listener.onMotionEnd,
      onRest: listener.onRest,
      isFollowed: listener.isFollowed,
      onFrame: (frame) => {
        if (frame.step >= this.#cueStep) this.#reachCue();
        listener.onFrame(frame);
      },
    });
    // The skip link and Esc put the focus there. A figure that is only a picture is hidden from screen readers.
    figure.querySelector('.stage-figure[role]')?.setAttribute('aria-label', language.texts.figure);
  }

  /**
   * @param {ShownScene} scene
   * @param {object} how
   * @param {number} how.number its position, from 1
   * @param {ShownScene[]} how.earlier the scenes before it in the story
   * @param {string} how.epoch `term` in Raft
   * @param {boolean} how.isFinished whether to show its end at once
   * @param {number} how.readingTime for how many milliseconds the words on screen must stay
   * @param {import('../stage/position.js').Position} [how.position] the picture to show in place of its start or end
   */
  show(scene, { number, earlier, epoch, isFinished, readingTime, position }) {
    const continuesPicture = !isFinished && !this.wasHidden && this.motion.frame?.step === scene.frames[0].step;
    this.scene = scene;
    this.#number = number;
    this.showsEventCaption = false;
    this.updateHidden();
    this.#wordsBeforeCue = wordsBefore(scene, earlier.at(-1));
    this.#keptAnswers = keptAnswers(scene.frames, earlier);

    // The caption waits until the animation reaches the frame that it is about.
    const cue = isFinished ? undefined : this.#cue;
    this.isBeforeCue = cue !== undefined;
    this.#frames = scene.frames;
    this.motion.show(this.#litFrames, epoch, { isFinished, look: this.#sceneLook, continuesPicture, position });
    if (cue) this.motion.cue(cue, readingTime, () => this.#reachCue());
  }

  get spotlight() {
    return this.#spotlight;
  }

  set spotlight(spotlight) {
    this.#spotlight = spotlight;
    this.motion.replaceFrames(this.#litFrames);
  }

  get #litFrames() {
    if (!this.#spotlight) return this.#frames;
    const { pointer, end } = this.#spotlight;
    return this.#frames.map((frame) => (frame.step <= end ? { ...frame, pointers: [pointer] } : frame));
  }

  /** @param {string | undefined} notice appears over the picture, even before the first scene */
  setNotice(notice) {
    if (notice) this.#figure.setAttribute('data-notice', notice);
    else this.#figure.removeAttribute('data-notice');
  }

  /** Hides the verdicts of the scene, or brings them back. */
  updateHidden() {
    if (this.scene) this.motion.setHidden(this.#listener.hiddenIn(this.scene, this.#number));
  }

  /** The index of the frame with which the caption becomes true. A round of heartbeats only keeps its caption. */
  get #cue() {
    if (this.scene?.isIdle) return undefined;
    // A cue at the first frame leaves nothing to wait for.
    return this.scene?.cue || undefined;
  }

  get #cueStep() {
    return this.scene?.frames[this.#cue ?? 0]?.step ?? 0;
  }

  #reachCue() {
    if (!this.isBeforeCue) return;
    this.isBeforeCue = false;
    this.#listener.onCue();
  }

  /** In a motion the caption comes a moment early, but a picture that stands still must not contradict it. */
  matchCaptionToPicture() {
    const { frame } = this.motion;
    if (frame && this.#cue) this.isBeforeCue = frame.step < this.#cueStep;
  }

  /** @returns {Words | undefined} */
  get words() {
    const sentence = this.#spotlight?.captions[this.motion.frame?.step ?? -1];
    if (sentence) return { sentence };
    return this.isBeforeCue ? this.#wordsBeforeCue : this.scene;
  }

  /** What stands in place of those words while the user steps by events. */
  get eventSentence() {
    if (!this.showsEventCaption) return undefined;
    return hidesVerdicts(this.motion.hidden) ? this.eventSentences?.trigger : this.eventSentences?.main;
  }

  get #sceneLook() {
    return { ...this.#look, isSteady: this.scene?.isIdle, keptAnswers: this.#keptAnswers };
  }

  /** How the figure looks in all scenes. */
  set look(/** @type {import('../stage/animation.js').Look} */ look) {
    this.#look = look;
    this.motion.setLook(this.#sceneLook);
  }
}
