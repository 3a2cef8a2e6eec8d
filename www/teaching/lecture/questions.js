// Questions that students ask in a lecture, each with its answer: a story, or what the simulation says about this
// moment.

import { html, render } from 'lit-html';
import { explain } from '../../core/session/explain.js';
import { fetchScenario } from '../../core/session/shipped-scenarios.js';
import { errorMessage } from '../../core/model/errors.js';
import { findScene } from '../../core/model/scene-ids.js';
import { lectureTexts } from './texts/lecture.js';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { bareClaim } from '../../core/texts/bare-claim.js';
import { electionLines, entryLines } from './answers.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../views/story/controls.js').StageAnswer} StageAnswer */

/**
 * The first scene of each story that belongs to the answer.
 *
 * @type {Record<string, { story: string, start?: string }>}
 */
const STORIES = {
  oldLeader: { story: 'partition', start: '6' },
  oneWay: { story: 'leader_cannot_receive' },
  fourNodes: { story: 'four_nodes' },
};

export class Questions {
  #app;
  #showAnswer;
  #host;
  #openStory;
  #language;
  /** The texts of the stories, by question. @type {Map<string, Promise<string>>} */
  #texts = new Map();

  /**
   * @param {App} app
   * @param {HTMLElement} host of the dialog
   * @param {(text: string, start: number) => Promise<unknown>} openStory
   * @param {(answer: StageAnswer) => unknown} showAnswer
   * @param {import('../../core/texts/languages.js').Language} language
   */
  constructor(app, host, openStory, showAnswer, language) {
    this.#language = language;
    this.#app = app;
    this.#showAnswer = showAnswer;
    this.#host = host;
    this.#openStory = openStory;
  }

  /** Loads everything that an answer needs, so that it works without a network later. */
  async preload() {
    await Promise.all(Object.keys(STORIES).map((name) => this.#load(name)));
  }

  /** @param {string} name */
  #load(name) {
    const text = this.#texts.get(name) ?? fetchScenario(STORIES[name].story, this.#language.tag);
    this.#texts.set(name, text);
    // After an error the next question tries again.
    text.catch(() => this.#texts.delete(name));
    return text;
  }

  /**
   * Shows the list of questions. The digit before a question chooses it.
   *
   * @param {{ node: string, index: number }} [entry] which one "this entry" means
   */
  open(entry) {
    const words = lectureTexts(this.#language.tag).questions;
    const body = openDialog(this.#host, words.title, 'questions');
    const choose = (/** @type {string} */ name) => {
      closeDialog(body);
      this.#app.load(() => this.#ask(name, entry));
    };
    const names = Object.keys(words.list);
    render(
      html`<ol>
        ${Object.entries(words.list).map(
          ([name, question]) => html`<li><button type="button" @click=${() => choose(name)}>${question}</button></li>`,
        )}
      </ol>`,
      body,
    );
    body.querySelector('button')?.focus();
    body.closest('dialog')?.addEventListener('keydown', (event) => {
      // With these keys, a digit switches the browser's tab.
      if (event.ctrlKey || event.altKey || event.metaKey) return;
      const name = names[Number(event.key) - 1];
      if (name) choose(name);
    });
  }

  /**
   * @param {string} name
   * @param {{ node: string, index: number }} [entry]
   */
  async #ask(name, entry) {
    const story = STORIES[name];
    if (story) {
      const text = await this.#load(name);
      const names = this.#app.session.wasm.read_outline(text).scenes.map((scene) => scene.name);
      await this.#openStory(text, story.start ? findScene(names, story.start) : 1);
      return;
    }
    const { list } = lectureTexts(this.#language.tag).questions;
    const title = list[/** @type {keyof typeof list} */ (name)];
    let lines;
    try {
      lines = name === 'elections' ? this.#explainElections() : this.#explainEntry(entry);
    } catch (error) {
      lines = [errorMessage(error)];
    }
    await this.#showAnswer({ title, lines });
  }

  #explainElections() {
    return electionLines(this.#explain('elections').claims, this.#language);
  }

  /**
   * Explains an entry, or else the first one that is not committed.
   *
   * @param {{ node: string, index: number }} [entry]
   */
  #explainEntry(entry) {
    const { committed, last_slot: last } = this.#app.session.view;
    if (!entry && last <= committed) return [lectureTexts(this.#language.tag).questions.allCommitted];
    const question = entry ? `entry ${entry.node} ${entry.index}` : `entry ${committed + 1}`;
    return entryLines(this.#explain(question), this.#language);
  }

  /**
   * An answer whose values name the servers as the stage does.
   *
   * @param {string} question
   */
  #explain(question) {
    const { session } = this.#app;
    const answer = explain(session, question, this.#language.tag);
    return { ...answer, claims: answer.claims.map((claim) => ({ ...claim, ...bareClaim(claim, session.view) })) };
  }
}
