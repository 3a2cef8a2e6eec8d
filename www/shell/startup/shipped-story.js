// Whether the name of a shipped story is enough to show what is on screen, so that an address or a link can be short.

export class ShippedStory {
  #scenes;
  #stage;

  /**
   * @param {import('../../views/story/live-scenes.js').LiveScenes} scenes
   * @param {import('../../views/story/player.js').StoryPlayer} stage
   */
  constructor(scenes, stage) {
    this.#scenes = scenes;
    this.#stage = stage;
  }

  /** The name of the story, if the branch on screen is that story as it was written. */
  get #name() {
    const { session } = this.#scenes.app;
    return session.origin.story && session.isUnchanged ? session.origin.story : undefined;
  }

  /** That name, if the stage shows one of the story's scenes. Only `say` lines give scenes numbers that last. */
  get nameOnStage() {
    const { names, current, isOutdated } = this.#scenes;
    const showsScene = this.#stage.isVisible && !isOutdated && names.length > 0 && current?.hasLines;
    return showsScene ? this.#name : undefined;
  }

  /** The number of the event at which the reader has paused inside a scene. */
  get pausedEvent() {
    const { playState, isMoving, frame } = this.#stage;
    return playState.isPaused && isMoving ? frame?.step : undefined;
  }

  /**
   * @param {{ isInLab: boolean, lecture?: import('../../teaching/lecture/lecture.js').Lecture }} view
   * @returns {import('./dialogs/links.js').ShippedMoment | undefined}
   */
  momentOnScreen({ isInLab, lecture }) {
    const event = this.pausedEvent;
    if (lecture) return lecture.shippedScene && { ...lecture.shippedScene, event };
    const onStage = isInLab ? undefined : this.nameOnStage;
    if (onStage) return { story: onStage, scene: this.#scenes.id, event };

    const { session, player } = this.#scenes.app;
    // A task may show its solution, and a comparison has further clusters.
    const story = session.outline.task === undefined && !player.comparison ? this.#name : undefined;
    return story ? player.readNow(({ view }) => ({ story, time: view.now, event: view.steps })) : undefined;
  }
}
