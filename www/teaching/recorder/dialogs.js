// The dialogs of the recorder: what becomes of later scenes, a question, another story, and the result.

import { html, nothing, render } from 'lit-html';
import { ignoreRepeatedClicks, otherDrafts } from '../../core/drafts/controls.js';
import { encodeLink } from '../../core/session/share-link.js';
import { loadWasm } from '../../core/session/wasm.js';
import { elementSnippet } from '../../core/dialogs/embed.js';
import { readScenarioFile, titleAsName } from '../../core/dialogs/files.js';
import { errorMessage } from '../../core/model/errors.js';
import { joinNames } from '../../core/model/punctuation.js';
import { stageTexts } from '../../core/texts/stage.js';
import { choiceLabel } from '../../views/story/quiz.js';
import { copyText } from '../../core/widgets/clipboard.js';
import { closeDialog, openDialog } from '../../core/widgets/dialog.js';
import { pageUrl } from '../../core/widgets/address.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { findOffer } from './offers.js';
import { MAX_TEXT, SERVER_COUNTS, newStory } from './story-file.js';
import { recorderTexts } from './texts.js';

/** @typedef {import('./draft.js').Draft} Draft */
/** @typedef {import('./story-file.js').Question} Question */
/** @typedef {import('./story-file.js').Story} Story */
/** @typedef {import('./captions.js').Words} Words */

/**
 * @param {HTMLElement} body
 * @param {string} selector
 */
const fieldOf = (body, selector) => /** @type {HTMLInputElement} */ (body.querySelector(selector));

/**
 * A dialog that ends with an answer, or with none if the user closes it.
 *
 * @template T
 * @param {HTMLElement} host
 * @param {string} title
 * @param {(answer: (value: T) => void, body: HTMLElement, draw: () => void) => unknown} template
 * @returns {Promise<T | undefined>}
 */
function ask(host, title, template) {
  return new Promise((done) => {
    const body = openDialog(host, title, 'record', () => done(undefined));
    const answer = (/** @type {T} */ value) => {
      ignoreRepeatedClicks();
      closeDialog(body);
      done(value);
    };
    const draw = () => void render(template(answer, body, draw), body);
    draw();
    fieldOf(body, ':checked, .primary')?.focus();
  });
}

/**
 * @param {HTMLElement} host
 * @param {Words} words
 * @param {number} count of later scenes
 * @returns {Promise<boolean | undefined>} whether they stay
 */
export const askAboutLater = (host, { later }, count) =>
  ask(
    host,
    later.title({ count }),
    (answer) =>
      html`<p>${later.text}</p>
        <div class="row">
          <button type="button" class="primary" @click=${() => answer(true)}>${later.keep}</button>
          <button type="button" @click=${() => answer(false)}>${later.replace({ count })}</button>
        </div>`,
  );

/**
 * @param {HTMLElement} host
 * @param {import('../../core/texts/languages.js').Language} language
 * @param {Awaited<ReturnType<Draft['questions']>>} offers
 * @param {Question | undefined} own the question that the scene has
 * @param {(question: Question) => void} onType gets the user's wording at once, so that closing the dialog keeps it
 * @returns {Promise<{ question?: Question } | undefined>}
 */
