// The scenes of a live figure. The page's text refers to its story, which a reader or a script can have changed.

import { findScene } from '../../core/model/scene-ids.js';
import { LiveScenes } from '../../views/story/live-scenes.js';

export class FigureScenes extends LiveScenes {
  #run;
  /** The position of the scene for which `goTo` must return to the story. @type {number | undefined} */
  #returnsAt;

  /** @param {import('./live-run.js').LiveRun} run */
  constructor(run) {
    super(run.app);
    this.#run = run;
  }

  /** Whether opening the scenario at the current scene would give the same run. */
  get isUnchanged() {
    const isAtOwnScene = this.number <= this.names.length && !this.isBehind;
    return isAtOwnScene && this.#run.isFirstRun && this.all.every(({ isScripted }) => isScripted);
  }

  /**
   * After a change to the cluster, other scenes have the numbers of the story's. This makes the next move to a scene
   * return to the story. Other moves must not, because pages copy each `scene` event into the attribute.
   *
   * @param {string} scene its ID or its name
   * @param {{ alsoAfter?: boolean }} [how] by default later changes stay, so that a script can go back and replay them
   */
  forgetChangesBefore(scene, { alsoAfter = false } = {}) {
    const number = findScene(this.names, scene);
    const isChanged = this.#isChangedUpTo(alsoAfter ? Infinity : number);
    this.#returnsAt = isChanged ? number : undefined;
  }

  /** @param {number} number of a scene */
  #isChangedUpTo(number) {
    // A script's change isn't a scene yet if it has only just happened, or if the figure is far outside the window.
    const hasPendingChange = this.isBehind && this.app.session.view.timeline.undo !== undefined;
    if (hasPendingChange && number > this.number) return true;
    return this.all.slice(0, number).some(({ isScripted }) => !isScripted);
  }

  /**
   * @override
   * @param {number} number
   */
  async goTo(number) {
    const returnsToStory = number === this.#returnsAt && this.#run.isFirstRun;
    if (returnsToStory) {
      this.#returnsAt = undefined;
      // This is part of the move, so that the page gets no event for the first scene.
      const hasReopened = await this.#run.reopen();
      if (!hasReopened) return undefined;
      this.resetIfOutdated();
      // A saved run opens at its moment.
      await this.catchUp();
    }
    return super.goTo(number);
  }
}
