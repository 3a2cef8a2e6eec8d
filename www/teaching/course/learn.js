// The script of the lessons. Each page is complete without it.
//
// It is a classic script in the head, so that the text works before the figures have loaded.

import { correctAddress } from '../../core/widgets/address.js';
import { isNewerPreference } from '../../core/widgets/preferences.js';
import { explainStartErrors } from '../../core/widgets/start-errors.js';
import { connectAnswers } from './answers.js';
import { markExercises } from './exercises.js';
import { connectFigures, hidePictures } from './figures.js';
import { connectFolds, hideFolds } from './folds.js';
import { playOpener } from './opener.js';
import { addPrintButtons } from './print.js';
import { saveProgress } from './progress.js';
import { markAnswers } from './questions.js';
import { explainTerms } from './terms.js';

/**
 * A lesson is done when the reader follows the link at its end, or gets there after an answer. Who only scrolls there
 * may want to print it.
 *
 * @param {string} lesson
 */
function recordEnd(lesson) {
  const end = document.querySelector('nav.end');
  if (!end) return;
  const finish = () => saveProgress(lesson, (progress) => ({ ...progress, isDone: true }));
  const observer = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && finish());
  end.querySelector('a')?.addEventListener('click', finish);
  document.addEventListener('answered', () => observer.observe(end));
}

/** @param {string} sentence */
function explainNewerProgress(sentence) {
  if (!isNewerPreference('lessons')) return;
  document.querySelector('main')?.insertAdjacentHTML('afterbegin', `<p role="alert">${sentence}</p>`);
}

// From a folder, a lesson shows pictures in place of its figures.
if (location.protocol !== 'file:') {
  explainStartErrors();
  hidePictures();
}
hideFolds();
correctAddress();
// The text is ready before DOMContentLoaded, which waits for the script of the figures.
document.addEventListener('readystatechange', () => {
  if (document.readyState !== 'interactive') return;
  /**
   * `scriptTexts` in tools/lessons/book.mjs has chosen them.
   *
   * @type {Record<'right' | 'wrong' | 'unsaved', string> & ReturnType<typeof import('./texts/book.js').bookTexts>}
   */
  const texts = JSON.parse(document.body.dataset.texts ?? '');
  document.addEventListener('DOMContentLoaded', () => connectFigures(texts));
  playOpener();
  explainTerms();
  markAnswers(texts);
  markExercises(texts.practice);
  addPrintButtons(texts.print);
  const lesson = document.body.dataset.page ?? '';
  recordEnd(lesson);
  connectAnswers(lesson, texts);
  connectFolds(lesson);
  explainNewerProgress(texts.newerProgress);
});
