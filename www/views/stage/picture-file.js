// A scene as an SVG file that needs nothing else: no script, no style sheet, no font. It moves in browsers, also where
// a page may not run scripts, such as in a README on GitHub.
//
// The file contains the scene twice: in motion, and as a still for printers, for programs that know no animations and
// for people who do not want them. Only browsers read its styles, so the still has its colors in attributes, too.

import { oneLine } from '../../core/model/control-characters.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { animate } from './animation.js';
import { keptAnswers } from './kept-answers.js';
import { findPieces } from './keyframes.js';
import { layoutScene } from './layout.js';
import { LAYERS, drawPicture } from './picture.js';
import { plainStyles } from './plain-styles.js';
import { captionShapes } from './sentence.js';
import { drawPiece } from './smil.js';
import { drawMarks, element, escapeXml } from './to-svg.js';
import { animationEvidence, hidesVerdicts } from './verdicts.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./picture.js').Picture} Picture */
/** @typedef {import('./verdicts.js').Hidden} Hidden */
/** @typedef {import('../../core/texts/by-kind.js').Source} Source */
/** @typedef {{ sentence: string, event?: Source, frames: Frame[], look?: import('./animation.js').Look }} Scene */
/** @typedef {{ epoch: string, scenes: Scene[] }} Story `epoch` is the word for it, such as `term` */

/**
 * A scene that is ready to be drawn at any time.
 *
 * @typedef {object} Clip
 * @property {number} duration
 * @property {(time: number, options?: { isStill?: boolean }) => Picture} draw
 * @property {boolean} [isSteady] whether the next scene follows without a rest
 */

/**
 * @typedef {object} FileOptions
 * @property {string} css the text of core/styles/picture-file.css
 * @property {boolean} [isAnimated]
 * @property {string} [theme] `light` or `dark`; otherwise the file follows the settings of the reader
 * @property {Hidden} [hidden] for a picture that stands beside its question
 * @property {import('../../core/texts/languages.js').Language} [language]
 */

const WIDTH = 800;
const HEIGHT = 450;
const VIEWPORT = { width: WIDTH, height: HEIGHT, top: 0.12 * HEIGHT, bottom: 0.05 * HEIGHT };
/** The motion is sampled at this interval. */
const SAMPLE_MS = 20;
/** How long the end of a scene stays: before the next one, and before everything repeats. */
const REST_MS = 2000;
const LAST_REST_MS = 3000;

/**
 * The text of an SVG file that shows one scene or a whole story, as a still or animated.
 *
 * @param {Story} story
 * @param {number | undefined} number of the scene, from 1; without it, the file shows the whole story
 * @param {FileOptions} options
 * @returns {string}
 */
export function pictureFile({ epoch, scenes }, number, options) {
  const { css, isAnimated = false, theme, hidden = 'nothing', language = ENGLISH } = options;
  const shown = number === undefined ? scenes : [scenes[number - 1]];
  const captionOf = (/** @type {Scene} */ { sentence, event }) => language.translate(sentence, event);
  const clips = shown.map((scene) => {
    const earlier = scenes.slice(0, scenes.indexOf(scene));
    const { frames } = scene;
    const look = { ...scene.look, keptAnswers: keptAnswers(frames, earlier) };
    return clipOf({ sentence: captionOf(scene), frames, look }, { epochWord: epoch, tag: language.tag }, hidden);
  });
  const last = clips[clips.length - 1];
  const classes = theme ? `playground ${theme}` : 'playground';
  const stylesOf = plainStyles(css);
  /** The styles of an element inside the stage as attributes, by the tags and classes that lead to it. */
  const paint = (/** @type {string[]} */ ...path) => stylesOf([`svg ${classes}`, 'g stage', ...path]);
  const sky = element('rect', { class: 'sky', width: '100%', height: '100%', ...paint('rect sky') }, '');
  const still = drawMarks(last.draw(last.duration, { isStill: true }), paint);
  const content = isAnimated
    ? `<g class="still">${still}</g><g class="moving" display="none">${drawMotion(clips)}</g>`
    : still;
  const title = oneLine(shown.map(captionOf).join(' '));
  const size = { width: WIDTH, height: HEIGHT, viewBox: `0 0 ${WIDTH} ${HEIGHT}` };
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', class: classes, role: 'img', ...size },
    `<title>${escapeXml(title)}</title><style>@supports (fill:var(--fill)){${escapeXml(css)}}</style>
${element('g', { class: 'stage', ...paint() }, sky + content)}`,
  );
}

/**
 * Schedules and lays out a scene at the size of the file, so that it can be drawn with its caption at any time.
 *
 * @param {Scene} scene
 * @param {Pick<import('./picture.js').PictureOptions, 'epochWord' | 'tag'>} words
 * @param {Hidden} hidden
 * @returns {Clip}
 */
function clipOf({ sentence, frames, look }, words, hidden) {
  const animation = animationEvidence(animate(frames, look), hidden);
  const layout = layoutScene(frames, animation, { ...VIEWPORT, hasQuestion: hidesVerdicts(hidden) });
  return {
    duration: animation.duration,
    isSteady: look?.isSteady,
    draw(time, { isStill = false } = {}) {
      const { marks } = drawPicture(animation, time, layout, { ...look, ...words, isStill });
      return { marks: [...marks, captionMark(sentence)] };
    },
  };
}

/**
 * The caption of a scene as a mark of the picture.
 *
 * @param {string} sentence
 * @returns {import('./picture.js').Mark}
 */
const captionMark = (sentence) => ({
  key: 'sentence',
  layer: 'hints',
  classes: 'sentence',
  transform: '',
  opacity: 1,
  content: sentence,
  draw: () => captionShapes(sentence, VIEWPORT),
});

/**
 * Samples the scenes one after the other, and returns SVG markup that plays them in an endless loop.
 *
 * @param {Clip[]} clips
 */
export function drawMotion(clips) {
  /** @type {import('./keyframes.js').Sample[]} */
  const samples = [];
  let start = 0;
  clips.forEach(({ duration, draw, isSteady }, i) => {
    for (let time = 0; time < duration; time += SAMPLE_MS) samples.push({ time: start + time, picture: draw(time) });
    start += duration;
    if (isSteady) return;
    const picture = draw(duration);
    samples.push({ time: start, picture });
    start += i === clips.length - 1 ? LAST_REST_MS : REST_MS;
    // Without this sample, the picture would drift toward the next scene during the whole rest.
    samples.push({ time: start - SAMPLE_MS, picture });
  });
  const total = start;
  const pieces = findPieces(samples);
  const backToFront = LAYERS.flatMap((layer) => pieces.filter(({ mark }) => mark.layer === layer));
  return backToFront.map((piece) => drawPiece(piece, total)).join('');
}
