// Puts an exercise into the words of a language. Its keys, values and English come from src/exercise/wording.rs.
import { defineExtracted } from '#messages';
import { joinItems, joinSentences } from '../../www/core/model/punctuation.js';

/** @import { ExerciseQuestion, ExerciseRequest } from '../../www/core/model/types.js' */

/** @typedef {{ plain: string } | { list: string[] } | { sequence: string[] } | { translated: Wording }} Value */
/**
 * A label, or some sentences. A message without a key is the same in every language.
 *
 * @typedef {{ key?: string, values: Record<string, Value>, english: string }[]} Wording
 */
/**
 * What `keyed_question` of the simulation returns.
 *
 * @typedef {object} KeyedQuestion
 * @property {Wording} text
 * @property {ExerciseQuestion['form']} form
 * @property {ExerciseQuestion['nodes']} nodes
 * @property {Wording[]} events
 * @property {(Omit<ExerciseRequest, 'answer'> & { answer: Wording })[]} requests
 * @property {{ id: Wording, is_right: boolean, reason: Wording }[]} choices
 */

const exerciseTexts = defineExtracted('exercises');

/**
 * @param {Value} value
 * @param {string} tag
 * @returns {string | string[]}
 */
function translateValue(value, tag) {
  if ('plain' in value) return value.plain;
  if ('list' in value) return value.list;
  if ('sequence' in value) return joinItems(value.sequence, tag);
  return translateWording(value.translated, tag);
}

/**
 * @param {Wording} wording
 * @param {string} tag
 */
function translateWording(wording, tag) {
  const texts = wording.map(({ key, values, english }) => {
    const translation = key && exerciseTexts(tag)[key];
    if (!translation) return english;
    const entries = Object.entries(values).map(([name, value]) => [name, translateValue(value, tag)]);
    return translation(Object.fromEntries(entries));
  });
  return joinSentences(texts, tag);
}

/**
 * @param {KeyedQuestion} question
 * @param {string} tag of a language
 * @returns {ExerciseQuestion}
 */
export function translateExercise(question, tag) {
  const translate = (/** @type {Wording} */ wording) => translateWording(wording, tag);
  return {
    ...question,
    text: translate(question.text),
    events: question.events.map(translate),
    requests: question.requests.map((request) => ({ ...request, answer: translate(request.answer) })),
    choices: question.choices.map((choice) => ({
      ...choice,
      id: translate(choice.id),
      reason: translate(choice.reason),
    })),
  };
}