export function askForQuestion(host, { tag, texts }, offers, own, onType) {
  const words = recorderTexts(tag).question;
  let chosen = findOffer(offers, own) ?? offers[0];
  const wording = own && findOffer(offers, own) ? own.text : chosen.text;
  const answerOf = (/** @type {typeof chosen} */ { answer }) => {
    const right = answer?.choices.filter((choice) => choice.is_right).map(({ id }) => choiceLabel(id, texts.quiz));
    return right ? words.answer({ answer: joinNames(right, tag) || words.none }) : words.answerFollows;
  };
  return ask(host, words.title, (answer, body) => {
    const choose = (/** @type {typeof chosen} */ offer) => {
      chosen = offer;
      fieldOf(body, '.wording').value = offer.text;
    };
    const question = () => ({ ...chosen, text: fieldOf(body, '.wording').value.trim() || chosen.text });
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      answer({ question: question() });
    };
    return html`<form @submit=${submit}>
      <fieldset>
        <legend>${words.legend}</legend>
        ${offers.map(
          (offer) =>
            html`<label class="offer">
              <input type="radio" name="offer" .checked=${offer === chosen} @change=${() => choose(offer)} />
              <span>${offer.text} <small>${answerOf(offer)}</small></span>
            </label>`,
        )}
      </fieldset>
      <label class="field"
        >${words.wording}
        <input class="wording" maxlength=${MAX_TEXT} .value=${wording} @input=${() => onType(question())}
      /></label>
      <div class="row">
        <button type="submit" class="primary">${own ? words.change : words.add}</button>
        ${own ? html`<button type="button" @click=${() => answer({})}>${words.remove}</button>` : nothing}
      </div>
    </form>`;
  });
}

/**
 * @param {HTMLElement} host
 * @param {string} tag of a language
 * @param {import('../../core/drafts/drafts.js').Drafts<Story>} drafts
 * @returns {Promise<{ story?: Story, text?: string, error?: string } | undefined>}
 */
export function askForStory(host, tag, drafts) {
  const { another, untitled } = recorderTexts(tag);
  return ask(host, another.title, (answer, body, draw) => {
    const start = (/** @type {number} */ servers) =>
      html`<button
        type="button"
        class=${servers === 5 ? 'primary' : nothing}
        @click=${() => answer({ story: newStory(servers) })}
      >
        ${another.servers({ count: servers })}
      </button>`;
    const nameOf = (/** @type {Story} */ { title, scenes }) =>
      another.draft({ title: title || untitled, count: scenes.length });
    const open = (/** @type {Story} */ story) => answer({ story });
    const read = async () => {
      const file = fieldOf(body, 'input').files?.[0];
      if (file) answer(await readScenarioFile(await loadWasm(), file, tag));
    };
    return html`<p>${another.text}</p>
      <div class="row">${SERVER_COUNTS.map(start)}</div>
      <div class="row">
        <button type="button" @click=${() => fieldOf(body, 'input').click()}>${another.open}</button>
        <input type="file" hidden accept=".toml,.txt,text/plain" aria-label=${another.open} @change=${read} />
      </div>
      ${otherDrafts(drafts, { nameOf, open, draw, isExpanded: true }, tag)}`;
  });
}

/**
 * A sentence for each kind of problem that the story has, with the numbers of the scenes.
 *
 * @param {Draft} draft
 * @param {string} tag of a language
 */
function listWarnings(draft, tag) {
  const words = recorderTexts(tag).result;
  /** @type {{ warn: (values: { scenes: string }) => string, appliesTo: (at: number) => unknown }[]} */
  const problems = [
    { warn: words.leftOut, appliesTo: (at) => draft.played[at].refusal },
    { warn: words.outdated, appliesTo: (at) => draft.isOutdated(at) },
    { warn: words.unfit, appliesTo: (at) => draft.hasUnfitQuestion(at) },
    { warn: words.unanswered, appliesTo: (at) => draft.lacksAnswer(at) },
  ];
  const warnings = [];
  for (const { warn, appliesTo } of problems) {
    const numbers = [...draft.played.keys()].filter(appliesTo).map((at) => String(at + 1));
    if (numbers.length > 0) warnings.push(warn({ scenes: joinNames(numbers, tag) }));
  }
  return warnings;
}

/** The story as a link, a file, a figure and a part of a lecture. */
class ResultDialog {
  #body;
  #tag;
  #words;
  #draft;
  #addToLecture;
  #warnings;
  /** The title when the dialog opened. The current one is cleaned, and would overwrite what is being typed. */
  #firstTitle;
  #pageUrl = pageUrl();
  /** Empty until the first link is encoded. */
  #link = '';
  /** What the last button has done, by its section. @type {Record<string, string>} */
  #status = {};

