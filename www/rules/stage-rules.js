// The rules beside a stage: they follow the step on screen, and let the reader go through a scene one step at a time.

import { html } from 'lit-html';
import { light } from './figure-2.js';
import { RulesPanel } from './panel.js';
import { readReport } from './report.js';
import { rulesTexts } from './texts.js';

/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {import('../story/player.js').StoryPlayer} StoryPlayer */
/**
 * `index` is that of its frame.
 *
 * @typedef {{ index: number, report: import('./report.js').Report }} Step
 */

/**
 * The steps of a scene that fire a rule. As on the stage, heartbeats count only if nothing else happens.
 *
 * @param {Frame[]} frames the first one is from before the scene
 * @returns {Step[]}
 */
export function stepsOf(frames) {
  const steps = frames.flatMap(({ rules }, index) => {
    const report = index > 0 && readReport(rules);
    return report ? [{ index, report }] : [];
  });
  const telling = steps.filter(({ report }) => !light(report, rulesTexts('en')).isRoutine);
  return telling.length > 0 ? telling : steps;
}

/**
 * What the last rule of some scenes has reported.
 *
 * @param {{ frames: Frame[] }[]} scenes
 */
export function lastReport(scenes) {
  for (const { frames } of [...scenes].reverse()) {
    const report = stepsOf(frames).at(-1)?.report ?? readReport(frames[0]?.rules);
    if (report) return report;
  }
  return undefined;
}

export class StageRules {
  #player;
  #panel;
  #texts;
  /** @type {Frame[]} */
  #frames = [];
  /** @type {Step[]} */
  #steps = [];
  /** The place in `#steps` of the last one that has shown; -1 before the first. */
  #at = -1;
  /** What stays lit until a step of this scene has shown. @type {Step['report'] | undefined} */
  #earlier;
  /** The step that the reader has chosen, until it shows. @type {Frame | undefined} */
  #awaited;

  /**
   * @param {HTMLElement} host
   * @param {StoryPlayer} player
   * @param {import('./figure-2.js').Texts} texts
   * @param {HTMLElement} [causes] see `RulesPanel`
   */
  constructor(host, player, texts, causes) {
    this.#player = player;
    this.#panel = new RulesPanel(host, texts, causes);
    this.#texts = texts;
  }

  /** @param {Frame} frame on screen */
  follow(frame) {
    /** @type {{ frames?: Frame[], isIdle?: boolean }} */
    const { frames = [], isIdle } = this.#player.scenes.current ?? {};
    if (frames !== this.#frames) this.#begin(frames);
    const isChosen = frame === this.#awaited;
    if (this.#awaited && frame.step === this.#awaited.step - 1) return;
    this.#awaited = undefined;
    this.#at = this.#steps.filter((step) => frames[step.index].step <= frame.step).length - 1;
    // A calm cluster never rests: one round of heartbeats follows the other.
    this.#show(
      this.#steps[this.#at]?.report ?? this.#earlier,
      isChosen || (!isIdle && frame.step === frames.at(-1)?.step),
    );
  }

  /** @param {Frame[]} frames of the current scene */
  #begin(frames) {
    // A round of heartbeats replaces the frames of its scene, which are then known only here.
    const before = this.#frames.at(-1)?.step === frames[0]?.step ? [{ frames: this.#frames }] : [];
    this.#earlier = lastReport([...this.#player.scenes.earlier, ...before]) ?? readReport(frames[0]?.rules);
    this.#frames = frames;
    this.#steps = stepsOf(frames);
    this.#awaited = undefined;
  }

  /**
   * Only a step forwards moves.
   *
   * @param {number} at a place in `#steps`
   */
  #goTo(at) {
    const step = this.#steps[at];
    if (!step) return;
    const isBack = at <= this.#at;
    this.#at = at;
    this.#awaited = this.#frames[step.index];
    this.#player.showStep(step.index, isBack);
  }

  async #next() {
    if (this.#at + 1 < this.#steps.length) return this.#goTo(this.#at + 1);
    const before = this.#frames;
    await this.#player.step(1);
    // A question can come first.
    if (this.#frames === before) return;
    this.#at = -1;
    this.#goTo(0);
  }

  async #back() {
    if (this.#at > 0) return this.#goTo(this.#at - 1);
    await this.#player.back();
  }

  /**
   * @param {Step['report'] | undefined} report
   * @param {boolean} isResting
   */
  #show(report, isResting) {
    const texts = this.#texts;
    const { scenes } = this.#player;
    const isRaft = 'app' in scenes ? scenes.app.session.vocabulary.protocol === 'raft' : scenes.epoch === 'term';
    /**
     * @param {string} label
     * @param {string} path
     * @param {() => unknown} run
     */
    const button = (label, path, run) =>
      html`<button type="button" title=${label} aria-label=${label} @click=${run}>
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d=${path} /></svg>
      </button>`;
    const withoutStep = report ? texts.earlier : '–';
    const position = this.#at >= 0 ? texts.step(this.#at + 1, this.#steps.length) : withoutStep;
    const controls = [
      button(texts.first, 'M6 4V20M19 4L11 12L19 20', () => this.#goTo(0)),
      button(texts.back, 'M15 4L7 12L15 20', () => this.#back()),
      html`<span>${position}</span>`,
      button(texts.next, 'M9 4L17 12L9 20', () => this.#next()),
    ];
    this.#panel.show({ report, isRaft, isResting, controls });
  }
}
