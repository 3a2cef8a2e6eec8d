// Prints a sheet of exercises for a class: those from the visible one on, so everybody gets the same.

import { escapeXml } from '../../views/stage/to-svg.js';
import { exerciseHtml } from './exercise-html.js';

/** @typedef {import('../../core/model/types.js').ExerciseQuestion} ExerciseQuestion */
/** @typedef {ReturnType<typeof import('./texts/book.js').bookTexts>} Texts */

/**
 * The right choices, each with its reason.
 *
 * @param {ExerciseQuestion} question
 */
const answerHtml = ({ choices }) =>
  choices
    .filter(({ is_right: isRight }) => isRight)
    .map(({ id, reason }) => `<p><strong>${escapeXml(id)}</strong> – ${escapeXml(reason)}</p>`)
    .join('');

/**
 * @param {string} title
 * @param {[number: number, question: ExerciseQuestion][]} exercises
 * @param {boolean} hasAnswers whether the answers follow, on a page of their own
 * @param {Texts} texts
 */
function sheetHtml(title, exercises, hasAnswers, { practice, print: words }) {
  const sections = exercises.map(
    ([number, question]) =>
      `<section class="exercise">${exerciseHtml(question, `<h2>${practice.exercise({ number })}</h2>`, '', practice)}</section>`,
  );
  const answers = exercises.map(
    ([number, question]) => `<h2>${practice.exercise({ number })}</h2>${answerHtml(question)}`,
  );
  return `<h1>${escapeXml(title)}</h1>
<p class="name">${words.name}</p>
${sections.join('\n')}
${hasAnswers ? `<section class="answers"><h1>${words.answers}</h1>${answers.join('\n')}</section>` : ''}`;
}

/**
 * The exercises from the visible one on, whose number is in the address.
 *
 * @param {ExerciseQuestion[]} questions
 * @param {number} count
 * @returns {Parameters<typeof sheetHtml>[1]}
 */
function chooseExercises(questions, count) {
  const seed = Number(new URLSearchParams(location.search).get('seed'));
  return Array.from({ length: count }, (_, at) => {
    // After the last one comes the first one.
    const index = (seed - 1 + at) % questions.length;
    return [index + 1, questions[index]];
  });
}

/**
 * Adds the fields for a sheet at the end of the page.
 *
 * @param {HTMLSelectElement} kind
 * @param {() => Promise<ExerciseQuestion[] | undefined>} load undefined if they cannot be loaded; then the page says so
 * @param {Texts} texts
 */
export function addSheetFields(kind, load, texts) {
  const words = texts.print;
  const form = document.createElement('form');
  form.className = 'print';
  form.innerHTML = `<h2>${words.forClass}</h2>
<p class="fields">
<label>${words.count} <input name="count" type="number" min="1" max="30" value="6" required /></label>
<label><input name="answers" type="checkbox" /> ${words.answerSheet}</label>
<button>${words.print}</button>
</p>`;
  const sheet = document.createElement('section');
  sheet.className = 'sheet';
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const fields = new FormData(form);
    const questions = await load();
    if (!questions) return;
    const exercises = chooseExercises(questions, Number(fields.get('count')));
    sheet.innerHTML = sheetHtml(kind.selectedOptions[0].text, exercises, fields.has('answers'), texts);
    sheet.parentElement?.classList.add('prints-sheet');
    print();
  });
  addEventListener('afterprint', () => {
    sheet.replaceChildren();
    sheet.parentElement?.classList.remove('prints-sheet');
  });
  document.querySelector('main')?.append(form, sheet);
}
