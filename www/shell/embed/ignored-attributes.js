// Finds attributes that have no effect. They get a warning and not an error, because pages that have them must keep
// working.

import { settingNames } from '../../pkg/recordings/index.js';

const OWN = 'scenario src scene moment controls questions rules theme view panels speed'.split(' ');
/** Global attributes that have no property of their name, and those of frameworks, such as `x-show` and `:class`. */
const FOREIGN = /^(class$|is$|exportparts$|markdown$|item|on|data-|aria-|role$|\w\w?-|[^a-z])|:/;

/** @param {string} name */
function isGlobal(name) {
  for (const property in HTMLElement.prototype) {
    if (property.toLowerCase() === name) return true;
  }
  return false;
}

/**
 * @param {string[]} names of the element's attributes
 * @param {boolean} hasInlineScenario
 * @returns {Promise<string[]>} warnings
 */
export async function findIgnoredAttributes(names, hasInlineScenario) {
  const hasScenario = hasInlineScenario || names.includes('scenario') || names.includes('src');
  const problemWith = (/** @type {string} */ name) => {
    if (name === 'story') return 'useScenario';
    if (name === 'src' && names.includes('scenario')) return 'ignoredSrc';
    if (hasInlineScenario && ['scenario', 'src'].includes(name)) return 'ignoredInline';
    if (settingNames.includes(name)) return hasScenario ? 'ignoredSetting' : undefined;
    const isKnown = OWN.includes(name) || FOREIGN.test(name) || isGlobal(name);
    return isKnown ? undefined : 'unknownAttribute';
  };

  const warnings = [];
  for (const name of names) {
    const problem = problemWith(name);
    if (!problem) continue;
    const { texts } = await import('./attribute-warnings.js');
    warnings.push(texts[problem](name));
  }
  return warnings;
}
