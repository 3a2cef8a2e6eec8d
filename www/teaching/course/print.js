// Prints a page of the lessons, with or without its answers. teaching/course/styles/print.css says how it looks.

/** @param {boolean} hasAnswers */
export function printPage(hasAnswers) {
  document.body.toggleAttribute('data-answers', hasAnswers);
  addEventListener('afterprint', () => document.body.removeAttribute('data-answers'), { once: true });
  print();
}

/**
 * Adds the buttons below a lesson.
 *
 * @param {ReturnType<typeof import('./texts/book.js').bookTexts>['print']} texts
 */
export function addPrintButtons(texts) {
  const place = document.createElement('p');
  place.className = 'print fields';
  for (const [label, hasAnswers] of /** @type {const} */ ([
    [texts.lesson, false],
    [texts.withAnswers, true],
  ])) {
    const button = Object.assign(document.createElement('button'), { type: 'button', textContent: label });
    button.addEventListener('click', () => printPage(hasAnswers));
    place.append(button);
  }
  document.querySelector('nav.end')?.after(place);
}
