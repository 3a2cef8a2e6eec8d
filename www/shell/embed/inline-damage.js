// Rejects an inline scenario that is invalid, or that a page's tools have changed so that it would play differently.

import { STEPS } from './inline-scenario.js';
import { texts } from './source-errors.js';

/** @typedef {Pick<Element, 'textContent' | 'parentElement' | 'nextSibling'>} Host */
/** @typedef {import('./inline-scenario.js').InlineScenario} InlineScenario */

const SCRIPT_LINE = /^\s*script\s*=/m;
const MULTILINE_SCRIPT = /^\s*script\s*=\s*('''|""")(.*)/ms;

/**
 * Whether lines have been joined. A comment, a caption or a value without quotes would then swallow what follows it.
 *
 * @param {InlineScenario} scenario
 */
function hasLostLineBreaks({ text: typed, isBare }) {
  // Markdown curls quotes, and the parser accepts those.
  const text = typed.replace(/[‘’]/g, "'").replace(/[“”]/g, '"');
  const keys = text.replace(/('''|"""|["']).*?\1|\{.*\}/g, '').match(/\w *=/g) ?? [];
  const isOneLine = !text.includes('\n') && keys.length > (text.startsWith('#') ? 0 : 1);
  const hasScriptWithinLine = !SCRIPT_LINE.test(text) && /[^#\s] +script\s*=\s*["']/.test(text);

  // A script normally has its quotes on lines of their own. A formatter may wrap bare text just before the last ones.
  const [, , joinedScript = '', lastGap] = /script\s*=\s*('''|""")( .*\S)(\s+)\1/s.exec(text) ?? [];
  const maySwallowSteps = (isBare || lastGap === ' ') && / #|say ".*say "/.test(joinedScript);
  return isOneLine || hasScriptWithinLine || maySwallowSteps;
}

/** @param {Host} element */
const endsParagraph = ({ parentElement, nextSibling }) => parentElement?.localName === 'p' && nextSibling === null;

/**
 * Whether a text at the end of a paragraph is only the start of a scenario. Python-Markdown ends a paragraph at a blank
 * line, and the browser then closes the element with that paragraph. The rest has become other paragraphs.
 *
 * @param {string} text
 */
function isCutOff(text) {
  if (!SCRIPT_LINE.test(text)) return true;
  const [, quotes, rest] = MULTILINE_SCRIPT.exec(text) ?? [];
  return quotes !== undefined && !rest.includes(quotes);
}

/**
 * What is wrong with a scenario, even if it parses.
 *
 * @param {InlineScenario} scenario
 * @param {Host} element
 */
function findDamage(scenario, element) {
  const { text, isBare } = scenario;
  if (STEPS.test(text)) return texts.noScript;
  if (hasLostLineBreaks(scenario)) return `${texts.lostLineBreaks} ${texts.protectLines}`;
  if (isBare && endsParagraph(element) && isCutOff(text)) return `${texts.cutOff} ${texts.protectLines}`;
  return undefined;
}

/**
 * @param {InlineScenario} scenario
 * @param {Host} element
 * @param {(text: string) => string | undefined} findError says why a text is no valid scenario
 * @returns {string} a valid scenario
 * @throws {Error} if the element has none
 */
export function checkInlineText(scenario, element, findError) {
  const damage = findDamage(scenario, element);
  const error = findError(scenario.text);
  if (!damage && !error) return scenario.text;

  // Markdown makes a code block of indented lines, and `scenario` is then only a part of the text.
  const whole = element.textContent?.trim() ?? '';
  const isSpread = whole !== scenario.text && SCRIPT_LINE.test(whole);
  if (isSpread && !hasLostLineBreaks({ text: whole, isBare: true }) && !findError(whole)) return whole;

  // The author's file may be right, and only its formatted version wrong.
  const advice = scenario.isBare ? `\n\n${texts.protectLines} ${texts.rewordFallback}` : '';
  throw new Error(damage ?? `${error}${advice}`);
}
