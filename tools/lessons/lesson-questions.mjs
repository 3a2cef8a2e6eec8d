// The questions in the text of a lesson, as buttons for its page and as plain text for lectures.
import { Marked } from 'marked';
import { escapeXml } from '../../www/views/stage/to-svg.js';

/** A question: a quotation with a list of choices. */
const QUESTION = /<blockquote>\s*<p>((?:(?!<\/blockquote>).)*?)<\/p>\s*<ul>(\s*<li><input.*?)<\/ul>\s*<\/blockquote>/gs;
/** The first sentence of a choice is its button, and the others are the reason why it is right or wrong. */
const CHOICE = /<li><input (checked)?[^>]*> *(.*?)(?:\.\s+|。\s*)((?:(?!<\/li>).)+)<\/li>/gs;
/** What Marked escapes. @type {Record<string, string>} */
const ENTITIES = { '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#39;': "'" };

/** @param {string} html */
const withoutTags = (html) =>
  html
    .replace(/<[^>]*>/g, '')
    .replace(/\s+/g, ' ')
    .trim();

/** @param {string} html */
const plainText = (html) => withoutTags(html).replace(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? entity);

/**
 * @param {string} question
 * @param {string} items of its list, in HTML
 */
function parseChoices(question, items) {
  const choices = [...items.matchAll(CHOICE)].map(([, checked, text, why]) => ({
    text,
    isRight: Boolean(checked),
    why,
  }));
  if (choices.length !== items.split('<li>').length - 1)
    throw new Error(`Each choice of “${question}” must be followed by a period, a space and its reason.`);
  return choices;
}

/**
 * @param {string} html of a lesson
 * @param {string[]} names of its questions
 */
export function addQuestions(html, names) {
  let number = 0;
  return html.replace(QUESTION, (_, question, items) => {
    number += 1;
    const buttons = parseChoices(question, items).map(
      ({ text, isRight, why }) =>
        `<button type="button" data-is-right="${isRight}" data-reason="${withoutTags(why)}">${text}</button>`,
    );
    return `<fieldset class="question" id="question-${number}" data-question="${escapeXml(names[number - 1])}"><legend>${question}</legend>${buttons.join('')}<p role="status"></p></fieldset>`;
  });
}

/** @param {string} markdown of a lesson */
export function plainQuestions(markdown) {
  const html = new Marked().parse(markdown, { async: false });
  return [...html.matchAll(QUESTION)].map(([, question, items]) => ({
    text: plainText(question),
    choices: parseChoices(question, items).map(({ text, isRight, why }) => ({
      text: plainText(text),
      isRight,
      why: plainText(why),
    })),
  }));
}
