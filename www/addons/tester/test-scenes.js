// The scenes of a test run for the story player: those that prove a finding, or those of the whole run.
//
// A long run has thousands, so each is made when the reader reaches it.

import { frameOf } from '../../views/stage/frame.js';
import { RecordedScenes } from '../../views/story/recorded-scenes.js';

/** @typedef {import('../../core/model/types.js').TestScene} TestScene */
/** @typedef {import('../../core/model/types.js').TestOutline} TestOutline */
/**
 * @typedef {InstanceType<Awaited<ReturnType<typeof import('../../core/session/wasm.js').loadWorkerPackage>>['TestRun']>} TestRun
 */

export class TestScenes extends RecordedScenes {
  #run;
  #findings;
  #starts;
  /** The messages of the current scene. @type {TestScene['messages']} */
  messages = [];
  /** @type {TestScene['ending']} */
  ending;
  /** @type {TestScene['deed']} */
  deed;
  /** The IDs of the nodes whose logs are not known in full. @type {string[]} */
  unknownLogs = [];

  /**
   * @param {TestRun} run
   * @param {TestOutline} outline
   * @param {number} [finding] its index; none for the whole run
   */
  constructor(run, outline, finding) {
    const { starts } = finding === undefined ? outline : outline.findings[finding];
    const scenes = starts.map(() => ({ name: '', sentence: '', frames: [] }));
    super({ title: outline.test, epoch: 'term', scenes });
    this.#run = run;
    this.#findings = outline.findings;
    this.#starts = starts;
    this.finding = finding;
    this.#show(run.scene(finding, 0));
  }

  /** @param {TestScene} scene */
  #show({ sentence, views, messages, ending, deed, unknown_logs: unknownLogs }) {
    const frames = views.map((view) => frameOf(view));
    for (const { step, nodes } of frames) {
      const broken = this.#findings.filter((finding) => finding.certain && finding.step <= step);
      for (const node of nodes) {
        node.isBroken = broken.some((finding) => finding.node === node.name);
        // The tester sees only messages, which don't say what a follower knows to be committed.
        node.commitIndex = undefined;
      }
    }
    this.current = { name: '', sentence, frames, hasLines: true };
    this.messages = messages;
    this.ending = ending;
    this.deed = deed;
    this.unknownLogs = unknownLogs;
  }

  /** The steps that send the messages of the current scene, and its last step, which may be evidence itself. */
  get shownSteps() {
    const { frames } = this.current;
    return [...this.messages.map(({ step }) => step), frames[frames.length - 1].step];
  }

  /**
   * @override
   * @param {number} number
   */
  goTo(number) {
    // A new object would play the last scene again.
    if (number > this.total && this.isOver) return undefined;
    super.goTo(number);
    this.#show(this.#run.scene(this.finding, this.number - 1));
    return undefined;
  }

  /**
   * Shows a single step, from which Back and Next go on.
   *
   * @param {number} step
   */
  goToStep(step) {
    this.number = 1 + this.#starts.slice(1).filter((start) => start <= step).length;
    this.#show(this.#run.moment(step));
  }
}
