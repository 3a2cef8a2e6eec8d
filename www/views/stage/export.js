// The figure as a file: an SVG that needs no style sheet, or a PNG.

import { showControls } from '../../core/model/control-characters.js';
import { createSvg } from '../../core/widgets/svg.js';
import { captionShapes } from './sentence.js';

/** The properties that style sheets give to the figure. */
const PROPERTIES = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'opacity',
  'visibility',
  'font-family',
  'font-size',
  'font-weight',
  'text-anchor',
];

/** Attributes that mean something only in the page, with its styles, scripts and focus. */
const PAGE_ATTRIBUTES = [
  'class',
  'data-key',
  'role',
  'tabindex',
  'aria-haspopup',
  'aria-label',
  'aria-owns',
  'aria-hidden',
  'style',
];

/**
 * Turns the styles of a picture into attributes of its copy.
 *
 * @param {Element} from in the page
 * @param {Element} to a deep clone of it
 */
export function copyStyles(from, to) {
  const style = getComputedStyle(from);
  for (const name of PROPERTIES) {
    const value = style.getPropertyValue(name);
    if (value) to.setAttribute(name, value);
  }
  for (const name of PAGE_ATTRIBUTES) to.removeAttribute(name);
  [...from.children].forEach((child, i) => copyStyles(child, to.children[i]));
}

/**
 * The figure as it looks now, with its caption. Programs and pages without our styles show it in the same way.
 *
 * @param {HTMLElement} root contains the caption and the stage
 * @returns {{ text: string, width: number, height: number }}
 */
export function exportSvg(root) {
  const stage = /** @type {HTMLElement} */ (root.querySelector('.stage'));
  const figure = /** @type {SVGSVGElement} */ (stage.querySelector('svg'));
  const { clientWidth: width, clientHeight: height } = stage;
  const copy = /** @type {SVGSVGElement} */ (figure.cloneNode(true));
  copyStyles(figure, copy);

  // In the page, the caption is HTML that lies over the upper padding of the stage.
  const sentence = /** @type {HTMLElement} */ (root.querySelector('.sentence'));
  const { fontFamily, color } = getComputedStyle(sentence);
  const text = createSvg('g', { 'text-anchor': 'middle', 'font-family': fontFamily, 'font-weight': 700, fill: color });
  const top = parseFloat(getComputedStyle(stage).paddingTop);
  for (const [tag, attributes, line = ''] of captionShapes(sentence.textContent ?? '', { width, height, top })) {
    const element = createSvg(tag, attributes);
    element.textContent = line;
    text.append(element);
  }

  const background = createSvg('rect', { width, height, fill: getComputedStyle(stage).backgroundColor });
  copy.prepend(background);
  copy.append(text);
  for (const [name, value] of Object.entries({ width, height, viewBox: `0 0 ${width} ${height}` })) {
    copy.setAttribute(name, String(value));
  }
  return { text: showControls(new XMLSerializer().serializeToString(copy)), width, height };
}

/**
 * Rasterizes an exported SVG as a PNG.
 *
 * @param {ReturnType<typeof exportSvg>} picture
 * @param {number} [scale] pixels for each unit
 * @returns {Promise<Blob>}
 */
export async function toPng({ text, width, height }, scale = 2) {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(text)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  Object.assign(canvas, { width: width * scale, height: height * scale });
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((done, fail) => canvas.toBlob((blob) => (blob ? done(blob) : fail(new Error('no picture')))));
}
