// Puts into English what a scene says. src/story/ decides that, as a kind with values, and a room server sends the
// same.

import { eventSentence } from '../../core/model/captions.js';
import { clientName } from '../../core/model/names.js';
import { wordViolationText } from '../../core/texts/bare-claim.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { plainText } from '../../core/texts/plain-text.js';
import { pageNames } from '../../core/texts/names.js';
import { narrate } from '../../core/texts/narrate.js';

/** @import { Narration, Caption, View } from '../../core/model/types.js' */
/** @import { SceneFacts } from './scene-facts.js' */

/**
 * A function that names the nodes and clients. Every scene keeps one, so it must not hold on to the view.
 *
 * @param {View} view
 */
function namesOf({ nodes }) {
  const names = Object.fromEntries(nodes.map(({ id, name }) => [id, name]));
  return (/** @type {string} */ id) => names[id] ?? clientName(id);
}

/**
 * A node or a link in a list: `acceptor 1`, `n1→n2`, `n1–n2`.
 *
 * @param {string} item as a script writes it
 * @param {(id: string) => string} nameOf
 */
const listItem = (item, nameOf) =>
  item
    .replace(/[nc]\d+/g, nameOf)
    .replace('->', '→')
    .replace('--', '–');

/**
 * The caption in English, and the event by which it is translated.
 *
 * @param {Caption} caption
 * @param {View} view which has the names of the nodes
 */
export function englishCaption({ kind, who, values: rawValues, text }, view) {
  const nameOf = namesOf(view);
  const values = { ...rawValues };
  for (const [name, value] of Object.entries(rawValues)) {
    if (Array.isArray(value)) values[name] = value.map((item) => listItem(item, nameOf));
  }
  if (typeof rawValues.text === 'string') values.text = wordViolationText(rawValues.text, view);
  const event = { kind, who, values, nameOf };
  // A kind without a template, as from a user's protocol, falls back to the event's own text.
  const words = narrate(event, 'en') ?? pageNames(eventSentence({ who, text }, nameOf), ENGLISH);
  return { sentence: plainText(asSentence(words)), event };
}

/**
 * Adds a capital letter and a full stop. The ID of a node keeps its small letter.
 *
 * @param {string} words
 */
function asSentence(words) {
  const startsWithId = /^[a-z]+\d/.test(words);
  const capitalized = startsWithId ? words : words.charAt(0).toUpperCase() + words.slice(1);
  return capitalized.endsWith('.') ? capitalized : `${capitalized}.`;
}

/**
 * @param {Narration} narration
 * @param {View} view at the end of the scene
 * @param {number} first how many steps the run has had at its first frame
 * @returns {Pick<SceneFacts, 'sentence' | 'event' | 'isState' | 'cue' | 'meanwhile' | 'pointers'>}
 */
export const sceneCaption = ({ saying, is_state: isState, cue, meanwhile, pointer }, view, first) => ({
  ...englishCaption(saying, view),
  isState,
  // A room can show fewer steps than its scene has.
  cue: cue && Math.max(1, cue - first),
  meanwhile: meanwhile && englishCaption(meanwhile, view),
  pointers: pointer && [pointer],
});

/**
 * What a scene points at in one of its views.
 *
 * @param {SceneFacts['pointers']} pointers
 * @param {View} view
 */
export const pointersIn = (pointers = [], { steps }) =>
  pointers.filter(({ step }) => step <= steps).map(({ pointer }) => pointer);

/**
 * What a step has done, and what has set it off. Only the latter is sure not to answer a question.
 *
 * @typedef {{ main: string, trigger: string }} StepSentences
 */

/**
 * @param {import('../../core/session/session.js').Session} session
 * @param {number} step of its current branch
 * @param {import('../../core/texts/languages.js').Language} language
 * @returns {StepSentences | undefined} undefined while the session travels
 */
export function stepCaptions(session, step, language) {
  /** @type {{ main: Caption, trigger: Caption } | undefined} */
  const summary = session.query((core) => core.step_summary(step));
  if (!summary) return undefined;
  const translated = (/** @type {Caption} */ caption) => {
    const { sentence, event } = englishCaption(caption, session.view);
    return language.translate(sentence, event);
  };
  return { main: translated(summary.main), trigger: translated(summary.trigger) };
}
