// The sentence and the moving picture of the scene that the room server has sent.

import { frameOf } from '../../views/stage/frame.js';
import { keptAnswers } from '../../views/stage/kept-answers.js';
import { ScenePlayer } from '../../views/stage/scene-player.js';
import { fitSentence } from '../../views/story/controls.js';
import { pointersIn } from '../../views/story/words.js';
import { watchSize } from '../../core/widgets/resize.js';
import { tellScene } from './tell-scene.js';

/** @import { Room, RoomScene } from './protocol.js' */
/** @import { Look } from '../../views/stage/animation.js' */

/** The motion takes at most this share of the time until the next scene, so that its end can be seen. */
const MOVING_SHARE = 0.8;

/**
 * @param {Room} [room]
 * @returns {import('../../views/stage/verdicts.js').Hidden}
 */
function hiddenIn(room) {
  if (room?.hidden.verdicts) return room.hidden.roles ? 'verdicts and roles' : 'verdicts';
  // Both wait for the last question of the part.
  return room?.hidden.title ? 'thresholds' : 'nothing';
}

export class RoomStage {
  #player;
  #language;
  #onChange;
  #sentence;
  #figure;
  #end = new AbortController();
  /** Which run of the room the scene belongs to. */
  #run = '';
  /** Whether the room played by itself at the last render. */
  #wasPlaying = false;
  /** @type {RoomScene | undefined} */
  #scene;
  /** What the script points at in that scene. @type {Room['pointers']} */
  #pointers;
  /** @type {Look | undefined} */
  #look;
  /** The last scene of this run that had steps. @type {Parameters<typeof keptAnswers>[1]} */
  #earlier = [];
  /** @type {string[]} */
  #keptAnswers = [];
  /** @type {Parameters<RoomStage['setTicks']>[0]} */
  #ticks;
  /** @type {ReturnType<typeof tellScene>} */
  #words = { sentence: '' };
  /** The sentence on screen, translated. */
  sentence = '';

