/**
 * What a language calls itself: `Deutsch`.
 *
 * @param {string} tag
 */
export const languageName = (tag) => new Intl.DisplayNames(tag, { type: 'language' }).of(tag) ?? tag;
