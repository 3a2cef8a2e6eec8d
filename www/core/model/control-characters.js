// Users' text can contain control characters: pasted from slides, or escape codes of a terminal. XML forbids most of
// them, so one is enough to break a picture.

/** Control characters but for tabs and line ends, halves of a surrogate pair, and two more that XML forbids. */
const CONTROLS = /[^\P{Cc}\t\n\r]|[\p{Cs}\ufffe\uffff]/gu;

/**
 * Writes each as in a scenario file: `\u001b`.
 *
 * @param {string} text
 */
export const showControls = (text) =>
  text.replace(CONTROLS, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * The same on one line, where all kinds of breaks are a space.
 *
 * @param {string} text
 */
export const oneLine = (text) => showControls(text.replace(/[\t-\r ]+/g, ' ').trim());
