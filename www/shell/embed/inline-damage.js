// Notices what a page's tools have done to an inline scenario, where the result might still parse as another story.

import { STEPS } from './inline-scenario.js';
import { texts } from './texts/en/source.js';

/** @typedef {Pick<Element, 'parentElement' | 'nextSibling'>} Place */

const SCRIPT_LINE = /^\s*script\s*=/m;
const MULTILINE_SCRIPT = /^\s*script\s*=\s*('''|""")(.*)/ms;

/**
 * Whether lines have been joined. A comment or a caption would then swallow what follows it.
 *
 * @param {string} text
 */
function hasLostLineBreaks(text) {
  const isOneComment = /^#.*=.*$/.test(text);
  const hasScriptWithinLine = !SCRIPT_LINE.test(text) && /[^#\s] +script\s*=\s*["']/.test(text);
  // A script normally has its quotes on lines of their own.
  const [, , joinedScript = ''] = /script\s*=\s*('''|""")( .*\S) \1/s.exec(text) ?? [];
  const maySwallowSteps = / #|say ".*say "/.test(joinedScript);
  return isOneComment || hasScriptWithinLine || maySwallowSteps;
}

/**
 * Whether the element has only the start of a scenario. Python-Markdown ends a paragraph at a blank line, and the
 * browser then closes the element with that paragraph. The rest has become other paragraphs, and cannot be recovered.
 *
 * @param {string} text
 * @param {Place} element
 */
function isCutOff(text, { parentElement, nextSibling }) {
  const endsParagraph = parentElement?.localName === 'p' && nextSibling === null;
  if (!endsParagraph) return false;
  if (!SCRIPT_LINE.test(text)) return true;
  const [, quotes, rest] = MULTILINE_SCRIPT.exec(text) ?? [];
  return quotes !== undefined && !rest.includes(quotes);
}

/**
 * @param {import('./inline-scenario.js').InlineScenario} scenario
 * @param {Place} element
 * @throws {Error} if the scenario is damaged
 */
export function intactText({ text, isBare }, element) {
  if (STEPS.test(text)) throw new Error(texts.noScript);
  if (hasLostLineBreaks(text)) throw new Error(`${texts.lostLineBreaks} ${texts.protectLines}`);
  if (isBare && isCutOff(text, element)) throw new Error(`${texts.cutOff} ${texts.protectLines}`);
  return text;
}
