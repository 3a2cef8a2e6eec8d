// The fields of a slide in the dialog "Prepare a lecture".

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { DIAGRAMS, diagramHtml } from '../diagrams/diagrams.js';
import { diagramTexts } from '../diagrams/texts.js';
import { noteField } from './note-field.js';
import { texts as words } from './texts/en/editor.js';

/** @import { SlideDiagram } from '../../core/model/types.js' */
/** @import { Part } from './lecture-file.js' */

/** As in src/story/lecture/slide.rs. */
const LIMITS = { lines: 12, characters: 800 };

/** @param {Event} event */
const typed = (event) => /** @type {HTMLInputElement} */ (event.currentTarget).value;

/** @returns {Part} */
export const newSlide = () => ({
  title: words.exampleSlide.title,
  slide: { text: words.exampleSlide.text, note: '' },
  skip: [],
  say: {},
  note: {},
});

/**
 * The text as the reader of the file keeps it, so that both count the same.
 *
 * @param {string} text
 */
const tidyLines = (text) =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .join('\n');

/** @param {string} text */
export function isTooLong(text) {
  return text.split('\n').length > LIMITS.lines || [...text].length > LIMITS.characters;
}

/**
 * The menu of the built-in diagrams, and a preview of the chosen one. Like the whole editor, they are in English.
 *
 * @param {SlideDiagram | undefined} chosen
 * @param {(diagram: SlideDiagram | undefined) => unknown} onChange
 */
function diagramField(chosen, onChange) {
  const names = /** @type {SlideDiagram[]} */ (Object.keys(DIAGRAMS));
  const choose = (/** @type {Event} */ event) => onChange(names.find((name) => name === typed(event)));
  const option = (/** @type {SlideDiagram} */ name) =>
    html`<option value=${name} .selected=${live(name === chosen)}>${diagramTexts('en')[name].title}</option>`;
  return html`<label class="slide-diagram-choice">
      ${words.diagram}
      <select @change=${choose}>
        <option value="" .selected=${live(!chosen)}>${words.noDiagram}</option>
        ${names.map(option)}
      </select>
    </label>
    ${chosen ? html`<div .innerHTML=${diagramHtml(chosen, 'en')}></div>` : nothing}`;
}

/**
 * @param {NonNullable<Part['slide']>} slide
 * @param {import('./question-editor.js').Change} change
 */
export function slideFields(slide, change) {
  const changeText = (/** @type {Event} */ event) => change(() => (slide.text = tidyLines(typed(event))));
  const changeNote = (/** @type {Event} */ event) => change(() => (slide.note = typed(event).trim()));
  const changeAnswer = (/** @type {Event} */ event) => change(() => (slide.answer = typed(event).trim() || undefined));
  return html`<label class="slide-text">
      ${words.slideText}
      <textarea rows="6" .value=${live(slide.text)} @change=${changeText}></textarea>
    </label>
    <p class="error" aria-live="polite">${isTooLong(slide.text) ? words.slideTooLong(LIMITS) : ''}</p>
    ${diagramField(slide.diagram, (diagram) => change(() => (slide.diagram = diagram)))}
    <p class="muted">${words.note}</p>
    ${noteField({ label: words.note, text: slide.note, onChange: changeNote })}
    <p class="muted">${words.slideAnswerHint}</p>
    ${noteField({ label: words.slideAnswer, placeholder: words.slideAnswer, text: slide.answer ?? '', onChange: changeAnswer })}`;
}
