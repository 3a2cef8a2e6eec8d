// The rules beside a stage: they follow the step on screen, and let the reader go through a scene one step at a time.

import { html } from 'lit-html';
import { toggleSidePanel } from '../ui/side-panel.js';
import { light } from './figure-2.js';
import { RulesPanel } from './panel.js';
import { readReport } from './report.js';
import { rulesTexts } from './texts.js';

/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {import('../story/player.js').StoryPlayer} StoryPlayer */
/** `index` is that of its frame. @typedef {{ index: number, report: import('./report.js').Report }} Step */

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

class StageRules {
  #player;
  #panel;
  #texts;
  /** @type {Frame[]} */
  #frames = [];
  /** @type {Step[]} */
  #steps = [];
  /** The place in `#steps` of the last one that has shown; -1 before the first. */
  #at = -1;
  /** The step that the reader has chosen, until it shows. @type {Frame | undefined} */
  #awaited;

  /** @param {HTMLElement} host @param {StoryPlayer} player @param {import('./figure-2.js').Texts} texts */
  constructor(host, player, texts) {
    this.#player = player;
    this.#panel = new RulesPanel(host, texts);
    this.#texts = texts;
  }

  /** @param {Frame} frame on screen */
  follow(frame) {
    /** @type {{ frames?: Frame[], isIdle?: boolean }} */
    const { frames = [], isIdle } = this.#player.scenes.current ?? {};
    if (frames !== this.#frames) [this.#frames, this.#steps, this.#awaited] = [frames, stepsOf(frames), undefined];
    const isChosen = frame === this.#awaited;
    if (this.#awaited && frame.step === this.#awaited.step - 1) return;
    this.#awaited = undefined;
    this.#at = this.#steps.filter((step) => frames[step.index].step <= frame.step).length - 1;
    // A calm cluster never rests: one round of heartbeats follows the other.
    this.#show(this.#steps[this.#at]?.report, isChosen || (!isIdle && frame.step === frames.at(-1)?.step));
  }

  /** Only a step forwards moves. @param {number} at a place in `#steps` */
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

  /** @param {Step['report'] | undefined} report @param {boolean} isResting */
  #show(report, isResting) {
    const texts = this.#texts;
    const { scenes } = this.#player;
    const isRaft = 'app' in scenes ? scenes.app.session.vocabulary.protocol === 'raft' : scenes.epoch === 'term';
    /** @param {string} label @param {string} path @param {() => unknown} run */
    const button = (label, path, run) =>
      html`<button type="button" title=${label} aria-label=${label} @click=${run}>
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d=${path} /></svg>
      </button>`;
    const controls = [
      button(texts.first, 'M6 4V20M19 4L11 12L19 20', () => this.#goTo(0)),
      button(texts.back, 'M15 4L7 12L15 20', () => this.#back()),
      html`<span>${this.#at >= 0 ? texts.step(this.#at + 1, this.#steps.length) : '–'}</span>`,
      button(texts.next, 'M9 4L17 12L9 20', () => this.#next()),
    ];
    this.#panel.show({ report, isRaft, isResting, controls });
  }
}

/** Opens the rules, or closes them. @param {HTMLElement} root of a stage @param {StoryPlayer} player */
export function toggleRules(root, player) {
  const texts = rulesTexts(player.language.tag);
  const side = toggleSidePanel(root, 'rules', texts);
  if (!side) return;
  const rules = new StageRules(side.body, player, texts);
  side.signal.addEventListener(
    'abort',
    player.watch(({ frame }) => rules.follow(frame)),
  );
}
