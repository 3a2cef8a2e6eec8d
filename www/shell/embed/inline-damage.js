// Decides what to do with an inline scenario that may be fallback text, or that a page's tools may have changed.
//
// The checks are guesses, and a wrong guess must not break a page. So the figure fails only if `isRequired` matches its
// content and that content doesn't open. Whatever else is noticed here is only a warning.

import { STEPS } from './inline-scenario.js';
import { texts } from './source-errors.js';

/** @typedef {Pick<Element, 'textContent' | 'parentElement' | 'nextSibling'>} Host */
/** @typedef {import('./inline-scenario.js').InlineScenario} InlineScenario */

const SCRIPT_LINE = /^\s*script\s*=/m;
const STARTS_WITH_KEY = /^\s*[a-z_]+ *= *["'\d]/;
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
 * Whether the element's content can't be fallback text, so that the figure must not play anything in its place.
 *
 * @param {Host} element
 */
function isRequired(element) {
  const text = element.textContent ?? '';
  return SCRIPT_LINE.test(text) || (endsParagraph(element) && STARTS_WITH_KEY.test(text));
}

/**
 * What seems wrong with a scenario, even if it parses.
 *
 * @param {InlineScenario} scenario
 * @param {Host} element
 */
function findDamage({ text, isBare }, element) {
  if (STEPS.test(text)) return texts.noScript;
  if (hasLostLineBreaks(text)) return `${texts.lostLineBreaks} ${texts.protectLines}`;
  if (isBare && endsParagraph(element) && isCutOff(text)) return `${texts.cutOff} ${texts.protectLines}`;
  return undefined;
}

/**
 * @param {InlineScenario} scenario
 * @param {Host} element
 * @param {(text: string) => string | undefined} findError says why a text is no valid scenario
 * @returns {{ text?: string, warning?: string }} no text if the content counts as fallback text
 * @throws {Error} if the content is required and unreadable
 */
export function chooseInlineText(scenario, element, findError) {
  const damage = findDamage(scenario, element);
  const error = findError(scenario.text);
  if (!damage && !error) return { text: scenario.text };

  // The author's file may be right, and only its formatted version wrong.
  const advice = scenario.isBare ? `\n\n${texts.protectLines}` : '';
  const problem = damage ?? `${error}${advice}`;
  if (!isRequired(element)) return { warning: `${texts.ignoredContent} ${problem}` };

  // The scenario may also be spread over several children, of which `scenario` is only one.
  const candidates = [scenario.text, element.textContent?.trim() ?? ''];
  const text = candidates.find((each) => SCRIPT_LINE.test(each) && !findError(each));
  if (text === undefined) throw new Error(problem);
  return { text, warning: damage };
}
