// One thing that the element shows, until another one is ready: a story on the stage, or the Lab.

import { isElement } from '../../core/widgets/any-window.js';

/** @typedef {import('../../views/story/player.js').StoryPlayer} StoryPlayer */
/**
 * What the element can ask of both the stage and the Lab.
 *
 * @typedef {object} Story
 * @property {(isVisible: boolean) => void} setVisible
 * @property {(scene?: string) => Promise<boolean>} showScene resolves to whether there is such a scene
 * @property {() => void} play
 * @property {() => void} pause
 * @property {(error: string) => void} setError
 * @property {(count: number) => Promise<void>} step
 */

export class Content {
  page = document.createElement('div');
  #controller = new AbortController();
  /** @type {Story | undefined} */
  story;
  /** The Lab has none. @type {StoryPlayer | undefined} */
  player;
  /** A recording has none. @type {import('./live-run.js').LiveRun | undefined} */
  run;
  /** Only a live run on the stage has these. @type {import('./figure-scenes.js').FigureScenes | undefined} */
  liveScenes;
  /** Whether it already shows the moment that was asked for, so that no scene has to be chosen. */
  isAtMoment = false;

  /** @param {'stage' | 'lab'} mode */
  constructor(mode) {
    this.page.dataset.mode = mode;
    this.page.part.add('page');
    this.page.className = mode === 'lab' ? 'playground' : 'playground stage-page';
    if (mode === 'stage') this.#createParts();
  }

  /** Aborts when something else replaces it. */
  get signal() {
    return this.#controller.signal;
  }

  /** @param {StoryPlayer} player */
  setPlayer(player) {
    this.player = player;
    this.story = {
      setVisible: (isVisible) => player.setVisible(isVisible),
      showScene: (scene) => player.navigation.showScene(scene),
      play: () => player.playback.play(),
      // The element's `pause()` has always let the current scene finish.
      pause: () => player.playback.stopAfterScene(),
      setError: (error) => player.setError(error),
      step: (count) => player.navigation.step(count),
    };
  }

  #createParts() {
    const create = (/** @type {string} */ tag, /** @type {string} */ name) => {
      const element = document.createElement(tag);
      element.className = name;
      element.part.add(name);
      return element;
    };
    const sentence = create('p', 'sentence');
    sentence.setAttribute('aria-live', 'polite');
    this.page.replaceChildren(sentence, create('div', 'stage'), create('div', 'stage-controls'));
    // These keys press a button. Slides around the figure would turn.
    this.page.addEventListener('keydown', (event) => {
      const isButton = isElement(event.target) && event.target.closest('button') !== null;
      if (isButton && [' ', 'Enter'].includes(event.key)) event.stopPropagation();
    });
  }

  destroy() {
    this.#controller.abort();
    this.page.remove();
  }
}
