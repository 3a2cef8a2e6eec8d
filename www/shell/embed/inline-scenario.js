// A scenario between the tags of the element. Anything else there, such as a picture, is visible until it is ready.

/** @typedef {Pick<Element, 'textContent' | 'parentElement' | 'nextSibling'>} Host */

const SCRIPT = /^[^\S\r\n]*script\s*=/m;
const STARTS_WITH_KEY = /^\s*[a-z_]+ *= *["'\d]/;
const MULTILINE_SCRIPT = /^\s*script\s*=\s*('''|""")(.*)/ms;

/**
 * @param {Host} element
 * @returns {string | undefined} undefined if it has none
 */
export function inlineScenario({ textContent }) {
  const text = textContent?.trim() ?? '';
  return SCRIPT.test(text) ? text : undefined;
}

/**
 * Whether the element has only the start of a scenario. Python-Markdown ends a paragraph at a blank line, and the
 * browser then closes the element with that paragraph. The rest has become other paragraphs, and cannot be recovered.
 *
 * @param {Host} element
 */
export function isCutOff({ textContent, parentElement, nextSibling }) {
  const endsParagraph = parentElement?.localName === 'p' && nextSibling === null;
  if (!endsParagraph) return false;
  const text = textContent ?? '';
  if (!SCRIPT.test(text)) return STARTS_WITH_KEY.test(text);
  const [, quotes, rest] = MULTILINE_SCRIPT.exec(text) ?? [];
  return quotes !== undefined && !rest.includes(quotes);
}
