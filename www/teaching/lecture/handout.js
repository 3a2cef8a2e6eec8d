// Makes a window with a lecture print that lecture's handout, whether by our dialog or by the browser's own command.
//
// The browser does not wait for a page that is about to be printed. So the stories are played and drawn in advance, and
// only the pages are put together at that moment.

import { render } from 'lit-html';
import { playStories } from './handout-content.js';
import { handoutTemplate } from './handout-template.js';

/** @import { LoadedLecture } from './lecture.js' */

/** How often to check whether the stage has come to rest, in milliseconds. */
const REST_POLL = 200;

/**
 * This is not in core/widgets/styles.js, because every first visit downloads that file.
 *
 * @returns {Promise<unknown>} resolves in any case, since the handout is still readable without its styles
 */
function loadStyles() {
  const { href } = new URL('./handout.css', import.meta.url);
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
  document.head.append(link);
  return new Promise((done) => {
    link.addEventListener('load', done);
    link.addEventListener('error', done);
  });
}

export class Handout {
  #wasm;
  #stage;
  #styles = loadStyles();
  #pages = document.createElement('div');
  /** @type {LoadedLecture | undefined} */
  #lecture;
  /** Of the parts that have been played so far. @type {import('./handout-content.js').HandoutStory[]} */
  #stories = [];
  /** @type {Promise<unknown>} */
  #ready = Promise.resolve();
  /** Whether somebody has tried to print, and so is waiting for the handout. */
  #isWanted = false;
  /** At first, what the class may have. @type {import('./handout-template.js').HandoutOptions} */
  options = { hasNotes: false, hasAnswers: false };

  /**
   * @param {import('../../core/session/app.js').App} app
   * @param {import('../../views/story/player.js').StoryPlayer} stage
   */
  constructor(app, stage) {
    this.#wasm = app.session.wasm;
    this.#stage = stage;
    this.#pages.className = 'handout';
    this.#pages.lang = stage.language.tag;
    // The pages stay afterwards, because on phones `afterprint` can come before the browser has read them.
    addEventListener('beforeprint', () => this.#render(), { signal: app.signal });
  }

  /**
   * Starts on the handout of this lecture, unless that has happened already.
   *
   * @param {LoadedLecture} lecture
   */
  prepare(lecture) {
    if (lecture === this.#lecture) return;
    // A step from the other window brings a copy of the same lecture.
    const isSame = JSON.stringify(lecture) === JSON.stringify(this.#lecture);
    this.#lecture = lecture;
    if (!isSame) this.#ready = Promise.all([this.#play(lecture), this.#styles]);
  }

  /** @param {LoadedLecture} lecture */
  async #play({ parts }) {
    /** @type {import('./handout-content.js').HandoutStory[]} */
    const stories = [];
    this.#stories = stories;
    for await (const story of playStories(parts, this.#wasm, this.#stage.language, () => this.#awaitRest())) {
      const isReplaced = this.#stories !== stories;
      if (isReplaced) return;
      stories.push(story);
    }
  }

  /** Drawing a scene takes long enough to make an animation on the projector stutter. */
  async #awaitRest() {
    const stage = this.#stage;
    const isAnimating = () => stage.isBusy || (stage.isMoving && !stage.playState.isPaused);
    while (isAnimating() && !this.#isWanted) await new Promise((done) => setTimeout(done, REST_POLL));
  }

  /** Resolves when no scene is missing. */
  async complete() {
    this.#isWanted = true;
    await this.#ready;
  }

  print() {
    // Not every browser on a phone sends `beforeprint`.
    this.#render();
    print();
  }

  #render() {
    this.#isWanted = true;
    // Whoever has switched to the Lab wants to print that.
    if (!this.#lecture || document.documentElement.dataset.view !== 'stage') {
      this.#pages.remove();
      document.body.removeAttribute('data-handout');
      return;
    }
    const edition = { ...this.options, language: this.#stage.language };
    render(handoutTemplate(this.#lecture, this.#stories, edition), this.#pages);
    document.body.append(this.#pages);
    document.body.setAttribute('data-handout', '');
  }
}
