// What stands around the figure of a story: the sentence or a question above it, and a message and the buttons below.

import { html, nothing, render } from 'lit-html';
import { withCode } from '../../core/widgets/code.js';
import { watchSize } from '../../core/widgets/resize.js';
import { renderButtons, storyButtons } from './buttons.js';
import { annotate, fitSentence, layOutAnswer, meaningOf, taskTitle } from './controls.js';
import { quizControls } from './quiz.js';

/** @typedef {import('./quiz.js').Quiz} Quiz */

/**
 * What the page or the element gives to its player.
 *
 * @typedef {object} Host
 * @property {import('../../core/texts/languages.js').Language} language
 * @property {AbortSignal} signal
 * @property {boolean} isInteractive whether the figure has buttons and menus, or is only a picture
 * @property {import('./source.js').Listener['goLive']} goLive
 * @property {(type: 'scene' | 'answered', detail: unknown) => void} [send] gets the events
 * @property {() => import('../../core/widgets/action-bar.js').BarButton[]} [tools] its own buttons, at the right of the
 *   bar
 * @property {{ label: string, run: () => unknown }} [keyChooser] the button that opens the dialog for a request
 * @property {(button: HTMLElement) => unknown} [openMenu] of the button "More"
 */

/**
 * What the page gives to a view that puts panels around its stage.
 *
 * @typedef {object} Page
 * @property {import('./player.js').StoryPlayer} stage
 * @property {(isVisible: boolean) => void} showStage
 * @property {() => import('../../core/widgets/menu.js').Command[]} menu the entries of "More"
 */

/**
 * @typedef {object} Actions
 * @property {(quiz: Quiz, id: string) => void} choose
 * @property {(quiz: Quiz) => unknown} check
 * @property {() => void} update renders again
 */

export class Surroundings {
  #root;
  #parts;
  #actions;
  /** The word whose meaning is visible. */
  #word = '';
  /** What the sentence was when its size was chosen. */
  #fitted = '';
  /** Fitting it at once would make the browser lay out the new picture in the task of the reader's action. */
  #fitBeforePaint;
  /** What the buttons were chosen for; see `#clusterState`. */
  #renderedState = '';
  error = '';
  /** What the selected thing is and knows, or a hint. */
  facts = '';
  /** `none`: figure and sentence. `playback`, `step`: with buttons. `full`: a recording also offers to go live. */
  controls = 'step';
  /** @type {import('./buttons.js').OwnParts} */
  own = {};

  /**
   * @param {HTMLElement} root
   * @param {Pick<import('./buttons.js').Bar, 'player' | 'source' | 'host'>} parts
   * @param {Actions} actions
   */
  constructor(root, parts, actions) {
    this.#root = root;
    this.#parts = parts;
    this.#actions = actions;
    this.#fitBeforePaint = watchSize(root, parts.host.signal, () => fitSentence(this.#find('sentence')));
    // The button of a side panel shows whether that is open.
    root.addEventListener('side-panel', actions.update, { signal: parts.host.signal });
  }

  /** @param {string} name */
  #find(name) {
    return /** @type {HTMLElement} */ (this.#root.querySelector(`:scope > .${name}`));
  }

  /** All that the bar's actions depend on, such as "Crash the leader". */
  get #clusterState() {
    const { nodes = [], cuts = [] } = this.#parts.player.playhead.frame ?? {};
    return `${nodes.map(({ isUp, mark }) => isUp && mark)} ${cuts}`;
  }

  /** Most steps of a scene only move a message, and need no new buttons. */
  get hasOutdatedButtons() {
    return this.#clusterState !== this.#renderedState;
  }

  /**
   * Forgets the message.
   *
   * @returns {boolean} whether there was one
   */
  clear() {
    const hasAny = Boolean(this.#word || this.facts || this.error);
    this.#word = this.facts = this.error = '';
    return hasAny;
  }

  /**
   * @param {Quiz | undefined} quiz
   * @param {import('./task.js').Task | undefined} task
   */
  render(quiz, task) {
    const { player, source } = this.#parts;
    const { language } = player;
    this.#renderedState = this.#clusterState;
    const hasTask = Boolean(source.recorded?.task ?? task?.hasBegun);
    this.#root.toggleAttribute('data-task', hasTask);
    const sentence = this.#find('sentence');
    render(layOutAnswer(this.#root, player.answer, language) ?? this.#heading(quiz, task), sentence);
    const fitted = `${hasTask} ${this.#root.dataset.panel} ${sentence.textContent}`;
    if (fitted !== this.#fitted) this.#fitBeforePaint();
    this.#fitted = fitted;
    const error = this.error || (source.live?.app.feedback('caption') ?? '');
    const refusal = source.live?.app.session.refusalOf(error);
    const message = language.translate(error, refusal) || meaningOf(this.#word, language) || this.facts;
    renderButtons(
      html`${message ? html`<p class="stage-message" role="status">${withCode(message)}</p>` : nothing}
      ${quiz ? this.#quizButtons(quiz) : storyButtons({ ...this.#parts, controls: this.controls, own: this.own, task })}`,
      this.#find('stage-controls'),
    );
  }

  /**
   * @param {Quiz | undefined} quiz
   * @param {import('./task.js').Task | undefined} task
   */
  #heading(quiz, task) {
    const { player } = this.#parts;
    const { language, halt } = player;
    if (quiz && !quiz.isChecked) return html`<strong>${language.translate(quiz.question.text)}</strong>`;
    const explain = (/** @type {string} */ word) => {
      this.#word = this.#word === word ? '' : word;
      this.#actions.update();
    };
    const { verdict } = this.#parts.source.live?.current ?? {};
    if (verdict?.sentence === player.sentence)
      return html`<strong class="broken-guarantee" lang="en">${verdict.title}</strong>
        <span lang="en">${verdict.sentence}</span> <span class="guarantee-note" lang="en">${verdict.note}</span>`;
    const waiting = this.#parts.source.recorded?.task;
    const title = waiting ? taskTitle(language.texts.task.title, language.translate(waiting)) : task?.title;
    const sentence = [player.sentence, player.sentence === player.scene.sentence && halt].filter(Boolean).join(' ');
    const feedback = quiz && html`<span class="verdict">${quiz.feedback(language)}</span>`;
    return html`${title}<span>${annotate(sentence, this.#word, explain, language)}</span>${feedback}`;
  }

  /** @param {Quiz} quiz */
  #quizButtons(quiz) {
    const { choose, check } = this.#actions;
    const { player } = this.#parts;
    const toggle = (/** @type {string} */ id) => choose(quiz, id);
    return quizControls(
      quiz,
      { toggle, check: () => check(quiz), goOn: () => player.navigation.next() },
      player.language,
    );
  }
}
