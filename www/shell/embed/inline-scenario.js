// A scenario between the tags of the element. Anything else there, such as a picture, is visible until it is ready.

/**
 * @typedef {object} InlineScenario
 * @property {string} text
 * @property {boolean} isBare whether it lacks a <pre> or <script>, so that a formatter may have changed its lines
 */

/** A setting with one value, which is followed by another one if the line breaks are lost. `x=1` is a caption. */
const SETTING = /^\s*[a-z][\w.-]{2,} *= *(["'“‘[{]|\S* *($|#|\[|[\w.]+ *=))/im;
/** A comment or a table header first, and a setting somewhere after it. */
const SETTING_AFTER_HEADER = /^\s*(#|\[[\w.]+\]).*\w{3} *=/s;
/** What no caption has, wherever it stands. Markdown may have curled the quotes. */
const SYNTAX = /^ *script\s*[=:]|\sscript\s*=\s*["'“‘]|['‘’]{3}|["“”]{3}|\bnum_[a-z]+\s*[=:]/m;
/** Lines of a script, without `script =` around them. A caption may begin like a step, but goes on in other words. */
export const STEPS =
  /^\s*(at \d\S*\s+)?(say ["“]|put c\d|(timeout|crash|partition|isolate) n\d+ *(\n|$|[|#]|n\d|(say|at|settle|timeout|crash)\b))/;
/** No reader sees these, so they can't be fallback text. */
const ONLY_FOR_SCENARIOS = 'pre[hidden], textarea[hidden], [type*="toml" i], script[type="text/plain"]';

/**
 * Whether an author meant a text as a scenario, and not as a fallback. It need not be valid.
 *
 * @param {string} text
 */
export function looksLikeScenario(text) {
  const startsLikeToml = text.search(SETTING) === 0 || SETTING_AFTER_HEADER.test(text);
  return startsLikeToml || SYNTAX.test(text) || STEPS.test(text);
}

/**
 * Like `textContent`, but with the line breaks that editors and syntax highlighters write as elements.
 *
 * @param {Node} node
 * @returns {string}
 */
function textOf(node) {
  if (node.nodeType === Node.TEXT_NODE) return node.textContent ?? '';
  const text = [...node.childNodes].map(textOf).join('');
  const endsLine = ['BR', 'P', 'DIV'].includes(node.nodeName) && !text.endsWith('\n');
  return endsLine ? `${text}\n` : text;
}

/** @param {Element} block */
function textOfBlock(block) {
  const { content } = /** @type {Partial<HTMLTemplateElement>} */ (block);
  // Only the <code> of a Markdown code block is free of buttons and labels.
  return textOf(content ?? block.querySelector('code') ?? block).trim();
}

/**
 * @param {Element} element
 * @returns {InlineScenario | undefined} undefined if it has none
 */
export function findInlineScenario(element) {
  const blocks = [...element.querySelectorAll('script, pre, textarea, template')];
  // In a paragraph, the parser ends the element at its <pre>, which then follows that paragraph.
  const afterParagraph = element.matches('p > :last-child') ? element.parentElement?.nextElementSibling : undefined;
  if (afterParagraph?.matches('pre[hidden]')) blocks.push(afterParagraph);

  // A scenario may be spread over several of these, such as one for its settings and one for its script.
  const parts = blocks.filter((block) => block.matches(ONLY_FOR_SCENARIOS)).map(textOfBlock);
  const protectedText = parts.length > 0 ? parts.join('\n') : blocks.map(textOfBlock).find(looksLikeScenario);
  if (protectedText !== undefined) return { text: protectedText, isBare: false };

  const text = textOf(element).trim();
  return looksLikeScenario(text) ? { text, isBare: !element.closest('pre') } : undefined;
}
