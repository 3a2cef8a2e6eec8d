// Finds attributes that have no effect. They get a warning and not an error, because pages that have them must keep
// working.

import { settingNames } from '../../pkg/recordings/index.js';
import { texts } from './texts/en/element.js';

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
 * @returns {string[]} warnings
 */
export function findIgnoredAttributes(names, hasInlineScenario) {
  const hasScenario = hasInlineScenario || names.includes('scenario') || names.includes('src');
  return names.flatMap((name) => {
    if (name === 'story') return texts.useScenario;
    if (name === 'src' && names.includes('scenario')) return texts.ignoredSrc;
    if (hasInlineScenario && ['scenario', 'src'].includes(name)) return texts.ignoredInline(name);
    if (settingNames.includes(name)) return hasScenario ? texts.ignoredSetting(name) : [];
    const isKnown = OWN.includes(name) || FOREIGN.test(name) || isGlobal(name);
    return isKnown ? [] : texts.unknownAttribute(name);
  });
}
