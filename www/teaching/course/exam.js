// The result of the exam, and a link that shows it to others. The link has a 1 for each right answer and a 0 for each
// other one: `exam.html#result=110101&format=1`. Anyone can write such a link, so the page says that the result is not
// verified.
//
// The format says which rules the digits stand for: the exam keeps each list of rules that it ever had.

import { escapeXml } from '../../views/stage/to-svg.js';
import { copyText } from '../../core/widgets/clipboard.js';
import { FirstAnswers } from './first-answers.js';
import { followProgress } from './progress.js';
import { explainUnsaved } from './unsaved.js';

const START = '#result=';

/** @typedef {ReturnType<typeof import('./texts/results.js').resultTexts>} Texts */

/**
 * What a link says, or the name of the sentence that says why it is refused.
 *
 * @param {string} hash
 * @param {string[][]} ruleLists of each format, from 1
 * @returns {{ rules: string[], answers: boolean[] } | 'invalid' | 'newer'}
 */
export function parseResult(hash, ruleLists) {
  const link = new URLSearchParams(hash.slice(1));
  const format = Number(link.get('format') ?? 1);
  if (format > ruleLists.length) return 'newer';
  const rules = ruleLists[format - 1];
  const digits = link.get('result') ?? '';
  if (!/^[01]+$/.test(digits) || digits.length !== rules?.length) return 'invalid';
  return { rules, answers: [...digits].map((digit) => digit === '1') };
}

/**
 * @param {boolean[]} answers
 * @param {number} format
 */
export const resultHash = (answers, format) => `${START}${answers.map(Number).join('')}&format=${format}`;

/**
 * @param {(boolean | undefined)[]} answers
 * @param {Texts['exam']} texts
 */
function scoreHtml(answers, texts) {
  const right = answers.filter(Boolean).length;
  const open = answers.filter((answer) => answer === undefined).length;
  const unanswered = open > 0 ? ` · ${texts.unanswered({ count: open })}` : '';
  return `<strong>${texts.rightOf({ right, all: answers.length })}</strong>${unanswered}`;
}

/**
 * @param {string[]} rules the rule of each question
 * @param {(boolean | undefined)[]} answers the rule of an unanswered question is not listed: it would give a hint
 * @param {Texts['exam']} texts
 */
export function summaryHtml(rules, answers, texts) {
  const list = (/** @type {string} */ title, /** @type {{ isRight: boolean }} */ { isRight }) => {
    const items = rules.filter((_, at) => answers[at] === isRight).map((rule) => `<li>${escapeXml(rule)}</li>`);
    return items.length > 0 ? `<div><h3>${title}</h3><ul>${items.join('')}</ul></div>` : '';
  };
  return `<p>${scoreHtml(answers, texts)}</p>
<div class="rules">${list(texts.mastered, { isRight: true })}${list(texts.toPractice, { isRight: false })}</div>`;
}

/**
 * Says below a question what counts, since a later answer can be right where the first one was wrong.
 *
 * @param {HTMLElement} question
 * @param {boolean | undefined} isRight
 * @param {Texts['exam']} texts
 */
function showGrade(question, isRight, texts) {
  question.querySelector('.grade')?.remove();
  if (isRight === undefined) return;
  const grade = document.createElement('p');
  grade.className = 'grade';
  grade.textContent = isRight ? texts.countsRight : texts.countsWrong;
  question.append(grade);
}

/**
 * Undoes what questions.js and exercises.js show of an answer.
 *
 * @param {HTMLElement} question
 */
function resetQuestion(question) {
  question.querySelector('form')?.reset();
  question.querySelector('[role=status]')?.replaceChildren();
  for (const choice of question.querySelectorAll('[aria-pressed]')) choice.removeAttribute('aria-pressed');
  for (const reason of question.querySelectorAll('.reason')) reason.setAttribute('hidden', '');
}

/**
 * Lists the earlier attempts, each with a button that restores it.
 *
 * @param {FirstAnswers} firstAnswers
 * @param {Texts['exam']} texts
 */
function attemptsHtml(firstAnswers, texts) {
  const items = firstAnswers.attempts.map((attempt, at) => {
    const score = scoreHtml(firstAnswers.read(attempt), texts);
    const button = `<button type="button" value="${at}" aria-describedby="attempt-${at}">${texts.restore}</button>`;
    return `<li class="fields"><span id="attempt-${at}">${score}</span>${button}</li>`;
  });
  return items.length > 0 ? `<h3>${texts.attempts}</h3><ul>${items.join('')}</ul>` : '';
}

/**
 * Takes the reader to the top of the exam, where its first question's figure is, and offers the way back there.
 *
 * @param {() => void} undo
 * @param {Texts} texts
 */
