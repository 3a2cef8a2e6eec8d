// Text in the picture. SVG cannot measure it before it is drawn, so its width is estimated, erring on the wide side.

/** @typedef {[tag: string, attributes: Record<string, string | number>, text?: string]} Shape */

/**
 * The text settings that all drawing functions share.
 *
 * @typedef {object} Pen
 * @property {string} epochWord as the protocol has it: `term` in Raft
 * @property {string} [tag] of the reader's language; English by default
 * @property {number} [minFontSize] the size of the smallest text that can be read, in units
 * @property {number} [configurationHeight] see `Layout`
 */

/** The size of secondary text in units, unless that is too small to read. */
export const SMALL_TEXT = 3;
/** How far the baseline lies below the middle of a line, as a share of the font size. */
export const BASELINE = 0.36;

/**
 * Rounds to two decimals, which is finer than a screen shows and keeps the attributes short.
 *
 * @param {number} value
 */
export const round = (value) => Math.round(value * 100) / 100;

/**
 * @param {string} className
 * @param {string} text
 * @param {number} x
 * @param {number} y the baseline
 * @param {number} size
 * @returns {Shape}
 */
export const textAt = (className, text, x, y, size) => [
  'text',
  { class: className, x: round(x), y: round(y), 'font-size': round(size) },
  text,
];

/** Letters that are not bold take at most this share of their estimated width. */
export const REGULAR_WIDTH = 0.9;

/** Chinese characters and their punctuation. */
const FULL_WIDTH = /[\p{sc=Han}\u3000-\u303f\uff01-\uff60]/u;

/**
 * The width of a letter as a share of the font size. These are the bold letters of DejaVu Sans Condensed, which are
 * wider than those of most system fonts.
 */
const estimateWidth = (/** @type {string} */ letter) => {
  if (" ijlI.,:;'".includes(letter)) return 0.36;
  if ('frt()-'.includes(letter)) return 0.45;
  if (/[a-ln-vx-z\d_?"–äöüß]/.test(letter)) return 0.65;
  // These fill a square even if they are not bold.
  if (FULL_WIDTH.test(letter)) return 1 / REGULAR_WIDTH;
  return /[A-LN-VX-Z=+→✓✗]/.test(letter) ? 0.77 : 1;
};

/** Computed once, because every picture measures many texts. */
const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) => estimateWidth(String.fromCharCode(code)));
const widthOf = (/** @type {string} */ letter) => ASCII_WIDTHS[letter.charCodeAt(0)] ?? estimateWidth(letter);

/**
 * How wide a text is at most, in the unit of its size.
 *
 * @param {string} text
 * @param {number} size
 */
export function textWidth(text, size) {
  let width = 0;
  for (const letter of text) width += widthOf(letter);
  return width * size;
}

/**
 * The largest size up to `size` at which a text fits.
 *
 * @param {string} text
 * @param {number} size
 * @param {number} width
 */
export const fitSize = (text, size, width) => Math.min(size, width / (textWidth(text, 1) || 1));

/** A shorter wording is better than letters that shrink below this share of their size. */
const MIN_SHRINK = 0.75;

/**
 * Cuts a text until it fits with an ellipsis. Empty if not even one letter does.
 *
 * @param {string} text
 * @param {number} size
 * @param {number} width
 */
function shorten(text, size, width) {
  for (const letters = [...text]; letters.length > 0; letters.pop()) {
    const shorter = `${letters.join('')}…`;
    if (textWidth(shorter, size) <= width) return shorter;
  }
  return '';
}

/**
 * Chooses a wording and a font size for a width: the first wording that fits at nearly the wanted size, or else the
 * first that fits at the smallest legible size, or else the beginning of the last one.
 *
 * @param {string[]} texts from long to short; an empty one at the end makes the text optional
 * @param {number} size the wanted one
 * @param {number} width
 * @param {Pick<Pen, 'minFontSize'>} pen
 */
export function fit(texts, size, width, { minFontSize = 0 }) {
  const firstThatFits = (/** @type {number} */ fontSize) => texts.find((text) => textWidth(text, fontSize) <= width);
  const nearlyWanted = Math.max(minFontSize, MIN_SHRINK * size);
  const text =
    firstThatFits(nearlyWanted) ?? firstThatFits(minFontSize) ?? shorten(texts.at(-1) ?? '', minFontSize, width);
  return { text, size: fitSize(text, Math.max(size, minFontSize), width) };
}

/**
 * The best wording that fits, centered on a point. See `fit`.
 *
 * @param {string} className
 * @param {string[]} texts from long to short
 * @param {{ x?: number, y?: number, size?: number, width: number }} place by default, secondary text at the origin
 * @param {Pen} pen
 * @returns {Shape[]} one shape, or none if no text fits
 */
export function label(className, texts, { x = 0, y = 0, size = SMALL_TEXT, width }, pen) {
  const found = fit(texts, size, width, pen);
  return found.text ? [textAt(className, found.text, x, y + BASELINE * found.size, found.size)] : [];
}

/** Chinese has no spaces. A line may end after any character, unless punctuation would then begin the next one. */
const HAN_BREAK = /[\p{sc=Han}，。、：；？！）](?=[\p{sc=Han}（“\w])/gu;

/** @type {Intl.Segmenter | undefined} */
let segmenter;

/**
 * @param {string} text
 * @param {number} at a position between two characters
 */
function isInsideChineseWord(text, at) {
  // Firefox before version 125 cannot find words.
  if (!Intl.Segmenter) return false;
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
  return segmenter.segment(text).containing(at)?.index !== at;
}

/**
 * Splits a text wherever a line may end. A space stays at the start of the next piece.
 *
 * @param {string} text
 * @param {{ keepsWords?: boolean }} [options] whether Chinese words stay whole
 */
export const splitAtBreaks = (text, { keepsWords = false } = {}) =>
  text
    .replace(HAN_BREAK, (sign, at) => (keepsWords && isInsideChineseWord(text, at + sign.length) ? sign : `${sign}\0`))
    .split(/\0|(?= )/);

/**
 * Breaks a label into lines. A word that is too long for a line is cut, or continues on the next if it is Chinese.
 *
 * @param {string} text
 * @param {number} size
 * @param {number} width
 */
export function wrapText(text, size, width) {
  /** @type {string[]} */
  const lines = [];
  const words = splitAtBreaks(text, { keepsWords: true }).flatMap((word) =>
    textWidth(word.trimStart(), size) <= width ? word : splitAtBreaks(word),
  );
  for (const word of words) {
    const longer = `${lines.at(-1)}${word}`;
    if (lines.length > 0 && textWidth(longer, size) <= width) lines[lines.length - 1] = longer;
    else lines.push(fit([word.trimStart()], size, width, { minFontSize: size }).text);
  }
  return lines;
}

/**
 * The size of secondary text, in units.
 *
 * @param {Pick<Pen, 'minFontSize'>} pen
 */
export const smallFontSize = ({ minFontSize = 0 }) => Math.max(SMALL_TEXT, minFontSize);
