// Follows the theme of the page around the element, also when the reader switches it.

import { ancestorsOf } from './ancestors.js';
import { sizeBoxOf } from './shadow-root.js';

/** Text that is lighter than this is hard to read on white, so it is meant for a dark background. */
const LIGHT_TEXT = 0.7;
/** Only text this light can overrule a background, because light pages use gray text too. */
const WHITE_TEXT = 0.85;
const POLL_MS = 250;

/**
 * How light the first color in a computed style is. Browsers compute every notation to one of these few functions.
 *
 * @param {string} value such as `oklch(0.2 0.04 265)`, or a gradient
 * @returns {number | undefined} from 0 to 1; undefined if there is no color, or it is mostly transparent
 */
export function lightnessOf(value) {
  const match = /\b(rgba?|(?:ok)?(?:lab|lch)|color)\((.*?)\)/.exec(value);
  if (!match) return undefined;
  const words = match[2].split(/[\s,/]+/);
  const space = match[1] === 'color' ? String(words.shift()) : match[1];
  // A channel can be `none`.
  const [first, second, third, alpha = 1] = words.map((word) => Number(word) || 0);
  if (alpha < 0.5) return undefined;

  if (space.startsWith('ok')) return first;
  if (['lab', 'lch'].includes(space)) return first / 100;
  const mean = 0.3 * first + 0.6 * second + 0.1 * third;
  if (space.startsWith('rgb')) return mean / 255;
  // The square root approximates the gamma curve that the other color spaces include.
  return /linear|xyz/.test(space) ? Math.sqrt(mean) : mean;
}

/**
 * The figure's own background decides, or else the nearest one behind it. If that is a photo, or there is none, the
 * page's text color and color scheme do.
 *
 * @param {HTMLElement} element
 */
function isOnDarkPage(element) {
  const { color, colorScheme } = getComputedStyle(element);
  const textLightness = lightnessOf(color) ?? 0;
  const sizeBox = sizeBoxOf(element);
  for (const box of [sizeBox, ...ancestorsOf(element)]) {
    const { backgroundColor, backgroundImage, color: boxColor } = getComputedStyle(box);
    // If the text turns white only inside this box, then something dark covers it, such as an overlay or a video.
    const isCovered = box !== sizeBox && textLightness > WHITE_TEXT && boxColor !== color;
    if (isCovered) return true;

    // A gradient on top of a color is often only a pattern, such as dots.
    const lightness = lightnessOf(backgroundColor) ?? lightnessOf(backgroundImage);
    if (lightness !== undefined) return lightness < 0.5;
    if (backgroundImage.includes('url(')) break;
  }

  const hasLightText = textLightness > LIGHT_TEXT;
  const usesLightScheme = colorScheme.includes('light') && !matchMedia('(prefers-color-scheme: dark)').matches;
  return hasLightText || (colorScheme.includes('dark') && !usesLightScheme);
}

export class HostTheme {
  #element;
  #onChange;
  #observer = new MutationObserver(() => this.#update());
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer;
  /** `light` or `dark`. */
  name = '';

  /**
   * @param {HTMLElement} element
   * @param {(name: string) => void} onChange
   */
  constructor(element, onChange) {
    this.#element = element;
    this.#onChange = onChange;
    // Most pages switch their theme with a class or another attribute, and the figure follows in the same frame.
    for (const each of [element, ...ancestorsOf(element)]) this.#observer.observe(each, { attributes: true });
    this.#update();
  }

  /**
   * A transition, a media query or another style sheet can change the colors too. No event covers them all, so a
   * visible figure polls.
   *
   * @param {boolean} isVisible
   */
  setVisible(isVisible) {
    clearInterval(this.#timer);
    if (!isVisible) return;
    this.#timer = setInterval(() => this.#update(), POLL_MS);
    this.#update();
  }

  #update() {
    let name = this.#element.getAttribute('theme');
    if (name !== 'light' && name !== 'dark') name = isOnDarkPage(this.#element) ? 'dark' : 'light';
    if (name === this.name) return;
    this.name = name;
    this.#onChange(name);
  }

  destroy() {
    clearInterval(this.#timer);
    this.#observer.disconnect();
  }
}
