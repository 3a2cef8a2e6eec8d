// A line `<p data-question="4"></p>` in a lesson stands for the question after scene 4 of its figure. It becomes a card
// with that question, whose button www/teaching/course/cards.js brings to life.
import { findScene, sceneIds } from '../../www/core/model/scene-ids.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';

/** @typedef {Pick<import('./book.mjs').Edition, 'texts' | 'translate'>} Wording */
/**
 * The figure of a passage.
 *
 * @typedef {object} Figure
 * @property {string} id of its element
 * @property {string} scenario
 * @property {import('../../www/views/story/recording.js').Recording['scenes']} scenes
 * @property {number} start the position of the scene that it opens with, from 1
 * @property {boolean} hasQuestions whether it has the attribute `questions`
 */

const CARD_LINE = /<p data-question="([^"]*)">\s*<\/p>/g;
/** What takes the figure to a scene: a card, or a link. */
const STOP = new RegExp(`${CARD_LINE.source}|<a href="#scene=([^"]*)">`, 'g');
/** A finished card, with the ID of its scene. */
export const CARD = /<p class="question-card"[^>]* data-asks="(\w+)">.*?<\/p>/gs;

/**
 * The scenes that the lines of a text name.
 *
 * @param {string} html
 */
export const cardLinesOf = (html) => [...html.matchAll(CARD_LINE)].map(([, scene]) => scene);

/**
 * Finds the questions without a card, the cards without a question, and whatever shows an answer before its card.
 *
 * @param {string} html of a passage, as Markdown has made it
 * @param {Figure} figure
 * @returns {string[]} a sentence for each mistake
 */
export function findCardMistakes(html, { scenario, scenes, start, hasQuestions }) {
  if (!hasQuestions) {
    return cardLinesOf(html).map((id) => `the card for scene ${id} needs the attribute "questions" on ${scenario}.`);
  }

  const names = scenes.map(({ name }) => name);
  const ids = sceneIds(names);
  const stops = [...html.matchAll(STOP)].map((match) => {
    const [, card, link] = match;
    const target = card ?? link;
    return { isCard: card !== undefined, target, position: findScene(names, target), offset: match.index };
  });
  const cards = stops.filter(({ isCard }) => isCard);

  const mistakes = [];
  const figureOffset = html.indexOf('<raft-playground ');
  for (const { target, position, offset } of cards) {
    if (!scenes[position - 1]?.question)
      mistakes.push(`a card refers to scene ${target}, but ${scenario} has no question there.`);
    if (offset < figureOffset) mistakes.push(`put the card for scene ${target} after its figure.`);
  }

  for (const [at, { question }] of scenes.entries()) {
    const position = at + 1;
    if (!question || position < start) continue;

    const asked = `the question after scene ${ids[at]} of ${scenario}`;
    const [card, secondCard] = cards.filter((stop) => stop.position === position);
    if (secondCard) mistakes.push(`${asked} has two cards.`);
    if (!card) {
      mistakes.push(`${asked} has no card: write <p data-question="${ids[at]}"></p> before the text that answers it.`);
      continue;
    }

    // The question's own scene gives nothing away, because the figure hides its verdicts there.
    const spoiler = stops.find((stop) => stop.offset < card.offset && stop.position > position);
    if (!spoiler) continue;
    const kind = spoiler.isCard ? 'card for' : 'link to';
    mistakes.push(`the ${kind} scene ${spoiler.target} gives away ${asked}, so put that question’s card before it.`);
  }
  return mistakes;
}

/**
 * Drops a line that names no question.
 *
 * @param {string} html of a passage
 * @param {Figure} figure
 * @param {Wording} wording
 */
export function addCards(html, figure, { texts, translate }) {
  const names = figure.scenes.map(({ name }) => name);
  return html.replace(CARD_LINE, (_, target) => {
    const at = findScene(names, target) - 1;
    const question = figure.scenes[at]?.question;
    if (!question || !figure.hasQuestions) return '';
    const scene = sceneIds(names)[at];
    const id = `${figure.id}-question-${scene}`;
    const words = `<strong id="${id}">${escapeXml(translate(question.text))}</strong>`;
    const button = `<button type="button" aria-describedby="${id}">${texts.card.ask}</button>`;
    return `<p class="question-card" data-question="${escapeXml(question.text)}" data-asks="${scene}">${words} ${button}</p>`;
  });
}
