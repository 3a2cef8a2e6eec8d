// A scene as an SVG file that needs nothing else: no script, no style sheet, no font. It moves in browsers, also where
// a page may not run scripts, such as in a README on GitHub.
//
// The file contains the scene twice: in motion, and as a still for printers, for programs that know no animations and
// for people who do not want them. Only browsers read its styles, so the still has its colors in attributes, too.

import { oneLine } from '../model/control-characters.js';
import { animate } from './animation.js';
import { findPieces } from './keyframes.js';
import { layoutScene } from './layout.js';
import { LAYERS, drawPicture } from './picture.js';
import { plainStyles } from './plain-styles.js';
import { sentenceShapes } from './sentence.js';
import { drawPiece } from './smil.js';
import { drawMarks, element, escapeXml } from './to-svg.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./picture.js').Picture} Picture */
/**
 * @typedef {{ epoch: string, scenes: { sentence: string, frames: Frame[], look?: import('./animation.js').Look }[] }}
 *   Story `epoch` is the word for it, such as `term`
 */

/**
 * @typedef {object} FileOptions
 * @property {string} css the text of styles/picture-file.css
 * @property {boolean} [isAnimated]
 * @property {string} [theme] `light` or `dark`; otherwise the file follows the settings of the reader
 */

const WIDTH = 800;
const HEIGHT = 450;
const ROOM = { width: WIDTH, height: HEIGHT, top: 0.12 * HEIGHT, bottom: 0.05 * HEIGHT };
/** Milliseconds between two pictures that are compared. */
const STEP = 20;
/** How long the end of a scene stays, in milliseconds: before the next one, and before everything repeats. */
const REST = 2000;
const LAST_REST = 3000;

/**
 * @param {Story} story
 * @param {number | undefined} number of the scene, from 1; without it, the file shows the whole story
 * @param {FileOptions} options
 * @returns {string}
 */
export function pictureFile({ epoch, scenes }, number, { css, isAnimated = false, theme }) {
  const shown = number === undefined ? scenes : [scenes[number - 1]];
  const shots = shown.map(({ sentence, frames, look }) => {
    const animation = animate(frames, look);
    const layout = layoutScene(frames, animation, ROOM);
    const draw = (/** @type {number} */ time, { isStill = false } = {}) => {
      const { marks, ground } = drawPicture(animation, time, layout, { ...look, epochWord: epoch, isStill });
      return { marks: [...marks, sentenceMark(sentence)], ground };
    };
    return { duration: animation.duration, draw, isSteady: look?.isSteady };
  });
  const last = shots[shots.length - 1];
  const classes = theme ? `playground ${theme}` : 'playground';
  const stylesOf = plainStyles(css);
  const paint = (/** @type {string[]} */ ...path) => stylesOf([`svg ${classes}`, 'g stage', ...path]);
  const sky = element('rect', { class: 'sky', width: '100%', height: '100%', ...paint('rect sky') }, '');
  const still = drawMarks(last.draw(last.duration, { isStill: true }), paint);
  const content = isAnimated
    ? `<g class="still">${still}</g><g class="moving" display="none">${drawMotion(shots)}</g>`
    : still;
  const title = oneLine(shown.map(({ sentence }) => sentence).join(' '));
  const size = { width: WIDTH, height: HEIGHT, viewBox: `0 0 ${WIDTH} ${HEIGHT}` };
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', class: classes, role: 'img', ...size },
    `<title>${escapeXml(title)}</title><style>@supports (fill:var(--fill)){${escapeXml(css)}}</style>
${element('g', { class: 'stage', ...paint() }, sky + content)}`,
  );
}

/**
 * @param {string} sentence
 * @returns {import('./picture.js').Mark}
 */
const sentenceMark = (sentence) => ({
  ...{ key: 'sentence', layer: 'hints', classes: 'sentence', transform: '', opacity: 1, content: sentence },
  draw: () => sentenceShapes(sentence, ROOM),
});

/**
 * Scenes one after the other, again and again, as the content of an SVG element.
 *
 * @param {{ duration: number, draw: (time: number) => Picture, isSteady?: boolean }[]} shots a steady one has no rest
 *   after it
 * @param {string} [id] of the ground, if a page has several pictures
 */
export function drawMotion(shots, id = 'ground') {
  /** @type {import('./keyframes.js').Sample[]} */
  const samples = [];
  let start = 0;
  shots.forEach(({ duration, draw, isSteady }, i) => {
    for (let time = 0; time < duration; time += STEP) samples.push({ time: start + time, picture: draw(time) });
    start += duration;
    if (isSteady) return;
    const picture = draw(duration);
    samples.push({ time: start, picture });
    start += i === shots.length - 1 ? LAST_REST : REST;
    // Nothing moves before the next scene.
    samples.push({ time: start - STEP, picture });
  });
  const pieces = findPieces(samples);
  const layers = LAYERS.map((layer) => {
    const content = pieces
      .filter(({ mark }) => mark.layer === layer)
      .map((piece) => drawPiece(piece, start, `in-${id}`));
    return element('g', { id: layer === 'ground' ? id : undefined }, content.join(''));
  });
  return `<mask id="in-${id}" mask-type="alpha" maskUnits="userSpaceOnUse"><use href="#${id}"/></mask>${layers.join('')}`;
}
