// Stores each answer in a lesson, and marks the questions, exercises and tasks that the reader has answered.

import { EXAM, answeredName, followProgress, outcomesOf, saveProgress, withAnswer } from './progress.js';
import { explainUnsaved } from './unsaved.js';

/** @typedef {ReturnType<typeof import('./texts/book.js').bookTexts>['marks']} Marks */

/**
 * The mark doesn't say which choice is right, so the reader can try the question again.
 *
 * @param {HTMLElement} place
 * @param {boolean | undefined} isRight
 * @param {Marks} marks
 */
function showMark(place, isRight, marks) {
  place.querySelector('.answered')?.remove();
  if (isRight === undefined) return;
  const outcome = isRight ? 'right' : 'wrong';
  const mark = document.createElement('span');
  mark.className = 'answered';
  mark.dataset.outcome = outcome;
  mark.textContent = place.dataset.task ? marks.solved : marks[outcome];
  const status = place.querySelector('[role=status]');
  if (status) status.after(mark);
  else place.append(mark);
}

/** @param {HTMLElement} place */
const nameOf = ({ dataset }) => dataset.question ?? dataset.exercise ?? dataset.task ?? '';

/**
 * @param {string} lesson
 * @param {{ marks: Marks, unsaved: string }} texts
 */
export function connectAnswers(lesson, texts) {
  // exam.js records and marks the exam's questions and exercises.
  const selector = lesson === EXAM ? '[data-task]' : '[data-question], [data-exercise], [data-task]';
  const places = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);
  if (places.length === 0) return;
  /** The last answers on this page, which it shows even if the browser can't store them. */
  const latest = new Map();
  const show = () => {
    const outcomes = new Map([...outcomesOf(lesson), ...latest]);
    for (const place of places) showMark(place, outcomes.get(nameOf(place)), texts.marks);
  };
  followProgress(show);
  document.addEventListener('answered', (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    if ('graded' in target.dataset) return;
    const name = answeredName(event);
    const { isRight } = /** @type {CustomEvent<{ isRight: boolean }>} */ (event).detail;
    latest.set(name, isRight);
    const isSaved = saveProgress(lesson, (progress) => withAnswer(progress, name, isRight));
    // A figure can go back to a question that has no card.
    const place = places.find((each) => nameOf(each) === name) ?? target.closest('.passage, .opener');
    if (!isSaved && place) explainUnsaved(place, texts.unsaved);
    show();
  });
}
