// The drawing context for one instant of an animation: the layout, the state and position of each node, and the marks
// (groups of SVG shapes) that have been painted so far. Each node is a column, topped by a disc: its head.

import { changeAt } from './animation.js';
import { findBandOwner } from './counts.js';
import { clamp01, ease, lerp } from './curves.js';
import { columnCenters, columnsLeft, scrollRows } from './layout.js';
import { round } from './text.js';
import { SLIDE_MS, WALL_FADE_IN_MS, WALL_FADE_OUT_MS } from './timing.js';

/** @typedef {import('./animation.js').Animation} Animation */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./picture.js').Mark} Mark */

/** A column that slides farther than this many column widths passes another column. */
const PASSING_DISTANCE = 1.2;
/** How far its head ducks while it passes, in units: a little more than the diameter of a head. */
const DUCK_DEPTH = 15.4;

/**
 * How far the columns have slid to their new places after a network change, from 0 to 1. When partitions heal, the
 * columns wait for the walls to fade out.
 *
 * @param {Canvas['network']} network
 */
function slideProgress({ since, now, before }) {
  const isHealing = now.groups.length < before.groups.length;
  const delay = isHealing ? WALL_FADE_OUT_MS : 0;
  return ease(clamp01((since - delay) / SLIDE_MS));
}

/**
 * The opacity of the walls between partitions. They fade in after the columns have slid apart, and fade out as soon as
 * the network heals.
 *
 * @param {Canvas['network']} network
 */
function wallOpacity({ since, now, before }) {
  const isSplit = now.groups.length > 1;
  const wasSplit = before.groups.length > 1;
  if (isSplit === wasSplit) return isSplit ? 1 : 0;
  if (isSplit) return ease(clamp01((since - SLIDE_MS) / WALL_FADE_IN_MS));
  return 1 - ease(clamp01(since / WALL_FADE_OUT_MS));
}

/**
 * The free width on each side of the columns, while they slide.
 *
 * @param {Layout} layout
 * @param {Canvas['network']} network
 */
function marginOf(layout, network) {
  const share = slideProgress(network);
  const margin = columnsLeft(layout, network.now.groups);
  return share === 1 ? margin : lerp(columnsLeft(layout, network.before.groups), margin, share);
}

/**
 * The centers of the heads, which slide to new places after the network has changed.
 *
 * @param {Layout} layout
 * @param {Canvas['network']} network
 */
function placeHeads(layout, network) {
  const { now, before } = network;
  const share = slideProgress(network);
  const centers = columnCenters(layout, now.groups);
  // How far a head is ducked: 0 at both ends of the slide, and close to 1 for most of the way.
  const duckShare = 1 - (2 * share - 1) ** 4;
  const oldCenters = share === 1 ? centers : columnCenters(layout, before.groups);
  /** @type {Map<string, import('./curves.js').Point>} */
  const heads = new Map();
  for (const [id, endX] of centers) {
    // A new node comes in from the right.
    const startX = oldCenters.get(id) ?? layout.width + layout.columnWidth / 2;
    // A column that passes others ducks under their heads, so that the eye does not lose it.
    const passesOthers = oldCenters.has(id) && Math.abs(endX - startX) > layout.columnWidth * PASSING_DISTANCE;
    const y = layout.headY + (passesOthers ? DUCK_DEPTH * layout.unit * duckShare : 0);
    heads.set(id, { x: lerp(startX, endX, share), y });
  }
  return heads;
}

export class Canvas {
  /** @type {Mark[]} */
  marks = [];
  /** The nodes as they are now. @type {Map<string, import('./frame.js').FrameNode>} */
  nodes = new Map();
  /** The room that the clients and their requests take. @type {import('./boxes.js').Box[]} */
  clientBoxes = [];

  /**
   * Looks up the state of the animation at this time, and positions the nodes.
   *
   * @param {Animation} animation
   * @param {number} time on the clock of the animation
   * @param {Layout} layout
   * @param {import('./picture.js').PictureOptions} options
   */
  constructor(animation, time, layout, options) {
    this.animation = animation;
    this.time = time;
    /** The same at every time of the scene, while `layout` has the rows as they are scrolled now. */
    this.sceneLayout = layout;
    this.layout = scrollRows(layout, animation, time, options.frozenAt);
    this.options = options;
    /** The last frame whose changes have begun. */
    this.frame = changeAt(animation.frames, time).value;
    const { minFontSize, configurationHeight } = layout;
    const { epochWord, tag = 'en' } = options;
    /** @type {import('./text.js').Pen & { tag: string }} */
    this.pen = { epochWord, tag, minFontSize, configurationHeight };
    const { at, value: now, before } = changeAt(animation.network, time);
    // Freezing the picture completes a transition that is under way.
    const isComplete = at <= (options.frozenAt ?? -Infinity);
    /** The last change of the network, and the milliseconds since then. */
    this.network = { since: isComplete ? Infinity : time - at, now, before };
    this.wallOpacity = wallOpacity(this.network);
    /** The free width on each side of the columns, in pixels. */
    this.margin = marginOf(layout, this.network);
    /** The centers of the heads, by the ID of the node. */
    this.heads = placeHeads(layout, this.network);
    for (const [id, track] of animation.nodes) {
      // A node that joins later in the scene has no head yet.
      if (this.heads.has(id)) this.nodes.set(id, changeAt(track, time).value);
    }
    /** Begins the `content` of every mark, so that all are drawn again when the text size or the language changes. */
    this.style = `${layout.minFontSize} ${epochWord} ${tag} `;
  }

  /** @param {Partial<Mark> & Pick<Mark, 'key' | 'layer' | 'content' | 'draw'>} mark */
  add({ key, layer, content, draw, classes = '', transform = '', opacity = 1, thing, hitBox, standsFor }) {
    // Marks that all have the same fields are much faster to make than with a spread.
    content = this.style + content;
    this.marks.push({ key, layer, content, draw, classes, transform, opacity, thing, hitBox, standsFor });
  }

  /**
   * The transform of a mark: its place is in pixels, its shapes are in units.
   *
   * @param {number} x
   * @param {number} y
   * @param {number} [scale]
   */
  transformAt(x, y, scale = 1) {
    return `translate(${round(x)} ${round(y)}) scale(${round(scale * this.layout.unit)})`;
  }

  /**
   * Converts a length to units.
   *
   * @param {number} pixels
   */
  toUnits(pixels) {
    return round(pixels / this.layout.unit);
  }

  /**
   * How far a motion has come, from 0 to 1. One that was under way when the picture froze is complete.
   *
   * @param {number} start
   * @param {number} duration
   */
  progress(start, duration) {
    const { frozenAt = -Infinity } = this.options;
    return start <= frozenAt ? 1 : clamp01((this.time - start) / duration);
  }

  /** To append to the classes of a mark that may show an entry, which is neither dashed nor solid without verdicts. */
  get undecidedClass() {
    return this.animation.hidesVerdicts ? ' undecided' : '';
  }

  get bandOwner() {
    return findBandOwner([...this.nodes.values()]);
  }
}
