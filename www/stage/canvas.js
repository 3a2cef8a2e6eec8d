// What all parts of a picture share at one time: where the nodes stand, and the marks so far.

import { SLIDE, changeAt } from './animation.js';
import { clamp, ease, mix } from './curves.js';
import { columnCenters, scrollRows } from './layout.js';
import { round } from './text.js';

/** @typedef {import('./animation.js').Animation} Animation */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./picture.js').Mark} Mark */

export class Canvas {
  /** @type {Mark[]} */
  marks = [];
  /** The centers of the heads. @type {Map<string, import('./curves.js').Point>} */
  heads = new Map();
  /** The nodes as they are now. @type {Map<string, import('./frame.js').FrameNode>} */
  nodes = new Map();
  /** The room that the clients and their requests take. @type {import('./routes.js').Box[]} */
  clientBoxes = [];
  /** The messages that no other may cover. @type {[box: import('./routes.js').Box, label: string][]} */
  messages = [];

  /**
   * @param {Animation} animation
   * @param {number} time on the clock of the animation
   * @param {Layout} layout
   * @param {import('./picture.js').PictureOptions} options
   */
  constructor(animation, time, layout, options) {
    this.animation = animation;
    this.time = time;
    this.sceneLayout = layout;
    this.layout = scrollRows(layout, animation, time);
    this.options = options;
    /** @type {import('./text.js').Pen} */
    this.pen = { epochWord: options.epochWord, translate: options.translate, min: layout.minText };
    const { at, value: now, before } = changeAt(animation.network, time);
    this.network = { since: time - at, now, before };
    const heals = now.groups.length < before.groups.length;
    const share = ease(clamp((time - at - (heals ? 700 : 0)) / SLIDE));
    const from = columnCenters(layout, before.groups);
    const to = columnCenters(layout, now.groups);
    for (const [id, x] of to) {
      // A new node comes in from the right.
      const start = from.get(id) ?? layout.width + layout.columnWidth / 2;
      // A column that passes others ducks under their heads, so that the eye does not lose it.
      const ducks = from.has(id) && Math.abs(x - start) > layout.columnWidth * 1.2;
      const y = layout.headY + (ducks ? 15.4 * layout.u * (1 - (2 * share - 1) ** 4) : 0);
      this.heads.set(id, { x: mix(start, x, share), y });
    }
    for (const [id, track] of animation.nodes) if (to.has(id)) this.nodes.set(id, changeAt(track, time).value);
    this.style = `${layout.minText} ${options.epochWord} `;
  }

  /** @param {Partial<Mark> & Pick<Mark, 'key' | 'layer' | 'content' | 'draw'>} mark */
  add({ key, layer, content, draw, classes = '', transform = '', opacity = 1, thing, standsFor }) {
    // Marks that all have the same fields are much faster to make than with a spread.
    this.marks.push({ key, layer, content: this.style + content, draw, classes, transform, opacity, thing, standsFor });
  }

  /**
   * The transform of a mark: its place is in pixels, its shapes are in units.
   *
   * @param {number} x
   * @param {number} y
   * @param {number} [scale]
   */
  at(x, y, scale = 1) {
    return `translate(${round(x)} ${round(y)}) scale(${round(scale * this.layout.u)})`;
  }

  /** @param {number} pixels */
  units(pixels) {
    return round(pixels / this.layout.u);
  }

  /** The node whose two majorities are drawn as bands. Bands cross the other columns, so no other node may count. */
  get bandOwner() {
    const counting = [...this.nodes.values()].filter(({ counts }) => counts.length > 0);
    return counting.length === 1 && counting[0].counts.length > 1 && this.nodes.size > 2 ? counting[0] : undefined;
  }
}
