// The language in which the pages of the site speak to their reader. Embedded figures follow their host page instead.

import { chooseLanguage } from '../texts/choose-language.js';
import { withoutMarks } from './address.js';
import { readPreference, savePreference } from './preferences.js';

const preferredTags = () => [readPreference('language') ?? '', ...navigator.languages];

/** The language of a page whose URL names none: the reader's choice, or else the browser's. */
export const defaultLanguage = () => chooseLanguage(preferredTags());

/**
 * The language that this page should have. One that its URL names wins.
 *
 * @param {string} [tagInPath] of a translated page, such as `learn/de/`
 */
export function readerLanguage(tagInPath = '') {
  const tagInQuery = new URL(withoutMarks(location.href)).searchParams.get('lang') ?? '';
  return chooseLanguage([tagInQuery, tagInPath, ...preferredTags()]);
}

/**
 * Only a choice in a menu or with a language link is remembered, because a link from someone else is no such choice.
 *
 * @param {string} tag
 */
export const rememberLanguage = (tag) => savePreference('language', tag);
