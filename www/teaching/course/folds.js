// The text after a question stays folded until the reader answers or skips; see tools/lessons/lesson-folds.mjs.

import { answeredName, currentName, followProgress, joinNames, progressOf, saveProgress } from './progress.js';

/** Call this before the text is parsed, so that no answer shows until `connectFolds` takes over. */
export const hideFolds = () => document.documentElement.classList.add('awaits-folds');

/** @param {HTMLElement} fold */
const noticeOf = (fold) => /** @type {HTMLElement} */ (fold.previousElementSibling);

/** @param {HTMLElement} fold */
function close(fold) {
  // With this value, the browser's find in page still searches the text.
  fold.setAttribute('hidden', 'until-found');
  noticeOf(fold).hidden = false;
}

/** @param {HTMLElement} fold */
function open(fold) {
  fold.hidden = false;
  noticeOf(fold).hidden = true;
}

/**
 * The search and the glossary link to a heading, and what the reader looks for can be anywhere in its section.
 *
 * @param {HTMLElement[]} folds
 */
function openLinkTarget(folds) {
  const target = document.getElementById(location.hash.slice(1));
  if (!target) return;
  folds.filter((fold) => fold.dataset.heading === target.id || fold.contains(target)).forEach(open);
}

/**
 * @param {string} lesson
 * @param {HTMLElement[]} folds
 */
function openKnown(lesson, folds) {
  const { right, unfolded } = progressOf(lesson);
  const known = joinNames(right, unfolded).map((name) => currentName(lesson, name));
  folds.filter((fold) => known.includes(fold.dataset.follows ?? '')).forEach(open);
}

/** @param {string} lesson */
export function connectFolds(lesson) {
  const folds = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('.fold')]);
  for (const fold of folds) {
    const name = fold.dataset.follows ?? '';
    const openForGood = () => {
      open(fold);
      saveProgress(lesson, (progress) => ({ ...progress, unfolded: joinNames(progress.unfolded, [name]) }));
    };
    const skip = () => {
      openForGood();
      // The button with the focus has gone.
      fold.tabIndex = -1;
      fold.focus({ preventScroll: true });
    };
    close(fold);
    noticeOf(fold).querySelector('button')?.addEventListener('click', skip);
    fold.addEventListener('beforematch', () => (noticeOf(fold).hidden = true));
    // The figure beside the title can ask the same question.
    document.addEventListener('answered', (event) => answeredName(event) === name && openForGood());
  }
  followProgress(() => openKnown(lesson, folds));
  openLinkTarget(folds);
  addEventListener('hashchange', () => openLinkTarget(folds));
  document.documentElement.classList.remove('awaits-folds');
}
