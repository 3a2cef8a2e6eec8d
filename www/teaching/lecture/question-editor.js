// The questions of one part in the dialog "Prepare a lecture": write one, or copy one from the lessons.
//
// The reader of a lecture file skips a question with an empty text or choice, so no control here can empty one. A new
// question has no correct choice: a preselected one would stay checked beside the one that the lecturer checks.

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { ignoreRepeatedClicks } from '../../core/drafts/controls.js';
import { fetchShipped } from '../../core/session/shipped-scenarios.js';
import { joinNames } from '../../core/model/punctuation.js';
import { icon } from '../../core/widgets/icons.js';
import { MAX_CHOICES, isUnmarked, letterAt } from './lecture-file.js';
import { bindText } from './text-field.js';
import { editorTexts } from './texts/editor.js';

/** @import { Language } from '../../core/texts/languages.js' */
/** @typedef {import('../../core/model/types.js').LectureQuestion} LectureQuestion */
/** @typedef {{ text: string, choices: { text: string, isRight: boolean, why: string }[] }} LessonQuestion */
/** @typedef {{ tag: string, title: string, questions: LessonQuestion[] }} Lesson */
/**
 * Makes a change to the lecture, saves it, and draws it again. `field` is the one that the user has typed into, and
 * `result` tells the user what has happened.
 *
 * @typedef {(change: () => unknown, about?: { field?: Element, result?: string }) => void} Change
 */

/**
 * The questions of the lessons. A site can lack the course.
 *
 * @param {string} tag of a language
 * @returns {Promise<Lesson[]>}
 */
export function fetchLessons(tag) {
  const path = `../learn/${tag === 'en' ? '' : `${tag}/`}questions.json`;
  return fetchShipped(path).then(
    (response) => response.json(),
    () => [],
  );
}

/**
 * What a question of the lecturer's own begins as.
 *
 * @param {string} tag of a language
 * @returns {LessonQuestion}
 */
export function exampleQuestion(tag) {
  const { text, no, yes } = editorTexts(tag).exampleQuestion;
  return { text, choices: [no, yes].map((choice) => ({ text: choice, isRight: false, why: '' })) };
}

/** @param {LessonQuestion['choices'][number]} choice */
const copyChoice = ({ text, isRight, why }) => ({ id: '', label: text, is_right: isRight, reason: why });

/**
 * The reader of the file works out the letters, the kind and the place.
 *
 * @param {LessonQuestion} question
 * @returns {LectureQuestion}
 */
export const copyQuestion = ({ text, choices }) => ({
  text,
  choices: choices.map(copyChoice),
  scene: '',
  kind: 'one',
  after: 0,
});

/**
 * Makes a change that adds or removes controls, and gives the focus to the last field that matches.
 *
 * @param {Change} change
 * @param {() => unknown} edit
 * @param {string} around the fields
 * @param {string} field
 * @param {string} [result]
 */
const andFocus = (change, edit, around, field, result) => (/** @type {Event} */ event) => {
  const group = /** @type {Element} */ (event.currentTarget).closest(around);
  ignoreRepeatedClicks();
  change(edit, { result });
  const found = /** @type {HTMLElement | undefined} */ ([...(group?.querySelectorAll(field) ?? [])].pop());
  found?.focus();
  if (found instanceof HTMLInputElement) found.select();
};

/**
 * @param {string} label
 * @param {(event: Event) => unknown} remove
 * @param {boolean} [isPossible]
 */
const removeButton = (label, remove, isPossible = true) =>
  html`<button
    type="button"
    class="icon-button"
    aria-label=${label}
    title=${label}
    ?disabled=${!isPossible}
    @click=${remove}
  >
    ${icon('close')}
  </button>`;

/**
 * @param {LectureQuestion['choices']} choices
 * @param {number} at
 * @param {Change} change
 * @param {string} tag of a language
 */
function choiceTemplate(choices, at, change, tag) {
  const words = editorTexts(tag);
  const choice = choices[at];
  const letter = letterAt(at);
  return html`<li>
    <label title=${words.isRight({ letter })}>
      <input
        type="checkbox"
        aria-label=${words.isRight({ letter })}
        .checked=${live(choice.is_right)}
        @change=${() => change(() => (choice.is_right = !choice.is_right))}
      />
      ${letter}
    </label>
    <input
      class="choice"
      aria-label=${words.choice({ letter })}
      ${bindText(choice.label, (typed, before) => (choice.label = typed || before), change)}
    />
    <input
      class="choice-reason"
      aria-label=${words.reason({ letter })}
      placeholder=${words.reason({ letter })}
      ${bindText(choice.reason, (typed) => (choice.reason = typed), change)}
    />
    ${removeButton(
      words.removeChoice({ letter }),
      andFocus(change, () => choices.splice(at, 1), 'fieldset', '.choice', words.choiceRemoved({ letter })),
      choices.length > 2,
    )}
  </li>`;
}

