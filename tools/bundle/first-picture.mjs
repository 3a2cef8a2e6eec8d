// Records what the front page shows until the modules of the page have loaded: a round of heartbeats of its real run,
// as SVG with keyframes. www/shell/front-page/recording.js plays it, again and again.
import { NUMBER, TRANSFORMS } from '../../www/shell/front-page/recording.js';
import { animate } from '../../www/views/stage/animation.js';
import { pointAt } from '../../www/views/stage/curves.js';
import { corners, findPieces } from '../../www/views/stage/keyframes.js';
import { layoutScene } from '../../www/views/stage/layout.js';
import { paintHints } from '../../www/views/stage/paint-hints.js';
import { LAYERS, drawPicture } from '../../www/views/stage/picture.js';
import { element, escapeXml } from '../../www/views/stage/to-svg.js';
import { FIRST_ACTIONS } from '../../www/shell/front-page/first-actions.js';
import { frontPageTexts } from '../../www/shell/front-page/texts.js';
import { recordFrontPage } from './recordings.mjs';
import { openWasm } from '../shared/simulation.mjs';

/** @typedef {import('../../www/views/stage/picture.js').Mark} Mark */

/** shell/front-page/styles/front-page.css gives the live figure the same shapes. */
const ROOMS = {
  wide: { width: 1280, height: 680, top: 136, bottom: 0 },
  tall: { width: 390, height: 760, top: 315, bottom: 0 },
};
/** Milliseconds between two pictures that are compared. */
const STEP = 40;
/** How far a message may be off its way, in pixels. */
const TOLERANCE = 1.5;

/**
 * The marks of all variants. Those that differ get the classes of their variant.
 *
 * @param {{ classes: string, marks: Mark[] }[]} variants
 */
function merge(variants) {
  return variants[0].marks.flatMap((mark) => {
    const forms = variants.map(({ marks }) => marks.find(({ key }) => key === mark.key) ?? mark);
    const drawn = forms.map((form) => JSON.stringify([form.transform, form.draw()]));
    if (drawn.every((each) => each === drawn[0])) return [mark];
    const all = forms.map((form, i) => {
      // Only the callout depends on the pointer.
      const classes = mark.key === 'callout' ? variants[i].classes : variants[i].classes.split(' ')[0];
      return /** @type {const} */ ([
        classes,
        { ...form, key: `${mark.key} ${classes}`, classes: `${form.classes} ${classes}` },
      ]);
    });
    return [...new Map(all).values()];
  });
}

/**
 * The path of a message as one dash that grows along its whole way. Curves that change would be most of the page.
 *
 * @param {Mark} mark
 * @param {Map<string, unknown>} ways of the paths so far: at its start, all of a path lies ahead
 * @returns {Mark}
 */
function withFixedPath(mark, ways) {
  if (!mark.key.startsWith('path ')) return mark;
  const [[, behind], [, ahead]] = mark.draw();
  if (!ways.has(mark.key)) ways.set(mark.key, ahead.d);
  const d = String(ways.get(mark.key));
  const numbers = (String(behind.d).match(NUMBER) ?? []).map(Number);
  const curve = /** @type {any} */ ([0, 2, 4, 6].map((i) => ({ x: numbers[i], y: numbers[i + 1] })));
  const points = Array.from({ length: 21 }, (_, i) => pointAt(curve, i / 20));
  const length = points.slice(1).reduce((sum, { x, y }, i) => sum + Math.hypot(x - points[i].x, y - points[i].y), 0);
  const dash = { ...behind, d, 'stroke-dasharray': `${Math.round(length)} 9999` };
  return {
    ...mark,
    draw: () => [
      ['path', dash],
      ['path', { ...ahead, d }],
    ],
  };
}

/** @param {string} text */
const inWholePixels = (text) => text.replace(NUMBER, (number) => String(Math.round(Number(number))));

/**
 * Fewer keyframes, in whole pixels.
 *
 * @param {import('../../www/views/stage/keyframes.js').Keyframe[]} track
 */
function coarsen(track) {
  const numbers = track.map(({ text }) => (text.match(NUMBER) ?? []).map(Number));
  return corners(track, numbers, TOLERANCE).map((i) => ({
    time: track[i].time,
    text: inWholePixels(track[i].text),
  }));
}

