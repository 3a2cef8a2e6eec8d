// One thing that the element shows, until another one is ready: a story on the stage, or the Lab.

/**
 * What a figure, a live stage and the Lab have in common.
 *
 * @typedef {object} Story
 * @property {boolean} isVisible nothing runs while it is out of view
 * @property {boolean} isMoving whether `next` only finishes the motion of the current scene
 * @property {(scene: number | string) => boolean | Promise<boolean>} goTo by position, or by ID or name as a text; returns
 *   whether there is such a scene
 * @property {() => unknown} next
 * @property {() => unknown} back
 * @property {() => void} play
 * @property {() => void} pause
 * @property {(error: string) => void} setError shows an error, or clears it
 * @property {import('./live-run.js').LiveRun} [run] a recording has none
 */

export class Content {
  page = document.createElement('div');
  #controller = new AbortController();
  /** @type {Story | undefined} */
  story;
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
  }

  destroy() {
    this.#controller.abort();
    this.page.remove();
  }
}