/**
 * @param {LectureQuestion[]} questions
 * @param {number} at
 * @param {{ id: string, sentence: string }[]} scenes
 * @param {Change} change
 * @param {Language} language
 */
function questionTemplate(questions, at, scenes, change, { tag, translate }) {
  const words = editorTexts(tag);
  const question = questions[at];
  const { choices } = question;
  const places = [
    ['', words.atEnd],
    ...scenes.map(({ id, sentence }) => [id, words.afterScene({ scene: id, sentence: translate(sentence) })]),
  ];
  const rightLetters = choices.flatMap((choice, index) => (choice.is_right ? letterAt(index) : []));
  const addChoice = () => choices.push(copyChoice({ text: words.newChoice, isRight: false, why: '' }));
  const choosePlace = (/** @type {Event} */ event) =>
    change(() => (question.scene = /** @type {HTMLSelectElement} */ (event.currentTarget).value));
  return html`<fieldset class="lecture-question">
    <legend>${words.question({ number: at + 1 })}</legend>
    <div class="row">
      <input
        class="question"
        aria-label=${words.question({ number: at + 1 })}
        ${bindText(question.text, (typed, before) => (question.text = typed || before), change)}
      />
      ${removeButton(
        words.removeQuestion,
        andFocus(change, () => questions.splice(at, 1), 'details', 'select', words.questionRemoved({ number: at + 1 })),
      )}
    </div>
    <ul>
      ${choices.map((_, index) => choiceTemplate(choices, index, change, tag))}
    </ul>
    <p class=${isUnmarked(question) ? 'error' : 'muted'} aria-live="polite">
      ${isUnmarked(question) ? words.markRightChoice : words.rightChoices({ letters: joinNames(rightLetters, tag) })}
    </p>
    <div class="row">
      <button
        type="button"
        ?disabled=${choices.length >= MAX_CHOICES}
        @click=${andFocus(change, addChoice, 'fieldset', '.choice')}
      >
        ${words.addChoice}
      </button>
      <select aria-label=${words.when} @change=${choosePlace}>
        ${places.map(([id, label]) => html`<option value=${id} .selected=${live(id === question.scene)}>${label}</option>`)}
      </select>
    </div>
  </fieldset>`;
}

/**
 * @param {import('./lecture-file.js').Part} part
 * @param {{ id: string, sentence: string }[]} scenes
 * @param {Lesson[]} lessons
 * @param {Change} change
 * @param {Language} language
 */
export function questionsTemplate(part, scenes, lessons, change, language) {
  const words = editorTexts(language.tag);
  const questions = part.question ?? [];
  const offered = [exampleQuestion(language.tag), ...lessons.flatMap((lesson) => lesson.questions)];
  const add = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const chosen = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get('question');
    const append = () => (part.question = [...questions, copyQuestion(offered[Number(chosen)])]);
    andFocus(change, append, 'details', '.question')(event);
  };
  const group = (/** @type {Lesson} */ { tag, title, questions: own }) =>
    own.length === 0
      ? nothing
      : html`<optgroup label=${title} lang=${tag}>
          ${own.map((question) => html`<option value=${offered.indexOf(question)}>${question.text}</option>`)}
        </optgroup>`;
  return html`${questions.map((_, at) => questionTemplate(questions, at, scenes, change, language))}
    <form class="row lecture-question" @submit=${add}>
      <select name="question" aria-label=${words.whichQuestion}>
        <option value="0">${words.ownQuestion}</option>
        ${lessons.map(group)}
      </select>
      <button type="submit">${words.addQuestion}</button>
    </form>`;
}

/**
 * Scrolls to a question, and focuses its first checkbox.
 *
 * @param {Element} part
 * @param {number} at the question's position in that part
 */
export function focusChoices(part, at) {
  const question = part.querySelectorAll('fieldset')[at];
  question.scrollIntoView({ block: 'center' });
  /** @type {HTMLElement} */ (question.querySelector('[type=checkbox]')).focus();
}
