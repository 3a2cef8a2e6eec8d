// The dialogs of the recorder: what becomes of later scenes, a question, another story, and the result.

import { html, nothing, render } from 'lit-html';
import { encodeLink } from '../app/share-link.js';
import { loadWasm } from '../app/wasm.js';
import { elementSnippet } from '../dialogs/embed.js';
import { readScenarioFile, titleAsName } from '../dialogs/files.js';
import { errorMessage } from '../model/format.js';
import { choiceLabel } from '../story/quiz.js';
import { copyText } from '../ui/clipboard.js';
import { closeDialog, openDialog } from '../ui/dialog.js';
import { pageUrl } from '../ui/address.js';
import { saveFile } from '../ui/save-file.js';
import { findOffer } from './offers.js';
import { MAX_TEXT, SERVER_COUNTS, newStory } from './story-file.js';

/** @typedef {import('./draft.js').Draft} Draft */
/** @typedef {import('./story-file.js').Question} Question */
/** @typedef {import('./story-file.js').Story} Story */
/** @typedef {import('./texts.js').Words} Words */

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
 * @param {(answer: (value: T) => void, body: HTMLElement) => unknown} template
 * @returns {Promise<T | undefined>}
 */
function ask(host, title, template) {
  return new Promise((done) => {
    const body = openDialog(host, title, 'record', () => done(undefined));
    const answer = (/** @type {T} */ value) => {
      closeDialog(body);
      done(value);
    };
    render(template(answer, body), body);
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
    later.title(count),
    (answer) =>
      html`<p>${later.text}</p>
        <div class="row">
          <button type="button" class="primary" @click=${() => answer(true)}>${later.keep}</button>
          <button type="button" @click=${() => answer(false)}>${later.replace(count)}</button>
        </div>`,
  );

/**
 * @param {HTMLElement} host
 * @param {Words} words
 * @param {{ yes: string, no: string }} choiceWords
 * @param {Awaited<ReturnType<Draft['questions']>>} offers
 * @param {Question} [own] the question that the scene has
 * @returns {Promise<{ question?: Question } | undefined>}
 */
export function askForQuestion(host, { question: words }, choiceWords, offers, own) {
  let chosen = findOffer(offers, own) ?? offers[0];
  const wording = own && findOffer(offers, own) ? own.text : chosen.text;
  const answerOf = (/** @type {typeof chosen} */ { answer }) => {
    const right = answer?.choices.filter((choice) => choice.is_right).map(({ id }) => choiceLabel(id, choiceWords));
    return right ? words.answer(right.join(', ') || words.none) : words.answerFollows;
  };
  return ask(host, words.title, (answer, body) => {
    const choose = (/** @type {typeof chosen} */ offer) => (fieldOf(body, '.wording').value = (chosen = offer).text);
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      answer({
        question: { ...chosen, text: fieldOf(body, '.wording').value.trim() || chosen.text },
      });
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
      <label class="field">${words.wording} <input class="wording" maxlength=${MAX_TEXT} .value=${wording} /></label>
      <div class="row">
        <button type="submit" class="primary">${own ? words.change : words.add}</button>
        ${own ? html`<button type="button" @click=${() => answer({})}>${words.remove}</button>` : nothing}
      </div>
    </form>`;
  });
}

/**
 * @param {HTMLElement} host
 * @param {Words} words
 * @param {Story[]} others that the browser keeps
 * @returns {Promise<{ story?: Story, text?: string, error?: string } | undefined>}
 */
export const askForStory = (host, { another, untitled }, others) =>
  ask(host, another.title, (answer, body) => {
    const start = (/** @type {number} */ servers) =>
      html`<button
        type="button"
        class=${servers === 5 ? 'primary' : nothing}
        @click=${() => answer({ story: newStory(servers) })}
      >
        ${another.servers(servers)}
      </button>`;
    const resume = (/** @type {Story} */ story) =>
      html`<div class="row">
        <button type="button" @click=${() => answer({ story })}>
          ${another.resume(story.title || untitled, story.scenes.length)}
        </button>
      </div>`;
    const read = async () => {
      const file = fieldOf(body, 'input').files?.[0];
      if (file) answer(await readScenarioFile(await loadWasm(), file));
    };
    return html`<p>${another.text}</p>
      <div class="row">${SERVER_COUNTS.map(start)}</div>
      ${others.map(resume)}
      <div class="row">
        <button type="button" @click=${() => fieldOf(body, 'input').click()}>${another.open}</button>
        <input type="file" hidden accept=".toml,.txt,text/plain" aria-label=${another.open} @change=${read} />
      </div>`;
  });

/**
 * The story as a link, a file, a figure and a part of a lecture.
 *
 * @param {HTMLElement} host
 * @param {Words} words
 * @param {Draft} draft
 * @param {{ onTitle: () => void, addToLecture: () => void }} handlers
 */
export async function showResult(host, { result: words }, draft, { onTitle, addToLecture }) {
  const body = openDialog(host, words.title, 'record');
  const url = pageUrl();
  url.searchParams.set('view', 'stage');
  const numbers = (/** @type {(at: number) => unknown} */ has) =>
    draft.played.flatMap((_, at) => (has(at) ? at + 1 : []));
  const warnings = /** @type {const} */ ([
    [words.leftOut, numbers((at) => draft.played[at].refusal)],
    [words.outdated, numbers((at) => draft.isOutdated(at))],
    [words.unfit, numbers((at) => draft.hasUnfitQuestion(at))],
    [words.unanswered, numbers((at) => draft.lacksAnswer(at))],
  ]).flatMap(([say, scenes]) => (scenes.length > 0 ? say(scenes.join(', ')) : []));
  const { title } = draft;
  let link = '';
  /** What the last button has done, by its section. @type {Record<string, string>} */
  let done = {};
  const update = async () => {
    const { text } = draft;
    try {
      const fragment = await encodeLink(text);
      if (text === draft.text) [link, done] = [url.href + (draft.hasQuestions ? '&questions' : '') + fragment, {}];
    } catch (error) {
      done = { link: errorMessage(error) };
    }
    draw();
  };
  const rename = () => {
    draft.setTitle(fieldOf(body, '.story-title').value);
    onTitle();
    update();
  };
  const save = () => {
    const name = `${titleAsName(draft.title)}.toml`;
    saveFile(name, draft.text);
    done = { file: words.saved(name) };
    draw();
  };
  /**
   * @param {'link' | 'file' | 'figure'} name
   * @param {string} text
   * @param {number} rows
   * @param {unknown} [more] buttons
   */
  const section = (name, text, rows, more) => {
    const copy = async () => {
      done = { [name]: await copyText(text, fieldOf(body, `[name="${name}"]`), words) };
      draw();
    };
    return html`<section>
      <h3>${words[name].name} <span class="muted">${words[name].use}</span></h3>
      <textarea name=${name} rows=${rows} readonly wrap="off" aria-label=${words[name].name} .value=${text}></textarea>
      <div class="row">
        <button type="button" class=${name === 'link' ? 'primary' : nothing} ?disabled=${!text} @click=${copy}>
          ${words[name].copy}
        </button>
        ${more} <span role="status">${done[name]}</span>
      </div>
    </section>`;
  };
  const draw = () =>
    render(
      html`${warnings.map((warning) => html`<p class="error">${warning}</p>`)}
        <label class="field">
          ${words.name} <input class="story-title" maxlength=${MAX_TEXT} .value=${title} @input=${rename} />
        </label>
        ${section('link', link, 1, link ? html`<a href=${link} target="_blank">${words.watch}</a>` : nothing)}
        ${section('file', draft.text, 6, html`<button type="button" @click=${save}>${words.save}</button>`)}
        ${section('figure', elementSnippet({ text: draft.text, hasQuestions: draft.hasQuestions }), 2)}
        <section>
          <h3>${words.lecture}</h3>
          <button type="button" @click=${addToLecture}>${words.addToLecture}</button>
        </section>`,
      body,
    );
  await update();
  fieldOf(body, '.primary').focus();
}
