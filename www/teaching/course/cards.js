// The cards in a lesson's text that stand for the questions of a figure; see tools/lessons/lesson-cards.mjs.

import { PLAY_AND_ASK } from '../../shell/embed/private-methods.js';

/** @typedef {import('../../shell/embed/raft-playground.js').RaftPlayground} Figure */

/**
 * A card's button plays up to its question.
 *
 * @param {Element} passage
 * @param {Figure} figure
 */
export function connectCards(passage, figure) {
  const cards = /** @type {HTMLElement[]} */ ([...passage.querySelectorAll('.question-card')]);
  for (const card of cards) {
    card.querySelector('button')?.addEventListener('click', () => figure[PLAY_AND_ASK](card.dataset.asks ?? ''));
  }
}
