// The cards in a lesson's text that stand for the questions of a figure; see tools/lessons/lesson-cards.mjs.

/** @typedef {import('../../shell/embed/raft-playground.js').RaftPlayground} Figure */

/**
 * A card's button opens its question. The card shows the outcome, also if the reader got there within the figure.
 *
 * @param {Element} passage
 * @param {Figure} figure
 * @param {{ right: string, wrong: string }} texts
 * @param {() => string} currentScene the ID of the figure's scene
 */
export function connectCards(passage, figure, texts, currentScene) {
  const cards = /** @type {HTMLElement[]} */ ([...passage.querySelectorAll('.question-card')]);
  for (const card of cards) {
    card.querySelector('button')?.addEventListener('click', () => figure.ask(card.dataset.asks ?? ''));
  }
  figure.addEventListener('answered', (event) => {
    const card = cards.find(({ dataset }) => dataset.asks === currentScene());
    if (!card) return;
    const outcome = /** @type {CustomEvent<{ isRight: boolean }>} */ (event).detail.isRight ? 'right' : 'wrong';
    card.dataset.outcome = outcome;
    card.querySelector('.outcome')?.replaceChildren(texts[outcome]);
  });
}
