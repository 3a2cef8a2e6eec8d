// The presenter's window, with a room or without: what comes next, the notes, the question with its answer, and all
// actions.

import { html, nothing } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { localKey } from '../../core/model/names.js';
import { button } from '../../views/story/controls.js';
import { choiceLabel } from '../../views/story/quiz.js';
import { answerTemplate, choicesTemplate, pollOf, questionText } from './poll.js';
import { lectureTexts } from './texts/lecture.js';

/** @import { Language } from '../../core/texts/languages.js' */
/** @import { Action, Talk } from './actions.js' */

/**
 * What only the presenter may know.
 *
 * @typedef {object} Notes
 * @property {string[]} notes
 * @property {string} [next] the sentence of the next scene
 * @property {import('../../core/model/types.js').PollQuestion | null} [question] the one after this scene
 * @property {import('./poll-reasons.js').Vote[]} votes also while the class votes
 */

/**
 * `Part 2 of 9: Who leads?` The class gets no title that is hidden, and none that a slide shows anyway.
 *
 * @param {Talk} talk
 * @param {Language} language
 */
export function partText(
  { place, part, parts, isChanged, hidden, slide },
  { tag, translate },
  { isPresenter = false } = {},
) {
  if (place !== 'part') return '';
  const words = lectureTexts(tag);
  if (isChanged) return words.isChanged;
  const showsTitle = isPresenter || !(hidden.title || slide);
  const title = showsTitle ? translate(parts[part].title) : '';
  const position = { part: part + 1, parts: parts.length };
  return title ? words.titledPart({ ...position, title }) : words.part(position);
}

/**
 * @param {Talk} talk
 * @param {string | undefined} sentence of the next scene
 * @param {Language} language
 */
export function nextText({ place, part, parts, isChanged, end }, sentence, { tag, translate }) {
  if (place === 'end') return '';
  if (sentence !== undefined) return translate(sentence);
  if (isChanged || place === 'class') return lectureTexts(tag).answerGoesOn;
  return translate(parts[place === 'title' ? 0 : part + 1]?.title ?? end);
}

/**
 * @param {Talk} talk
 * @param {Notes} secrets
 * @param {Language} language
 */
export function notesTemplate(talk, { notes, next, question: coming, votes }, language) {
  const { tag, translate } = language;
  const words = lectureTexts(tag);
  const noNotes = talk.slide ? words.noSlideNotes : words.noNotes;
  const paragraphs = notes.flatMap((note) => translate(note).split(/\n+/));
  const question = talk.poll?.graded ?? coming;
  const poll = question && { ...pollOf(question), votes, graded: question };
  return html`<p class="presenter-place">${partText(talk, language, { isPresenter: true }) || translate(talk.title)}</p>
    <h2>${words.next}</h2>
    <p class="presenter-next">${nextText(talk, next, language)}</p>
    <h2>${words.notes}</h2>
    <div class="presenter-notes">
      ${paragraphs.length > 0 ? paragraphs.map((text) => html`<p>${text}</p>`) : noNotes}
    </div>
    ${
      poll
        ? html`<h2>${words.audience.question}</h2>
            <div class="presenter-question">
              <strong>${questionText(poll, language)}</strong>
              ${poll.labels || votes.length > 0 ? choicesTemplate(poll, language) : nothing}
              ${answerTemplate(question, votes, language, { maxLetters: Infinity })}
            </div>`
        : nothing
    }`;
}

/**
 * How long the lecture has taken, and the time of day.
 *
 * @param {number | undefined} start
 * @param {() => void} reset
 * @param {string} tag of a language
 */
export function clockTemplate(start, reset, tag) {
  const minutes = start === undefined ? 0 : (Date.now() - start) / 60_000;
  const clock = `${Math.floor(minutes)}:${String(Math.floor((minutes % 1) * 60)).padStart(2, '0')}`;
  return html`<p class="presenter-clock">
    ${button(clock, reset, lectureTexts(tag).resetClock)}
    <span>${new Date().toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' })}</span>
  </p>`;
}

/**
 * @template Command
 * @param {Action<Command>} action
 * @param {(action: Action<Command>) => unknown} run
 */
export function actionButton(action, run) {
  const key = action.key && localKey(action.key, document.documentElement.lang);
  return html`<button type="button" aria-pressed=${action.isOn ?? nothing} @click=${() => run(action)}>
    ${action.label}${key ? html` <kbd aria-hidden="true">${key}</kbd>` : nothing}
  </button>`;
}

/**
 * Where no phones count the answers, the presenter can. Each digit is noted at once, since the next key may come from a
 * remote control.
 *
 * @param {import('./poll.js').Poll} poll
 * @param {(counts: number[], isShown: boolean) => unknown} note
 * @param {Language} language
 */
export function handsForm({ text, vote, choices }, note, { tag, texts }) {
  const words = lectureTexts(tag).audience;
  const read = (/** @type {Event} */ event) => {
    const typed = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).getAll('hands');
    note(
      typed.map((count) => Math.max(0, Math.round(Number(count)))),
      event.type === 'submit',
    );
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    read(event);
    // The next key is a shortcut again.
    /** @type {HTMLElement | null} */ (document.activeElement)?.blur();
  };
  const field = (/** @type {string} */ id) =>
    html`<label>${choiceLabel(id, texts.quiz)} <input name="hands" type="number" min="0" max="9999" /></label>`;
  const form = html`<form class="presenter-step" aria-label=${words.hands} @input=${read} @submit=${submit}>
    ${choices.map(field)} <button>${words.hands}</button>
  </form>`;
  // Each vote begins with empty fields.
  return keyed(`${vote} ${text}`, form);
}
