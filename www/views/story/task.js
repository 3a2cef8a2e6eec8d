// The task of a scenario on the stage: what to reach, how far the user is, and help. docs/scenarios/reference.md
// explains tasks.

import { html, nothing } from 'lit-html';
import { button, taskTitle } from './controls.js';

/** @typedef {import('../../core/model/types.js').GoalCard} GoalCard */

/**
 * @typedef {object} TaskActions
 * @property {(text: string) => void} showHint
 * @property {(task: string) => void} onSolved called once, when the user has solved it
 */

/** @param {GoalCard} goal */
const isSolvedByUser = (goal) => goal.missing === undefined && !goal.shows_solution;

export class Task {
  #scenes;
  #player;
  #app;
  #language;
  #actions;
  #hintsGiven = 0;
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

  /** Reads the progress from the session, and reports the first time that the user has solved the task. */
  update() {
    this.#goal = this.#app.session.goal() ?? this.#goal;
    if (!this.#goal || !isSolvedByUser(this.#goal) || this.#isSolved) return;
    this.#isSolved = true;
    this.#actions.onSolved(this.#goal.text);
  }

  /** Whether the story has come to the task. */
  get hasBegun() {
    return this.#goal !== undefined;
  }

  /**
   * Whether the task's limits leave room for another step of a kind.
   *
   * @param {string} verb the first word of the step, such as `crash`
   */
  allows = (verb) => {
    const limits = this.#goal?.limits ?? [];
    // The limit `steps` counts steps of all kinds.
    return limits.filter(({ step }) => step === verb || step === 'steps').every(({ most, used }) => used < most);
  };

  /**
   * The label of a limit.
   *
   * @param {string} verb of the steps that it counts
   */
  #limitLabel(verb) {
    /** @type {Record<string, string>} */
    const labels = this.#language.texts.task.steps;
    // `tell` stands for all admin commands, but the stage offers only those that the script uses.
    const countsSnapshots = verb === 'tell' && this.#usesOnlyCompactCommand();
    return labels[countsSnapshots ? 'compact' : verb] ?? verb;
  }

  #usesOnlyCompactCommand() {
    const { session } = this.#app;
    // The saved script includes the solution. Lines that wait for a time are the user's own steps.
    /** @type {import('../../core/model/types.js').Outline} */
    const { lines } = session.wasm.read_outline(session.script());
    const commands = lines.filter((line) => !line.wait).flatMap((line) => line.step?.command ?? []);
    return commands.length > 0 && commands.every((command) => command === 'compact');
  }

  /** The task, whether it is solved, and how much of each limit is used. */
  get title() {
    const goal = this.#goal;
    if (!goal) return nothing;
    const { translate } = this.#language;
    const texts = this.#language.texts.task;
    const counts = goal.limits
      .filter(({ most, used }) => most > 0 || used > 0)
      .map(({ step, most, used }) => {
        const count = texts.used({ step: this.#limitLabel(step), used, max: most });
        return html`<small class=${used > most ? 'exceeded' : ''}>${count}</small>`;
      });

    if (goal.shows_solution) return taskTitle(texts.shown, translate(goal.text), false, counts);
    if (isSolvedByUser(goal)) return taskTitle(texts.solved, translate(goal.text), true, counts);
    if (this.#isOutOfSteps(goal)) counts.push(html`<small>${texts.stuck}</small>`);
    return taskTitle(texts.title, translate(goal.text), false, counts);
  }

  /** @param {GoalCard} goal */
  #isOutOfSteps({ limits }) {
    if (limits.some(({ most, used }) => used > most)) return true;
    // The consequences of the last allowed step may still reach the goal.
    const hasPlayedOut = this.#player.isSettled && !this.#player.isMoving;
    return hasPlayedOut && limits.some(({ most, used }) => used > 0 && used === most);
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
    this.#actions.showHint(this.#language.translate(hints[this.#hintsGiven % hints.length]));
    this.#hintsGiven += 1;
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
    // A new try starts like the first one, whatever the user has paused before.
    player.playback.unpause();
    if (showsSolution) player.playback.resume();
  }
}
