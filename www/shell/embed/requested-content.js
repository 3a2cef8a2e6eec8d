// What a page asks the element to show, through its attributes and children. attributes.js reads a cluster's settings.

import { settingNames } from '../../pkg/recordings/index.js';
import { FIRST_STORY } from '../../views/story/recording.js';
import { findInlineScenario } from './inline-scenario.js';
import { texts } from './element-errors.js';

/** Attributes with a fixed choice. An empty value is the default. */
const CHOICES = {
  controls: ['none', 'playback', 'step', 'full'],
  theme: ['light', 'dark', 'auto'],
  view: ['stage', 'lab'],
};
/** Attributes that say that a story is wanted, and not a cluster. */
const STORY_ATTRIBUTES = ['scenario', 'scene', 'moment', 'controls', 'questions', 'rules'];

/**
 * Vue turns a false binding into the text `false`, instead of removing the attribute.
 *
 * @param {Element} element
 * @param {string} name
 */
export const isOn = (element, name) => ![null, 'false'].includes(element.getAttribute(name));

/** @param {Element} element */
export const showsLab = (element) => element.matches('[panels]:not([panels="none"]), [view="lab"]');

/** @param {Element} element */
export const isPlaybackOnly = (element) => element.getAttribute('controls') === 'playback';

/** @param {Element} element */
export const wantsStory = (element) => STORY_ATTRIBUTES.some((name) => element.hasAttribute(name));

/** @param {Element} element */
export const hasSettings = (element) => settingNames.some((name) => element.hasAttribute(name));

/**
 * @param {Element} element
 * @param {boolean} hasInlineScenario
 * @returns {string | null} null for the page's own scenario or cluster
 */
export function builtInName(element, hasInlineScenario) {
  const hasOwn = element.getAttribute('src') || hasInlineScenario || hasSettings(element);
  return element.getAttribute('scenario') || (hasOwn ? null : FIRST_STORY);
}

/**
 * Two texts to compare with earlier ones: `source` changes with the run, and `form` with the way it is shown.
 *
 * @param {Element} element
 */
export function describeContent(element) {
  const values = ['scenario', 'src', 'moment', 'lang'].map((name) => element.getAttribute(name));
  return {
    source: JSON.stringify([...values, hasSettings(element), findInlineScenario(element)?.text]),
    form: showsLab(element) ? `lab ${element.getAttribute('panels')}` : `stage ${isPlaybackOnly(element)}`,
  };
}

/**
 * @param {Element} element
 * @param {string[]} names of the attributes to check
 * @returns {string[]} errors
 */
export function findWrongChoices(element, names) {
  return Object.entries(CHOICES).flatMap(([name, values]) => {
    const value = element.getAttribute(name);
    const isWrong = value && names.includes(name) && !values.includes(value);
    return isWrong ? texts.wrongChoice(name, values, value) : [];
  });
}
