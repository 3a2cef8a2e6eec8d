// The fields of a slide in the dialog "Prepare a lecture".

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { DIAGRAMS, diagramHtml } from '../diagrams/diagrams.js';
import { diagramTexts } from '../diagrams/texts.js';
import { noteField } from './note-field.js';
import { bindText } from './text-field.js';
import { editorTexts } from './texts/editor.js';

/** @import { SlideDiagram } from '../../core/model/types.js' */
/** @import { Language } from '../../core/texts/languages.js' */
/** @import { Part } from './lecture-file.js' */

/** As in src/story/lecture/slide.rs. */
const LIMITS = { lines: 12, characters: 800 };

/**
 * @param {string} tag of a language
 * @returns {Part}
 */
export function newSlide(tag) {
  const { title, line, bullet } = editorTexts(tag).exampleSlide;
  return { title, slide: { text: `${line}\n- ${bullet}`, note: '' }, skip: [], say: {}, note: {} };
}

/**
 * The slides of the shipped lectures are translated line by line, without their bullets.
 *
 * @param {string} text
 * @param {Language['translate']} translate
 */
const translateLines = (text, translate) =>
  text.replace(/^(- )?(.+)$/gm, (_, bullet = '', line) => `${bullet}${translate(line)}`);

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
 * The menu of the built-in diagrams, and a preview of the chosen one.
 *
 * @param {SlideDiagram | undefined} chosen
 * @param {(diagram: SlideDiagram | undefined) => unknown} onChange
 * @param {string} tag of a language
 */
function diagramField(chosen, onChange, tag) {
  const words = editorTexts(tag);
  const names = /** @type {SlideDiagram[]} */ (Object.keys(DIAGRAMS));
  const choose = (/** @type {Event} */ event) => {
    const { value } = /** @type {HTMLSelectElement} */ (event.currentTarget);
    onChange(names.find((name) => name === value));
  };
  const option = (/** @type {SlideDiagram} */ name) =>
    html`<option value=${name} .selected=${live(name === chosen)}>${diagramTexts(tag)[name].title}</option>`;
  return html`<label class="slide-diagram-choice">
      ${words.diagram}
      <select @change=${choose}>
        <option value="" .selected=${live(!chosen)}>${words.noDiagram}</option>
        ${names.map(option)}
      </select>
    </label>
    ${chosen ? html`<div .innerHTML=${diagramHtml(chosen, tag)}></div>` : nothing}`;
}

/**
 * @param {NonNullable<Part['slide']>} slide
 * @param {import('./question-editor.js').Change} change
 * @param {Language} language
 */
export function slideFields(slide, change, { tag, translate }) {
  const words = editorTexts(tag);
  const writeText = (/** @type {string} */ typed) => (slide.text = tidyLines(typed));
  const writeNote = (/** @type {string} */ typed) => (slide.note = typed);
  const writeAnswer = (/** @type {string} */ typed) => (slide.answer = typed || undefined);
  const answer = translate(slide.answer ?? '');
  return html`<label class="slide-text">
      ${words.slideText}
      <textarea rows="6" ${bindText(translateLines(slide.text, translate), writeText, change)}></textarea>
    </label>
    <p class="error" aria-live="polite">${isTooLong(slide.text) ? words.slideTooLong(LIMITS) : ''}</p>
    ${diagramField(slide.diagram, (diagram) => change(() => (slide.diagram = diagram)), tag)}
    <p class="muted">${words.note}</p>
    ${noteField({ label: words.note, placeholder: words.note, text: translate(slide.note), write: writeNote }, change)}
    <p class="muted">${words.slideAnswerHint}</p>
    ${noteField({ label: words.slideAnswer, placeholder: words.slideAnswer, text: answer, write: writeAnswer }, change)}`;
}
