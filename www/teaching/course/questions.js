// Questions in the text: each choice says at once whether it is right, and why.

/** @param {{ right: string, wrong: string }} texts each with `{reason}` in it */
export function markAnswers(texts) {
  document.addEventListener('click', ({ target }) => {
    const chosen = target instanceof Element ? target.closest('button') : null;
    const question = chosen?.closest('.question');
    if (!chosen || !question) return;
    for (const button of question.querySelectorAll('button')) {
      button.setAttribute('aria-pressed', String(button === chosen));
    }
    const isRight = chosen.dataset.isRight === 'true';
    const status = /** @type {HTMLElement} */ (question.querySelector('[role=status]'));
    const verdict = isRight ? texts.right : texts.wrong;
    status.textContent = verdict.replace('{reason}', () => chosen.dataset.reason ?? '');
    // A figure sends the same event.
    question.dispatchEvent(new CustomEvent('answered', { bubbles: true, detail: { question: question.id, isRight } }));
  });
}