function offerUndo(undo, texts) {
  const offer = document.createElement('p');
  offer.id = 'started-again';
  offer.className = 'fields';
  offer.tabIndex = -1;
  offer.innerHTML = `<span>${texts.exam.startedAgain}</span><button type="button">${texts.undo}</button>`;
  offer.querySelector('button')?.addEventListener('click', undo);
  document.querySelector('main')?.prepend(offer);
  offer.focus({ preventScroll: true });
  scrollTo(0, 0);
}

/**
 * Grades the questions and exercises of the exam, and shows the result.
 *
 * @param {Texts} book
 */
export function showExamResult(book) {
  const { exam: texts, copying } = book;
  const own = document.getElementById('result');
  if (!own) return;
  /** @type {string[][]} */
  const ruleLists = JSON.parse(own.dataset.rules ?? '');
  const rules = ruleLists[ruleLists.length - 1];
  own.innerHTML = `<h2 tabindex="-1">${texts.title}</h2>
<p>${texts.firstAnswers}</p>
<div role="status"></div>
<p class="fields"><label>${texts.address} <input readonly /></label><button type="button">${copying.copy}</button><span role="status"></span></p>
<p class="fields"><button type="button" aria-describedby="again">${texts.again}</button><span id="again">${texts.againNote}</span></p>
<div class="attempts"></div>`;
  const [summary, copied] = own.querySelectorAll('[role=status]');
  const [copy, again] = own.querySelectorAll('button');
  const link = /** @type {HTMLInputElement} */ (own.querySelector('input'));
  const attempts = /** @type {HTMLElement} */ (own.querySelector('.attempts'));
  const questions = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('[data-question], .exercise')]);
  for (const question of questions) question.toggleAttribute('data-graded', true);
  const names = questions.map(({ dataset }) => dataset.exercise ?? dataset.question ?? '');
  const firstAnswers = new FirstAnswers(names);
  /** Those in the list, which another tab can outdate. @type {FirstAnswers['attempts']} */
  let listed = [];

  const update = () => {
    const answers = firstAnswers.read();
    for (const [at, question] of questions.entries()) showGrade(question, answers[at], texts);
    summary.innerHTML = summaryHtml(rules, answers, texts);
    link.value = new URL(resultHash(answers.map(Boolean), ruleLists.length), location.href).href;
    copied.textContent = '';
    again.disabled = answers.every((answer) => answer === undefined);
    listed = firstAnswers.attempts;
    attempts.innerHTML = attemptsHtml(firstAnswers, texts);
  };
  const showOtherAttempt = () => {
    document.getElementById('started-again')?.remove();
    for (const question of questions) resetQuestion(question);
    update();
  };
  const restore = (/** @type {import('./progress.js').Answers} */ attempt) => {
    firstAnswers.continueAttempt(attempt);
    showOtherAttempt();
    // The button with the focus has gone.
    own.querySelector('h2')?.focus();
  };
  followProgress(update);
  for (const [at, question] of questions.entries()) {
    question.addEventListener('answered', (event) => {
      firstAnswers.record(at, /** @type {CustomEvent<{ isRight: boolean }>} */ (event).detail.isRight);
      if (!firstAnswers.isSaved) explainUnsaved(question, book.unsaved);
      update();
    });
  }
  copy.addEventListener('click', async () => {
    copied.textContent = await copyText(link.value, link, copying);
  });
  again.addEventListener('click', () => {
    firstAnswers.startAgain();
    showOtherAttempt();
    const previous = listed[listed.length - 1];
    offerUndo(() => restore(previous), book);
  });
  attempts.addEventListener('click', ({ target }) => {
    if (target instanceof HTMLButtonElement) restore(listed[Number(target.value)]);
  });
  showSharedResult(ruleLists, book);
  addEventListener('hashchange', () => showSharedResult(ruleLists, book));
}

/**
 * Shows the result of another person above the exam, if a link has one.
 *
 * @param {string[][]} ruleLists
 * @param {Texts} book
 */
function showSharedResult(ruleLists, { exam: texts, newerLink }) {
  if (!location.hash.startsWith(START.slice(0, -1))) return;
  document.getElementById('shared-result')?.remove();
  const result = parseResult(location.hash, ruleLists);
  const place = document.createElement('section');
  place.id = 'shared-result';
  place.innerHTML =
    typeof result === 'object'
      ? `<h2>${texts.shared}</h2>
<p>${texts.unverified}</p>
${summaryHtml(result.rules, result.answers, texts)}
<a class="button primary" href="exam.html">${texts.take}</a>`
      : `<p role="alert">${result === 'newer' ? newerLink : texts.invalid}</p>`;
  document.querySelector('main')?.prepend(place);
}