/**
 * The keyframes of the attributes that change.
 *
 * @param {[string, import('../../www/views/stage/keyframes.js').Keyframe[]][]} tracks
 */
function tracksAttribute(tracks) {
  const moves = (/** @type {(typeof tracks)[0]} */ [, track]) => track.length > 1;
  const hasMovingTransform = tracks.some((each) => TRANSFORMS.includes(each[0]) && moves(each));
  const kept = tracks.filter((each) => moves(each) || (hasMovingTransform && TRANSFORMS.includes(each[0])));
  const entries = kept.map(([name, track]) => [
    name,
    (name === 'translate' ? coarsen(track) : track).map(({ time, text }) => [time, text]),
  ]);
  return entries.length > 0 ? { 'data-tracks': JSON.stringify(Object.fromEntries(entries)) } : {};
}

/** @param {import('../../www/views/stage/keyframes.js').Piece} piece */
function drawPiece({ mark, shapes, spans, tracks }) {
  const content = shapes.map(([tag, attributes, text = ''], i) => {
    const own = Object.keys(attributes).filter((name) => tracks.has(`${i} ${name}`));
    const moving = tracksAttribute(own.map((name) => [name, tracks.get(`${i} ${name}`) ?? []]));
    return element(tag, { ...attributes, ...moving }, escapeXml(text));
  });
  const display = [
    ...(spans[0].from > 0 ? [{ time: 0, text: 'none' }] : []),
    ...spans.flatMap(({ from, until }) => [
      { time: from, text: 'inline' },
      ...(until < Infinity ? [{ time: until, text: 'none' }] : []),
    ]),
  ];
  const own = [...tracks].filter(([name]) => !/^\d/.test(name));
  const isLeader = /\bhead\b.*\bcrown\b/.test(mark.classes);
  const attributes = {
    class: mark.classes,
    transform: mark.transform.replace(/translate\(.*?\)/, inWholePixels),
    opacity: mark.opacity === 1 ? undefined : mark.opacity,
    display: spans[0].from > 0 ? 'none' : undefined,
    'data-do': isLeader || mark.key.startsWith('callout') ? 'crash' : undefined,
    ...tracksAttribute([...own, ['display', display]]),
  };
  return element('g', attributes, content.join(''));
}

/**
 * @param {string} from the page's sources
 * @param {string} tag of a language
 * @returns {Promise<string>} HTML with a picture for wide screens, and one for tall ones
 */
export async function recordFirstPicture(from, tag) {
  const { scenes, epoch } = await recordFrontPage(await openWasm(from), FIRST_ACTIONS[0]);
  const [{ frames }] = scenes;
  const look = { paintMore: paintHints, isSteady: true, showsClient: true, hasLabels: true };
  const animation = animate(frames, look);
  const variants = [false, true].map((isTouch) => {
    const callout = frontPageTexts(tag).callout({ isTouch });
    const classes = `if-${isTouch ? 'touch' : 'mouse'}`;
    return { classes, options: { ...look, callout, tag, epochWord: epoch } };
  });
  const pictures = Object.entries(ROOMS).map(([name, room]) => {
    const layout = layoutScene(frames, animation, room);
    const ways = new Map();
    const samples = Array.from({ length: Math.ceil(animation.duration / STEP) }, (_, i) => {
      const draw = (/** @type {(typeof variants)[0]} */ { classes, options }) => ({
        classes,
        ...drawPicture(animation, i * STEP, layout, options),
      });
      return {
        time: i * STEP,
        picture: { marks: merge(variants.map(draw)).map((mark) => withFixedPath(mark, ways)) },
      };
    });
    const pieces = findPieces(samples);
    const content = LAYERS.flatMap((layer) => pieces.filter(({ mark }) => mark.layer === layer).map(drawPiece));
    const attributes = { class: name, viewBox: `0 0 ${room.width} ${room.height}`, 'aria-hidden': 'true' };
    return element('svg', attributes, content.join(''));
  });
  const words = `<p class="visually-hidden">${escapeXml(frontPageTexts(tag).picture)}</p>`;
  return `<div class="hero-recording" data-duration="${Math.round(animation.duration)}">${words}${pictures.join('')}</div>`;
}
