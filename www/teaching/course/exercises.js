// "Check" says whether an answer to an exercise is right, and why each choice is right or wrong.

/** @param {{ right: string, wrong: string, several: string }} texts */
export function markExercises(texts) {
  document.addEventListener('submit', (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    const exercise = form.closest('.exercise');
    if (!exercise) return;
    event.preventDefault();
    const inputs = /** @type {HTMLInputElement[]} */ ([...form.querySelectorAll('[name=choice]')]);
    const status = /** @type {HTMLElement} */ (form.querySelector('[role=status]'));
    // Some choice is always right, and a slip must not use up the exam's only attempt.
    if (!inputs.some(({ checked }) => checked)) {
      status.textContent = texts.several;
      return;
    }
    const isRight =
      inputs[0].type === 'checkbox'
        ? inputs.every(({ checked, dataset }) => checked === (dataset.isRight === 'true'))
        : inputs.some(({ checked, dataset }) => checked && dataset.isRight === 'true');
    for (const reason of form.querySelectorAll('.reason')) reason.removeAttribute('hidden');
    status.textContent = isRight ? texts.right : texts.wrong;
    // A question in the text sends the same event.
    const question = exercise.getAttribute('data-exercise');
    exercise.dispatchEvent(new CustomEvent('answered', { bubbles: true, detail: { question, isRight } }));
  });
}
