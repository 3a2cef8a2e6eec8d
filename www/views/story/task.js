// The task of a scenario on the stage: what to reach, how far the reader is, and help. docs/scenarios/reference.md
// explains tasks.

import { html, nothing } from 'lit-html';
import { button, taskTitle } from './controls.js';

/** @typedef {import('../../core/model/types.js').GoalCard} GoalCard */

/**
 * @typedef {object} TaskActions
 * @property {(text: string) => void} tell shows a hint
 * @property {(task: string) => void} onSolved called once, when the reader has solved it
 */

export class Task {
  #scenes;
  #player;
  #app;
  #language;
  #actions;
  #hints = 0;
  #isSolved = false;
  /** @type {GoalCard | undefined} */
  #goal;

  /**
   * @param {import('./live-scenes.js').LiveScenes} scenes
   * @param {import('./player.js').StoryPlayer} player
   * @param {TaskActions} actions
   */
  constructor(scenes, player, actions) {
    this.#scenes = scenes;
    this.#player = player;
    this.#app = scenes.app;
    this.#language = player.language;
    this.#actions = actions;
  }

  /** Reads how far the reader is. */
  update() {
    this.#goal = this.#app.session.goal() ?? this.#goal;
    const { text = '', missing, shows_solution: showsSolution } = this.#goal ?? {};
    if (!this.#goal || missing !== undefined || showsSolution || this.#isSolved) return;
    this.#isSolved = true;
    this.#actions.onSolved(text);
  }

  /** Whether the story has come to the task. */
  get hasBegun() {
    return this.#goal !== undefined;
  }

  /**
   * Whether the limits leave room for a step.
   *
   * @param {string} word its first one
   */
  allows = (word) => !this.#goal?.limits.some(({ step, most, used }) => used >= most && [word, 'steps'].includes(step));

  /**
   * What a limit counts. Of the admin commands, the stage offers those that the script uses.
   *
   * @param {string} step
   */
  #nameOf(step) {
    const { steps } = this.#language.texts.task;
    if (step !== 'tell') return steps[step] ?? step;
    const { session } = this.#app;
    // The saved run also has the solution. The reader's own steps are those with a time.
    /** @type {import('../../core/model/types.js').Outline} */
    const { lines } = session.wasm.read_outline(session.script());
    const commands = lines.flatMap((line) => (line.wait ? [] : (line.step?.command ?? [])));
    const isSnapshot = commands.length > 0 && commands.every((command) => command === 'compact');
    return steps[isSnapshot ? 'compact' : step] ?? step;
  }

  /** The task, and whether it is solved. */
  get title() {
    const { texts, translate } = this.#language;
    const { task } = texts;
    if (!this.#goal) return nothing;
    const { text, missing, limits, shows_solution: showsSolution } = this.#goal;
    const isSolved = missing === undefined && !showsSolution;
    const counts = limits
      .filter(({ most, used }) => most > 0 || used > 0)
      .map(({ step, most, used }) => {
        const count = task.used(this.#nameOf(step), used, most);
        return html`<small class=${used > most ? 'exceeded' : ''}>${count}</small>`;
      });
    // A spent limit need not be the end: other steps may still reach the goal.
    const hasPlayedOut = this.#player.isSettled && !this.#player.isMoving;
    const isSpent = limits.some(({ most, used }) => used > most || (used > 0 && used === most && hasPlayedOut));
    if (isSpent && !isSolved && !showsSolution) counts.push(html`<small>${task.stuck}</small>`);
    const state = showsSolution ? task.shown : isSolved ? task.solved : task.title;
    return taskTitle(state, translate(text), isSolved, counts);
  }

  get buttons() {
    const { task } = this.#language.texts;
    if (!this.#goal) return nothing;
    const { hints, has_solution: hasSolution, shows_solution: showsSolution } = this.#goal;
    const restart = button(task.restart, () => this.#restart({ showsSolution: false }));
    if (showsSolution) return html`<div class="stage-task">${restart}</div>`;
    return html`<div class="stage-task">
      ${hints.length > 0 ? button(task.hint, () => this.#giveHint()) : nothing}
      <button type="button" ?disabled=${!this.#app.canUndo} @click=${() => this.#app.run('undo')}>${task.undo}</button>
      ${restart} ${hasSolution ? button(task.solution, () => this.#restart({ showsSolution: true })) : nothing}
    </div>`;
  }

  /** Each hint helps more than the one before. After the last one, the first one comes again. */
  #giveHint() {
    const hints = this.#goal?.hints ?? [];
    this.#actions.tell(this.#language.translate(hints[this.#hints % hints.length]));
    this.#hints += 1;
  }

  /** @param {{ showsSolution: boolean }} how */
  async #restart({ showsSolution }) {
    const app = this.#app;
    const error = app.player.travel((session) => session.restartGoal(showsSolution));
    app.setFeedback('caption', error);
    if (error !== undefined) return;
    const player = this.#player;
    player.playback.stopAfterScene();
    await player.whenReady();
    this.#scenes.forgetNext();
    // A new try starts like the first one, whatever the reader has paused before.
    player.playback.unpause();
    if (showsSolution) player.playback.resume();
  }
}
