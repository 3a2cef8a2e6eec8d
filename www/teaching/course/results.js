// The second script of the list of lessons and of the exam: it shows, saves and opens the progress, and grades the exam.

import { showExamResult } from './exam.js';
import { addProgressButtons } from './progress-buttons.js';
import { followProgress, resultOf } from './progress.js';
import { resultTexts } from './texts/results.js';

// The build makes this script once for each language, with its words inline, so they are there at once.
const texts = resultTexts(document.documentElement.lang);

/** Shows in the list of lessons what is done, and offers the next one. */
function showProgress() {
  const items = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('[data-lesson]')]);
  for (const item of items) {
    const { lesson = '', questions = '', tasks = '' } = item.dataset;
    const { right, isSolved, isDone } = resultOf(lesson, Number(questions), JSON.parse(tasks));
    item.toggleAttribute('data-done', isDone);
    const facts = [
      isDone && texts.done,
      right > 0 && texts.rightOf({ right, all: Number(questions) }),
      isSolved && texts.solved,
    ];
    item.querySelector('.result')?.replaceChildren(...facts.flatMap((fact) => (fact ? ` · ${fact}` : [])));
  }
  const next = items.findIndex((item) => !item.hasAttribute('data-done'));
  const start = document.querySelector('a.start');
  if (!start) return;
  const at = Math.max(next, 0);
  start.textContent = at === 0 ? texts.startWith({ number: 1 }) : texts.continueWith({ number: at + 1 });
  start.setAttribute('href', items[at].querySelector('a')?.getAttribute('href') ?? '');
}

// As in learn.js: the reader can answer before DOMContentLoaded, which waits for the script of the figures.
document.addEventListener('readystatechange', () => {
  if (document.readyState !== 'interactive') return;
  showExamResult(texts);
  followProgress(showProgress);
  addProgressButtons(texts, showProgress);
});
