// Text in the picture. SVG cannot measure it before it is drawn, so its width is estimated, and rather too high.

/** @typedef {[tag: string, attributes: Record<string, string | number>, text?: string]} Shape */

/**
 * How the words of a mark are written.
 *
 * @typedef {object} Pen
 * @property {string} epochWord `term` in Raft
 * @property {(text: string) => string} [translate]
 * @property {number} [min] the size of the smallest text that can be read, in units
 */

/** @param {number} value */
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

/** Bold letters of DejaVu Sans Condensed, which are wider than those of most system fonts. */
const estimate = (/** @type {string} */ letter) => {
  if (" ijlI.,:;'".includes(letter)) return 0.36;
  if ('frt()-'.includes(letter)) return 0.45;
  if (/[a-ln-vx-z\d_?"–äöüß]/.test(letter)) return 0.65;
  return /[A-LN-VX-Z=+→✓✗]/.test(letter) ? 0.77 : 1;
};

const ASCII = Array.from({ length: 128 }, (_, code) => estimate(String.fromCharCode(code)));
const widthOf = (/** @type {string} */ letter) => ASCII[letter.charCodeAt(0)] ?? estimate(letter);

/**
 * How wide a text is at most, in the unit of its size.
 *
 * @param {string} text
 * @param {number} size
 */
export const textWidth = (text, size) => [...text].reduce((sum, letter) => sum + widthOf(letter), 0) * size;

/**
 * The largest size up to `size` at which a text fits.
 *
 * @param {string} text
 * @param {number} size
 * @param {number} width
 */
export const fitSize = (text, size, width) => Math.min(size, width / (textWidth(text, 1) || 1));

/** A shorter wording is better than letters that shrink by more than this. */
const SHRINK = 0.75;

/**
 * The first wording that fits and can be read. If none does, the last one loses its end.
 *
 * @param {string[]} texts from long to short; an empty one at the end makes the text optional
 * @param {number} size
 * @param {number} width
 * @param {Pen} pen
 */
export function fit(texts, size, width, { min = 0 }) {
  const wanted = Math.max(size, min);
  const fits = (/** @type {string} */ text, least = min) => textWidth(text, least) <= width;
  let text = texts.find((each) => fits(each, Math.max(min, SHRINK * size))) ?? texts.find((each) => fits(each));
  for (const letters = [...(texts.at(-1) ?? '')]; text === undefined; letters.pop()) {
    if (letters.length === 0) text = '';
    else if (fits(`${letters.join('')}…`)) text = `${letters.join('')}…`;
  }
  return { text, size: fitSize(text, wanted, width) };
}

/**
 * A text around a point. See `fit`.
 *
 * @param {string} className
 * @param {string[]} texts
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {number} width
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function label(className, texts, x, y, size, width, pen) {
  const found = fit(texts, size, width, pen);
  return found.text ? [textAt(className, found.text, x, y + 0.36 * found.size, found.size)] : [];
}

/**
 * The size of secondary text, in units.
 *
 * @param {Pick<Pen, 'min'>} pen
 */
export const smallSize = ({ min = 0 }) => Math.max(3, min);

/**
 * A word of the picture in the reader's language.
 *
 * @param {Pen} pen
 * @param {string} text
 */
export const say = ({ translate }, text) => translate?.(text) ?? text;

/**
 * `term 2` and `t2`.
 *
 * @param {{ text: string } | undefined} epoch
 * @param {Pen} pen
 */
export const epochTexts = (epoch, { epochWord }) =>
  epoch?.text ? [`${epochWord} ${epoch.text}`, `${epochWord.charAt(0)}${epoch.text}`] : [];