  /**
   * @param {HTMLElement} body
   * @param {string} tag of a language
   * @param {Draft} draft
   * @param {() => void} addToLecture
   */
  constructor(body, tag, draft, addToLecture) {
    this.#body = body;
    this.#tag = tag;
    this.#words = recorderTexts(tag).result;
    this.#draft = draft;
    this.#addToLecture = addToLecture;
    this.#warnings = listWarnings(draft, tag);
    this.#firstTitle = draft.title;
    this.#pageUrl.searchParams.set('view', 'stage');
  }

  /** Encodes the link anew, and then renders the dialog. */
  async update() {
    const draft = this.#draft;
    const { text } = draft;
    try {
      const fragment = await encodeLink(text, this.#tag);
      // If the title has changed meanwhile, a later call has the right link.
      if (text === draft.text) {
        this.#link = this.#pageUrl.href + (draft.hasQuestions ? '&questions' : '') + fragment;
        this.#status = {};
      }
    } catch (error) {
      this.#status = { link: errorMessage(error) };
    }
    this.#render();
  }

  #rename() {
    this.#draft.setTitle(fieldOf(this.#body, '.story-title').value);
    this.update();
  }

  #save() {
    const name = `${titleAsName(this.#draft.title)}.toml`;
    saveFile(name, this.#draft.text);
    this.#status = { file: this.#words.saved({ name }) };
    this.#render();
  }

  /**
   * One form of the story, with a button that copies it.
   *
   * @param {'link' | 'file' | 'figure'} name
   * @param {string} text
   * @param {{ rows: number, moreButtons?: unknown }} options
   */
  #section(name, text, { rows, moreButtons }) {
    const words = this.#words[name];
    const copy = async () => {
      const field = fieldOf(this.#body, `[name="${name}"]`);
      this.#status = { [name]: await copyText(text, field, stageTexts(this.#tag).clipboard) };
      this.#render();
    };
    return html`<section>
      <h3>${words.name} <span class="muted">${words.use}</span></h3>
      <textarea name=${name} rows=${rows} readonly wrap="off" aria-label=${words.name} .value=${text}></textarea>
      <div class="row">
        <button type="button" class=${name === 'link' ? 'primary' : nothing} ?disabled=${!text} @click=${copy}>
          ${words.copy}
        </button>
        ${moreButtons} <span role="status">${this.#status[name]}</span>
      </div>
    </section>`;
  }

  #render() {
    const words = this.#words;
    const { text, hasQuestions } = this.#draft;
    const watchLink = this.#link ? html`<a href=${this.#link} target="_blank">${words.watch}</a>` : nothing;
    const saveButton = html`<button type="button" @click=${() => this.#save()}>${words.save}</button>`;
    render(
      html`${this.#warnings.map((warning) => html`<p class="error">${warning}</p>`)}
        <label class="field">
          ${words.name}
          <input class="story-title" maxlength=${MAX_TEXT} .value=${this.#firstTitle} @input=${() => this.#rename()} />
        </label>
        ${this.#section('link', this.#link, { rows: 1, moreButtons: watchLink })}
        ${this.#section('file', text, { rows: 6, moreButtons: saveButton })}
        ${this.#section('figure', elementSnippet({ text, hasQuestions }, this.#tag), { rows: 2 })}
        <section>
          <h3>${words.lecture}</h3>
          <button type="button" @click=${this.#addToLecture}>${words.addToLecture}</button>
        </section>`,
      this.#body,
    );
  }
}

/**
 * Opens the dialog with the finished story. The promise resolves when it shows, not when it closes.
 *
 * @param {HTMLElement} host
 * @param {string} tag of a language
 * @param {Draft} draft
 * @param {() => void} addToLecture
 */
export async function showResult(host, tag, draft, addToLecture) {
  const body = openDialog(host, recorderTexts(tag).result.title, 'record');
  await new ResultDialog(body, tag, draft, addToLecture).update();
  fieldOf(body, '.primary').focus();
}
