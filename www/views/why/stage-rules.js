// The rules beside a stage. They follow the step on screen, also in a recording.

import { light } from './figure-2.js';
import { RulesPanel } from './panel.js';
import { readReport } from './report.js';

/** @typedef {import('../stage/frame.js').Frame} Frame */
/** @typedef {import('../story/player.js').StoryPlayer} StoryPlayer */
/** @typedef {import('./report.js').Report} Report */
/** @typedef {Pick<Frame, 'step' | 'rules'>} FrameRules */

/**
 * The steps of a scene that fire a rule. As on the stage, heartbeats count only if nothing else happens.
 *
 * @param {FrameRules[]} frames the first one is from before the scene
 * @returns {{ step: number, report: Report }[]}
 */
function stepsOf(frames) {
  const steps = frames.slice(1).flatMap(({ step, rules }) => {
    const report = readReport(rules);
    return report ? [{ step, report }] : [];
  });
  const telling = steps.filter(({ report }) => !light(report, 'en').isRoutine);
  return telling.length > 0 ? telling : steps;
}

/**
 * What the last rule of some scenes has reported.
 *
 * @param {{ frames: FrameRules[] }[]} scenes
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
  /** @type {Frame[]} */
  #frames = [];
  /** @type {ReturnType<typeof stepsOf>} */
  #steps = [];
  /** What stays lit until a step of this scene has shown. @type {Report | undefined} */
  #earlier;
  /** Whether a replay of the earlier scenes has yet to look for that. It is slow, so it waits until it's needed. */
  #needsReplay = false;
  /** @type {{ frame: Frame, report: Report | undefined } | undefined} */
  #paused;

  /**
   * @param {HTMLElement} host
   * @param {StoryPlayer} player
   */
  constructor(host, player) {
    this.#player = player;
    this.#panel = new RulesPanel(host, player.language.tag);
  }

  /** @param {Frame} frame on screen */
  follow(frame) {
    const { scenes, shownScene } = this.#player;
    const { isPaused } = this.#player.playState;
    /** @type {{ frames?: Frame[], isIdle?: boolean }} */
    const { frames = [], isIdle } = shownScene ?? {};
    if (frames !== this.#frames) this.#begin(frames);
    const isAtEnd = frame.step === frames.at(-1)?.step;
    // A reader who goes event by event sees the rule of each, even that of a heartbeat.
    const isWithinScene = frame.step > frames[0]?.step && !isAtEnd;
    const own = isPaused && isWithinScene ? this.#reportOf(frame) : undefined;
    const latest = own ?? this.#steps.filter(({ step }) => step <= frame.step).at(-1)?.report;
    // A rule that has fired, or has not, would answer the question that follows.
    const isHidden = this.#player.hidesVerdicts;
    const isRaft = 'app' in scenes ? scenes.app.session.vocabulary.protocol === 'raft' : scenes.epoch === 'term';
    const report = isHidden || !isRaft ? undefined : (latest ?? this.#earlier);
    // A calm cluster never rests by itself: one round of heartbeats follows the other.
    const isResting = isPaused || (isAtEnd && !isIdle);
    this.#panel.show({ report, isRaft, isResting, isHidden, isEarlier: report !== undefined && !latest });

    const showsEarlier = isRaft && !isHidden && !latest;
    // While the next scene loads, the earlier scenes of the run are not those of the picture.
    const canReplay = 'app' in scenes && scenes.current === shownScene;
    if (showsEarlier && this.#needsReplay && canReplay) this.#findEarlierReport(scenes);
  }

  /** @param {import('../story/live-scenes.js').LiveScenes} live */
  async #findEarlierReport(live) {
    this.#needsReplay = false;
    const shownFrames = this.#frames;
    for await (const frames of live.replayEarlierRules(() => this.#frames === shownFrames)) {
      const report = lastReport([{ frames }]);
      if (!report) continue;
      this.#earlier = report;
      if (this.#player.frame) this.follow(this.#player.frame);
      return;
    }
  }

  /**
   * The same object for the same frame, because the panel opens the section of each new report.
   *
   * @param {Frame} frame
   */
  #reportOf(frame) {
    if (this.#paused?.frame !== frame) this.#paused = { frame, report: readReport(frame.rules) };
    return this.#paused.report;
  }

  /** @param {Frame[]} frames of the current scene */
  #begin(frames) {
    // A round of heartbeats replaces the frames of its scene, which are then known only here.
    const before = this.#frames.at(-1)?.step === frames[0]?.step ? [{ frames: this.#frames }] : [];

    // Reading the frames of earlier live scenes would build them, and block the page.
    const { scenes } = this.#player;
    const isLive = 'app' in scenes;
    const report = lastReport(isLive ? before : [...scenes.earlier, ...before]);
    this.#earlier = report ?? readReport(frames[0]?.rules);
    this.#needsReplay = isLive && !report;
    this.#frames = frames;
    this.#steps = stepsOf(frames);
  }
}
