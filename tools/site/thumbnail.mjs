// A moment of a story as a small picture, which has only the words that can still be read: names and commands.
//
// It is a part of its page, because an image file would follow the theme of the system in Safari, whatever the reader
// has chosen.
import { findScene } from '../../www/core/model/scene-ids.js';
import { animate } from '../../www/views/stage/animation.js';
import { layoutScene } from '../../www/views/stage/layout.js';
import { drawPicture } from '../../www/views/stage/picture.js';
import { drawMarks, element } from '../../www/views/stage/to-svg.js';

/** @typedef {import('../../www/views/stage/frame.js').Frame} Frame */

/**
 * @typedef {object} Moment
 * @property {string} scene as a link names it; the picture shows its end
 * @property {boolean} [isAsked] whether each server that runs has a box to tick
 */

const ROOM = { width: 400, height: 256, top: 2, bottom: 4 };
const LEFT_OUT = /\b(role|needs|row-number|label-word|bubble)\b/;

/**
 * @param {import('../../www/views/story/recording.js').Recording} recording
 * @param {string} id
 */
export function sceneOf({ title, scenes }, id) {
  const names = scenes.map(({ name }) => name);
  const scene = scenes[findScene(names, id) - 1];
  if (!scene) throw new Error(`"${title}" has no scene ${id}.`);
  return scene;
}

/**
 * Colors tell the epochs apart, and the key and the rows below the logs would be too small to read.
 *
 * @param {Frame[]} frames
 * @returns {Frame[]}
 */
const withFewerWords = (frames) =>
  JSON.parse(JSON.stringify(frames), (key, value) => {
    if (key === 'store' || key === 'commitWords') return undefined;
    return key === 'epoch' && value ? { ...value, text: '' } : value;
  });

/**
 * The stage leaves room for three rows and for words below the heads. Here the rows that there are get it.
 *
 * @param {import('../../www/views/stage/layout.js').Layout} layout
 * @param {number} lastEntry
 */
function withHighRows(layout, lastEntry) {
  const { logBottom, headY, radius, statusHeight, firstRow, rowHeight, unit } = layout;
  const room = logBottom - headY - radius - 0.85 * statusHeight;
  return { ...layout, rowHeight: Math.max(rowHeight, Math.min(7.5 * unit, room / (lastEntry - firstRow + 1))) };
}

/**
 * @param {import('../../www/views/story/recording.js').Recording} recording
 * @param {Moment} moment
 * @param {string} tag of a language
 * @returns {string} an SVG element, which needs www/core/styles/picture.css
 */
export function thumbnail(recording, { scene, isAsked }, tag) {
  const frames = withFewerWords(sceneOf(recording, scene).frames);
  const animation = { ...animate(frames), clients: new Map() };
  const { nodes } = frames[frames.length - 1];
  const layout = withHighRows(layoutScene(frames, animation, ROOM), Math.max(...nodes.map(({ last }) => last)));
  const asked = isAsked ? nodes.filter(({ isUp }) => isUp) : [];
  const { marks } = drawPicture(animation, animation.duration, layout, {
    epochWord: '',
    tag,
    ticks: new Map(asked.map(({ id }) => [id, 'open'])),
  });
  const plain = marks
    .map((mark) => ({ mark, shapes: mark.draw().filter(([, shape]) => !LEFT_OUT.test(String(shape.class))) }))
    .filter(({ shapes }) => shapes.length > 0)
    .map(({ mark, shapes }) => ({ ...mark, draw: () => shapes }));
  const attributes = { class: 'stage-marks', viewBox: `0 0 ${ROOM.width} ${ROOM.height}`, 'aria-hidden': true };
  return element('svg', attributes, drawMarks({ marks: plain }));
}
