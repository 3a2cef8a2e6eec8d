// The scenes of a live figure. The page's text refers to its story, which a reader or a script can have changed.

import { findScene } from '../../core/model/scene-ids.js';
import { LiveScenes } from '../../views/story/live-scenes.js';

export class FigureScenes extends LiveScenes {
  #run;
  /** The position of the scene that the page has asked for, until `goTo` gets there. @type {number | undefined} */
  #wanted;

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
   * If the cluster was changed before a scene, another scene now has its number. After this call, the next move there
   * returns to the story. Other moves must not, because pages copy each `scene` event into the attribute.
   *
   * @param {string} scene its ID or its name
   */
  forgetChangesBefore(scene) {
    this.#wanted = findScene(this.names, scene);
  }

  /** @param {number} number of a scene */
  #isChangedBefore(number) {
    // A script's change isn't a scene yet if it has only just happened, or if the figure is far outside the window.
    const hasUntoldChange = this.isBehind && this.app.session.view.timeline.undo !== undefined;
    if (hasUntoldChange && number >= this.number) return true;
    return this.all.slice(0, number).some(({ isScripted }) => !isScripted);
  }

  /**
   * @override
   * @param {number} number
   */
  async goTo(number) {
    const isWanted = number === this.#wanted;
    if (isWanted) this.#wanted = undefined;

    // This is part of the move, so that the page gets no event for the first scene.
    if (isWanted && this.#run.isFirstRun && this.#isChangedBefore(number)) {
      const hasReopened = await this.#run.reopen();
      if (!hasReopened) return undefined;
      this.sync();
    }
    return super.goTo(number);
  }
}
