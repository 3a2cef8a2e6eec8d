// The versions of what the page stores and hands out. Whatever names no version has the first one.
//
// Raise a number when an older page would misunderstand the new form, and keep reading all earlier forms.

export const FORMATS = {
  draft: 1,
  link: 1,
  lecture: 1,
  lectureWithSlides: 2,
  lectureWithDiagramsOrAnswers: 3,
  preference: 1,
  progress: 1,
  session: 2,
  story: 1,
};

/**
 * @param {keyof typeof FORMATS} kind
 * @param {unknown} format as it was found
 */
export const isNewer = (kind, format) => Number(format) > FORMATS[kind];
