// What all parts of one diagram share: where lanes and positions are, which room the labels have taken, and the marks
// so far. Lengths are in pixels of a diagram whose text is 12 high.

import { localName } from '../../core/model/names.js';
import { round, textAt, textWidth } from '../stage/text.js';

/** @typedef {import('./step-graph.js').StepGraph} StepGraph */
/** @typedef {import('./step-graph.js').Step} Step */
/** @typedef {import('../../core/widgets/svg.js').Shape} Shape */
/** @typedef {import('../../core/widgets/svg.js').Mark & { transform: string, opacity: number }} Mark */
/** @typedef {Pick<import('./camera.js').Camera, 'left' | 'span' | 'now' | 'end'>} Viewpoint */
/**
 * A line that selects a step.
 *
 * @typedef {{ step: Step, x1: number, y1: number, x2: number, y2: number }} Target
 */

/**
 * @typedef {object} Options
 * @property {number} width
 * @property {number} height
 * @property {string[]} clients those with a lane
 * @property {string} tag of the reader's language
 * @property {{ epoch: string, main_timer?: string }} vocabulary
 * @property {boolean} showsHeartbeats
 * @property {import('../stage/frame.js').FrameNode[]} [heads] at the playhead, where they know more than a lane
 * @property {import('./step-graph.js').Causes} [causes] of the selected step, if there is one
 */

export const TEXT = 12;
/** From the middle of a line of text down to its baseline. */
export const BASELINE = 4;
/** The room for notes above the lanes. */
export const TOP = 18;
/** The height of the footer. */
export const FOOTER = 46;
export const MIN_LANE = 22;
const MAX_LANE = 84;
const MIN_GUTTER = 40;
const MAX_HEAD_RADIUS = 19;
/** A name is written on its head only if it is this short and the head is this large, and otherwise beside it. */
const MAX_LETTERS_ON_HEAD = 3;
const MIN_RADIUS_FOR_NAME = 11;

/** The pixels in a unit of the stage's marks, at which their text is large enough. */
export const UNIT = 3.2;
export const PEN = { epochWord: '', minFontSize: 11 / UNIT };

export class Canvas {
  /** @type {Mark[]} */
  marks = [];
  /** @type {Target[]} */
  targets = [];
  /** The epochs that some lane names already, such as `term 2`. @type {Set<string>} */
  namedEpochs = new Set();
  /** The room that labels have taken. @type {{ left: number, right: number, top: number, bottom: number }[]} */
  #taken = [];
  /** The middle of each lane. @type {Map<string, number>} */
  #ys;

  /**
   * @param {StepGraph} graph
   * @param {Viewpoint} camera
   * @param {Options} options
   */
  constructor(graph, camera, options) {
    this.graph = graph;
    this.camera = camera;
    this.options = options;

    const ids = [...options.clients, ...graph.lanes.keys()];
    /** The upper edge of the footer. */
    this.floor = options.height - FOOTER;
    this.laneHeight = Math.min(MAX_LANE, (this.floor - TOP) / ids.length);
    const top = (TOP + this.floor - ids.length * this.laneHeight) / 2;
    // A lane lies a little below the middle of its room, since its notes stand above it.
    this.#ys = new Map(ids.map((id, i) => [id, Math.round(top + (i + 0.55) * this.laneHeight)]));

    this.headRadius = Math.min(MAX_HEAD_RADIUS, this.laneHeight * 0.31);
    const englishNames = [...graph.lanes.values()].map(([{ card }]) => card.name);
    const names = englishNames.map((name) => localName(name, options.tag));
    // A Chinese name has few characters, but fits on a head no better than the English one.
    this.hasNamesBeside =
      this.headRadius < MIN_RADIUS_FOR_NAME || englishNames.some((name) => name.length > MAX_LETTERS_ON_HEAD);
    const nameWidth = this.hasNamesBeside ? Math.max(...names.map((name) => textWidth(name, TEXT))) + 8 : 0;
    const nodeWidth = 2 * this.headRadius + nameWidth + 14;
    const clientWidths = options.clients.map((id) => textWidth(this.clientName(id), TEXT) + 28);
    /** The width of the strip on the left, which has the heads and the names and does not scroll. */
    this.gutter = Math.round(Math.max(MIN_GUTTER, nodeWidth, ...clientWidths));
    /** The pixels for each unit of position; see step-graph.js. */
    this.scale = (options.width - this.gutter) / camera.span;
  }

  /** @param {number} position */
  x(position) {
    // Both are rounded apart, so that scrolling changes no length, and no shape is drawn again.
    return round(this.gutter + round(position * this.scale) - round(this.camera.left * this.scale));
  }

  /**
   * The middle of the lane of a node or a client.
   *
   * @param {string} id
   */
  y(id) {
    return this.#ys.get(id) ?? 0;
  }

  /** @param {string} id */
  clientName(id) {
    return localName(id, this.options.tag);
  }

  /**
   * Adds a mark whose shapes have their origin at `x` and `y`.
   *
   * @param {{ layer: string, key: string, classes?: string, x?: number, y?: number, scale?: number }} mark
   * @param {Shape[]} shapes
   */
  add({ layer, key, classes = '', x = 0, y = 0, scale }, shapes) {
    const transform = `translate(${round(x)} ${round(y)})${scale ? ` scale(${round(scale)})` : ''}`;
    const content = JSON.stringify(shapes);
    this.marks.push({ key, layer, classes, transform, opacity: 1, content, draw: () => shapes });
  }

  /**
   * Takes the room for a label, if it is free and in sight. So labels that are painted earlier win.
   *
   * @param {number} left
   * @param {number} y its middle
   * @param {number} width
   * @param {number} [height]
   * @returns {boolean} whether the label may be painted
   */
  claim(left, y, width, height = TEXT + 1) {
    const right = left + width;
    const top = y - height / 2;
    const bottom = y + height / 2;
    if (left < this.gutter || right > this.options.width) return false;
    const isTaken = this.#taken.some(
      (box) => left < box.right && box.left < right && top < box.bottom && box.top < bottom,
    );
    if (!isTaken) this.#taken.push({ left, right, top, bottom });
    return !isTaken;
  }

  /**
   * Adds a text, unless it has no room.
   *
   * @param {{ key: string, classes?: string, x: number, y: number }} mark with the middle of the text's left edge
   * @param {string} text
   * @returns {boolean} whether it had room
   */
  addNote(mark, text) {
    const hasRoom = this.claim(mark.x, mark.y, textWidth(text, TEXT));
    if (hasRoom) this.add({ ...mark, layer: 'notes' }, [textAt('note start', text, 0, BASELINE, TEXT)]);
    return hasRoom;
  }

  /**
   * The class of what happens at a process in a step: `pale` if another step is selected and this is no cause of it.
   *
   * @param {string} id
   * @param {Step} step
   */
  shade(id, step) {
    const { causes } = this.options;
    if (!causes || step === causes.step) return '';
    const lastCause = causes.upTo.get(id)?.number ?? -1;
    return step.number > lastCause ? 'pale' : '';
  }
}
