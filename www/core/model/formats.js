// The versions of what the page stores and hands out. Whatever names no version has the first one.
//
// Raise a number when an older page would misunderstand the new form, and keep reading all earlier forms.

export const FORMATS = {
  link: 1,
  lecture: 1,
  lectureWithSlides: 2,
  lectureWithDiagramsOrAnswers: 3,
  preference: 1,
  session: 1,
  story: 1,
};

/** Why something of a newer version is refused. The phrases.js of each translation has these sentences. */
export const NEWER = {
  link: 'This link was created by a newer version of this app, so update the app to open it.',
  lecture: 'A newer version of this page wrote this lecture, so update the page to open it.',
  preference: 'Your settings were saved by a newer version of this app, so this version will not use or change them.',
  session: 'Your last session was saved by a newer version of this app, so this version will not open or overwrite it.',
};

/**
 * @param {keyof typeof FORMATS} kind
 * @param {unknown} format as it was found
 */
export const isNewer = (kind, format) => Number(format) > FORMATS[kind];