  /**
   * @param {HTMLElement} host gets elements with the classes `sentence` and `stage`, unless it has them
   * @param {object} options
   * @param {import('../../core/texts/languages.js').Language} options.language
   * @param {Partial<import('../../views/stage/stage.js').StageHandlers>} [options.handlers]
   * @param {() => void} [options.onChange] when a motion has ended, or has reached what the sentence tells
   */
  constructor(host, { language, handlers, onChange = () => {} }) {
    const part = (/** @type {string} */ tag, /** @type {string} */ className) =>
      /** @type {HTMLElement} */ (
        host.querySelector(`.${className}`) ??
          host.appendChild(Object.assign(document.createElement(tag), { className }))
      );
    const { signal } = this.#end;
    this.#language = language;
    this.#onChange = onChange;
    this.#sentence = part('p', 'sentence');
    this.#sentence.setAttribute('aria-live', 'polite');
    this.#figure = part('div', 'stage');
    const all = { onSelect() {}, onMenu() {}, ...handlers };
    this.#player = new ScenePlayer(this.#figure, all, signal, { language, onChange, onRest() {} });
    watchSize(host, signal, () => fitSentence(this.#sentence));
    // Nothing moves in a hidden page, but the room has gone on.
    const skipToEnd = () => {
      this.finish();
      onChange();
    };
    document.addEventListener('visibilitychange', skipToEnd, { signal });
  }

  /** The state of the cluster at the end of the scene. */
  get view() {
    return this.#scene?.views.at(-1);
  }

  get isMoving() {
    return this.#player.isMoving;
  }

  /**
   * A new scene takes the place of the one that moves. The same scene goes on, so each render can call this.
   *
   * @param {RoomScene | undefined} scene
   * @param {Room} [room]
   * @param {{ isFinished?: boolean, look?: Look }} [options]
   */
  show(scene, room, { isFinished, look } = {}) {
    if (!scene) return;
    this.#player.setHidden(hiddenIn(room));
    const isNew = scene.id !== this.#scene?.id;
    const fitted = { ...look, keptAnswers: this.#keptAnswers, maxDuration: scene.rest && scene.rest * MOVING_SHARE };
    if (!isNew && look !== this.#look) this.#player.setLook(fitted);
    this.#look = look;
    const pointers = room?.scene === scene.id ? room.pointers : undefined;
    const hasOtherPointers = JSON.stringify(pointers) !== JSON.stringify(this.#pointers);
    this.#pointers = pointers;
    // The room server holds them back until a question is answered.
    if (!isNew && hasOtherPointers)
      this.#player.show(this.#framesOf(scene), scene.epoch, { isFinished: !this.isMoving, look: fitted });
    if (isNew)
      this.#begin(scene, `${room?.place} ${room?.part}`, { isFinished: isFinished || scene.isFinished, look: fitted });
    // A phone may have got the translation meanwhile.
    else this.#say(this.#words);
    this.#followPause(room?.plays ?? false, isNew);
    // The class must see the moment that a question is about.
    if (room?.poll && !room.poll.graded && this.isMoving) this.finish();
  }

  /**
   * When the presenter stops a room that plays by itself, the picture freezes until it plays again or another scene
   * comes. The room server is already at the end of the scene, so actions apply there.
   *
   * @param {boolean} isPlaying
   * @param {boolean} isNewScene
   */
  #followPause(isPlaying, isNewScene) {
    if (isPlaying || isNewScene) this.#player.isFrozen = false;
    else if (this.#wasPlaying) this.#player.isFrozen = true;
    this.#wasPlaying = isPlaying;
  }

  /**
   * @param {RoomScene} scene
   * @param {string} run
   * @param {{ isFinished: boolean, look: Look }} how
   */
  #begin(scene, run, { isFinished, look }) {
    // A slow phone can be behind. The sentence of its scene must still come.
    if (this.isMoving) this.finish();
    this.#scene = scene;
    const told = tellScene(scene);
    const staysTrue = run === this.#run && this.#words.event && !this.#words.isState;
    const frames = this.#framesOf(scene);
    this.#keptAnswers = run === this.#run ? keptAnswers(frames, this.#earlier) : [];
    if (frames.length > 1 || run !== this.#run) this.#earlier = [{ frames }];
    this.#run = run;
    this.#player.show(frames, scene.epoch, {
      isFinished: isFinished || document.hidden,
      look: { ...look, keptAnswers: this.#keptAnswers },
    });
    if (!told.cue || !this.isMoving) return this.#say(told);
    // An event that has been told stays true until the picture reaches the news, but a state may not.
    if (!staysTrue) this.#say(told.meanwhile ?? told);
    this.#player.cue(told.cue, 0, () => {
      this.#say(told);
      queueMicrotask(this.#onChange);
    });
  }

  /** @param {RoomScene} scene */
  #framesOf(scene) {
    const pointers = this.#pointers ?? tellScene(scene).pointers;
    return scene.views.map((view) => frameOf(view, pointersIn(pointers, view)));
  }

  /**
   * Marks nodes as the choices of a question.
   *
   * @param {Map<string, import('../../views/stage/shapes.js').Tick>} [ticks]
   */
  setTicks(ticks) {
    if (`${[...(ticks ?? [])]}` !== `${[...(this.#ticks ?? [])]}`) this.#player.setTicks(ticks);
    this.#ticks = ticks;
  }

  /** Shows the end of the scene at once. */
  finish() {
    if (this.#scene) this.#player.finish();
  }

  /** Makes room for another stage, as for another language. */
  remove() {
    this.#end.abort();
    this.#sentence.remove();
    this.#figure.remove();
  }

  /** @param {ReturnType<typeof tellScene>} words */
  #say(words) {
    this.#words = words;
    const sentence = this.#language.translate(words.sentence, words.event);
    if (sentence === this.sentence) return;
    this.sentence = sentence;
    this.#sentence.textContent = sentence;
    fitSentence(this.#sentence);
  }
}
