// What stands around the figure of a story: the caption or a question above it, and a message and the buttons below.

import { html, nothing, render } from 'lit-html';
import { joinSentences } from '../../core/model/punctuation.js';
import { withCode } from '../../core/widgets/code.js';
import { watchSize } from '../../core/widgets/resize.js';
import { renderButtons, storyButtons } from './buttons.js';
import { fitSentence, layOutAnswer, meaningOf, taskTitle, withGlossaryButtons } from './controls.js';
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
  #explainedWord = '';
  /** What the caption's font size was chosen for. */
  #fittedLayout = '';
  /** Fitting it at once would make the browser lay out the new picture in the task of the user's action. */
  #fitBeforePaint;
  /** What the buttons were chosen for; see `#clusterState`. */
  #renderedState = '';
  error = '';
  /** What the selected thing is and knows, or a hint. */
  info = '';
  /** `none`: figure and caption. `playback`, `step`: with buttons. `full`: a recording also offers to go live. */
  controls = 'step';
  /** @type {import('./buttons.js').CustomParts} */
  customParts = {};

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
   * Removes the message below the figure.
   *
   * @returns {boolean} whether there was one
   */
  clear() {
    const hadMessage = Boolean(this.#explainedWord || this.info || this.error);
    this.#explainedWord = '';
    this.info = '';
    this.error = '';
    return hadMessage;
  }

  /**
   * @param {Quiz | undefined} quiz
   * @param {import('./task.js').Task | undefined} task
   */
  render(quiz, task) {
    const { player, source } = this.#parts;
    this.#renderedState = this.#clusterState;
    const hasTask = Boolean(source.recorded?.task ?? task?.hasBegun);
    this.#root.toggleAttribute('data-task', hasTask);

    const caption = this.#find('sentence');
    const answer = layOutAnswer(this.#root, player.answer, player.language);
    render(answer ?? this.#heading(quiz, task), caption);
    // The font size depends on the text, and on the room that a task or a side panel leaves.
    const layout = `${hasTask} ${this.#root.dataset.panel} ${caption.textContent}`;
    if (layout !== this.#fittedLayout) this.#fitBeforePaint();
    this.#fittedLayout = layout;

    const text = this.#message;
    const message = text ? html`<p class="stage-message" role="status">${withCode(text)}</p>` : nothing;
    const { controls, customParts } = this;
    const buttons = quiz ? this.#quizButtons(quiz) : storyButtons({ ...this.#parts, controls, customParts, task });
    renderButtons(html`${message} ${buttons}`, this.#find('stage-controls'));
  }

  /** The text below the figure: an error, or else the meaning of a word, or else `info`. */
  get #message() {
    const { language } = this.#parts.player;
    const app = this.#parts.source.live?.app;
    const ownError = app ? app.localError(this.error) : this.error;
    return ownError || app?.feedback('caption') || meaningOf(this.#explainedWord, language) || this.info;
  }

  /**
   * The text above the figure: an open question, a broken guarantee, or the caption.
   *
   * @param {Quiz | undefined} quiz
   * @param {import('./task.js').Task | undefined} task
   */
  #heading(quiz, task) {
    const { player, source } = this.#parts;
    const { language, haltReason } = player;
    if (quiz && !quiz.isChecked) return html`<strong>${language.translate(quiz.question.text)}</strong>`;

    const verdict = source.live?.current?.verdict;
    if (verdict?.sentence === player.sentence) {
      return html`<strong class="broken-guarantee">${verdict.title}</strong> <span>${verdict.sentence}</span>
        <span class="guarantee-note">${verdict.note}</span>`;
    }

    const recordedTask = source.recorded?.task;
    const title = recordedTask ? taskTitle(language.texts.task.title, language.translate(recordedTask)) : task?.title;
    // Why time stands still belongs to the scene's own caption, and not to that of a single event.
    const showsSceneCaption = player.sentence === player.scene.sentence;
    const caption = joinSentences(
      [player.sentence, (showsSceneCaption && haltReason) || ''].filter(Boolean),
      language.tag,
    );
    const toggleMeaning = (/** @type {string} */ word) => {
      this.#explainedWord = this.#explainedWord === word ? '' : word;
      this.#actions.update();
    };
    const words = withGlossaryButtons(caption, this.#explainedWord, toggleMeaning, language);
    const feedback = quiz && html`<span class="verdict">${quiz.feedback(language)}</span>`;
    return html`${title}<span>${words}</span>${feedback}`;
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
