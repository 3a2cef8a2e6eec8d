// The versions of what the page stores and hands out. Whatever names no version has the first one.
//
// Raise a number when an older page would misunderstand the new form, and keep reading all earlier forms.

export const FORMATS = { link: 1, lecture: 1, preference: 1, session: 1, story: 1 };

/** Why something of a newer version is refused. The phrases.js of each translation has these sentences. */
export const NEWER = {
  link: 'A newer version of this page made this link, so update the page to open it.',
  lecture: 'A newer version of this page wrote this lecture, so update the page to open it.',
  preference: 'A newer version of this page stored your settings, so this one neither uses nor changes them.',
  session: 'A newer version of this page saved your last session, so this one neither opens nor replaces it.',
};

/**
 * @param {keyof typeof FORMATS} kind
 * @param {unknown} format as it was found
 */
export const isNewer = (kind, format) => Number(format) > FORMATS[kind];
