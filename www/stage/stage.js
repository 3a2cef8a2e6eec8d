// The figure of the stage: it draws one scene at a time, and handles size, selection, pointers and keys.
//
// It knows neither panels nor pages nor the simulation: only frames, which a live run or a file can produce.
//
// A scene becomes a picture in four steps:
// 1. frame.js makes a frame from the view after each step of the simulation.
// 2. animation.js gives each frame a time, so that a message flies equally long whatever its latency is.
// 3. layout.js places the nodes and their logs.
// 4. picture.js computes the shapes of one moment with the files paint-*.js, and ui/svg.js changes the elements that
//    differ.
//
// The picture depends only on the frames and the time, so going back needs no simulation, and a test can check any
// moment without a browser. picture-file.js writes the same scene as a file, and scene-table.js as a table.

import { detectLongPress } from '../ui/long-press.js';
import { watchSize } from '../ui/resize.js';
import { SvgRenderer, createSvg, updateAttribute } from '../ui/svg.js';
import { animate, changeAt } from './animation.js';
import { groupsAfterDrop, listenToDrags } from './drag.js';
import { layoutScene } from './layout.js';
import { LAYERS, drawPicture } from './picture.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./animation.js').Animation} Animation */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./picture.js').Mark} Mark */
/** @typedef {import('./animation.js').Look} Look */
/**
 * What can be selected.
 *
 * @typedef {NonNullable<Mark['thing']>} Thing
 */

/**
 * @typedef {object} StageHandlers
 * @property {(thing: Thing | undefined, how: { opensMenu: boolean }) => void} onSelect
 * @property {(thing: Thing, at: { x: number, y: number }) => void} onMenu
 * @property {(thing: Thing) => string} [labelOf] the accessible name of a thing. Without it, the figure is a picture: a
 *   click opens no menu, and screen readers read only the table of the scene.
 * @property {(groups: string[][]) => void} [onPartition] after a node was dragged to another place
 */

/** The `button` of a mouse event. The menu key also causes `contextmenu`, but has another value and no useful place. */
const RIGHT_BUTTON = 2;

/** Makes the IDs of the clip paths unique in a page with several stages. */
let stageCount = 0;

export class Stage {
  #host;
  #handlers;
  #svg;
  /** @type {SvgRenderer<Mark>} */
  #renderer;
  #clipId = `stage-ground-${(stageCount += 1)}`;
  /** The outline of the ground, inside the clip path. */
  #ground = createSvg('path', {});
  #epochWord = '';
  /** @type {Frame[]} */
  #frames = [];
  /** @type {Animation | undefined} */
  #animation;
  /** Undefined after the scene or the size has changed, until the next drawing. @type {Layout | undefined} */
  #layout;
  #size = { width: 0, height: 0 };
  #time = 0;
  #isStill = false;
  /** The key of the mark that is highlighted. @type {string | undefined} */
  #selected;
  /** @type {Look} */
  look = {};
  /** The marks of a question on the nodes. @type {Map<string, import('./shapes.js').Tick>} */
  ticks = new Map();
  /** Translates the words in the picture. */
  translate = (/** @type {string} */ text) => text;

  /**
   * @param {HTMLElement} host its padding is the room for the sentence and the buttons
   * @param {StageHandlers} handlers
   * @param {AbortSignal} signal
   */
  constructor(host, handlers, signal) {
    this.#host = host;
    this.#handlers = handlers;
    /** @type {Record<string, string>} */
    const attributes = handlers.labelOf ? { role: 'group', tabindex: '-1' } : { 'aria-hidden': 'true' };
    this.#svg = /** @type {SVGSVGElement} */ (createSvg('svg', { class: 'stage-figure', ...attributes }));
    this.#renderer = new SvgRenderer(this.#svg, {
      layers: LAYERS,
      classPrefix: 'stage-',
      readLayers: handlers.labelOf && ['heads', 'clients', 'messages', 'entries'],
      definition: createSvg('clipPath', { id: this.#clipId }, this.#ground),
      onCreate: (element, mark) => this.#setUp(element, mark),
      onChange: (element, mark) => this.#setName(element, mark),
    });
    host.append(this.#svg);
    this.#listen();
    watchSize(host, signal, () => {
      this.#size = { width: host.clientWidth, height: host.clientHeight };
      this.#layout = undefined;
      this.draw(this.#time, { isStill: this.#isStill });
    });
  }

  /** How long the scene lasts, in milliseconds. */
  get duration() {
    return this.#animation?.duration ?? 0;
  }

  /** The frame of the last step that has shown. */
  get frame() {
    return this.#animation && changeAt(this.#animation.frames, this.#time * this.#animation.pace).value;
  }

  /**
   * When a frame of the scene shows, in milliseconds.
   *
   * @param {number} index
   */
  timeOf(index) {
    return this.#animation ? this.#animation.frames[index].at / this.#animation.pace : 0;
  }

  /**
   * Shows a scene from its start.
   *
   * @param {Frame[]} frames
   * @param {string} epochWord `term` in Raft
   */
  show(frames, epochWord) {
    this.#frames = frames;
    this.#epochWord = epochWord;
    this.#animation = animate(frames, this.look);
    this.#layout = undefined;
    this.updateNames();
  }

  /** A name can change while the mark looks as before. */
  updateNames() {
    for (const { element, mark } of this.#renderer.drawn.values()) this.#setName(element, mark);
  }

  /**
   * @param {number} time milliseconds from the start of the scene
   * @param {{ isStill?: boolean }} [how] whether the paths of all messages are visible
   */
  draw(time, { isStill = false } = {}) {
    this.#time = time;
    this.#isStill = isStill;
    const { width, height } = this.#size;
    if (!this.#animation || width === 0 || height === 0) return;
    this.#layout ??= this.#computeLayout();
    // A figure can be almost flat for a moment, while the page around it loads.
    const hasRoom = this.#layout.u > 0 && this.#layout.floor > this.#layout.headY;
    if (!hasRoom) return;
    const picture = drawPicture(this.#animation, time, this.#layout, {
      ...this.look,
      epochWord: this.translate(this.#epochWord),
      translate: this.translate,
      isStill,
      ticks: this.ticks,
    });
    updateAttribute(this.#ground, 'd', picture.ground);
    this.#renderer.render(picture.marks, this.#size);
  }

  /**
   * Prepares the element of a new mark.
   *
   * @param {SVGElement} element
   * @param {Mark} mark
   */
  #setUp(element, { thing, classes, layer }) {
    if (thing && this.#handlers.labelOf) {
      element.setAttribute('role', 'button');
      // The Tab key goes from node to node. The up and down keys reach everything.
      element.setAttribute('tabindex', thing.kind === 'node' ? '0' : '-1');
    } else {
      element.setAttribute('aria-hidden', 'true');
    }
    // Only a part of a rising entry is in the ground. The clip path has the coordinates of the whole picture, so it
    // goes on a wrapper that the entry's transform does not move.
    if (classes.includes('rising')) {
      const wrapper = createSvg('g', { 'clip-path': `url(#${this.#clipId})` }, element);
      this.#renderer.layers[layer].append(wrapper);
    }
  }

  /**
   * @param {SVGElement} element
   * @param {Mark} mark
   */
  #setName(element, { thing }) {
    if (thing && this.#handlers.labelOf) element.setAttribute('aria-label', this.#handlers.labelOf(thing));
  }

  #computeLayout() {
    const { paddingTop, paddingBottom } = getComputedStyle(this.#host);
    const room = { ...this.#size, top: parseFloat(paddingTop), bottom: parseFloat(paddingBottom) };
    return layoutScene(this.#frames, /** @type {Animation} */ (this.#animation), room);
  }

  /**
   * Highlights the mark with this key.
   *
   * @param {string} [key]
   */
  #highlight(key) {
    if (this.#selected !== undefined) this.#renderer.elementOf(this.#selected)?.removeAttribute('data-selected');
    if (key !== undefined) this.#renderer.elementOf(key)?.setAttribute('data-selected', '');
    this.#selected = key;
  }

  #listen() {
    const host = this.#host;
    const endPress = detectLongPress(host, (target, at) => this.#openMenu(target, at));
    host.addEventListener('click', (event) => this.#handleClick(event.target, endPress()));
    host.addEventListener('contextmenu', (event) => {
      if (!this.#markAt(event.target)) return;
      event.preventDefault();
      const pointer = event.button === RIGHT_BUTTON ? { x: event.clientX, y: event.clientY } : undefined;
      this.#openMenu(event.target, pointer);
    });
    host.addEventListener('keydown', (event) => this.#handleKey(event));
    listenToDrags(
      this.#svg,
      (target) => this.#draggableHeadAt(target),
      (head, place) => this.#handleDrop(head, place),
    );
  }

  /**
   * A drag ends with a click too, but on the figure and not on its node, so it opens no menu.
   *
   * @param {EventTarget | null} target
   * @param {'click' | 'tap' | 'long press'} press
   */
  #handleClick(target, press) {
    // A long press has opened the menu already.
    if (press === 'long press') return;
    const mark = this.#markAt(target);
    // A mouse has its right button for the menus of things other than nodes, but a finger has no other way to them.
    const opensMenu = press === 'tap' ? mark !== undefined : mark?.thing?.kind === 'node';
    if (opensMenu && this.#handlers.labelOf) this.#openMenu(target);
    else this.#choose(mark);
  }

  /** @param {EventTarget | null} target */
  #draggableHeadAt(target) {
    if (!this.#handlers.onPartition) return undefined;
    const mark = this.#markAt(target);
    return mark?.thing?.kind === 'node' ? this.#renderer.elementOf(mark.key) : undefined;
  }

  /**
   * @param {SVGElement} head
   * @param {{ x: number, y: number }} place where it was dropped
   */
  #handleDrop(head, place) {
    const thing = this.#markAt(head)?.thing;
    if (thing?.kind !== 'node' || !this.#animation || !this.#layout) return;
    const { groups } = changeAt(this.#animation.network, this.#time * this.#animation.pace).value;
    const after = groupsAfterDrop(groups, thing.id, place, this.#layout);
    if (after !== groups) this.#handlers.onPartition?.(after);
  }

  /**
   * Up and down move between things. Left and right belong to the scenes.
   *
   * @param {KeyboardEvent} event
   */
  #handleKey(event) {
    if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    const mark = this.#markAt(event.target);
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (['Enter', ' '].includes(event.key) && mark) this.#openMenu(event.target);
    else if (step) this.#moveFocus(mark, step);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /**
   * Selects the next or the previous thing, in a cycle that has the nodes first.
   *
   * @param {Mark | undefined} mark the one that has the focus
   * @param {number} step 1 or -1
   */
  #moveFocus(mark, step) {
    const things = [...this.#renderer.drawn.values()].map((drawn) => drawn.mark).filter(({ thing }) => thing);
    const isNode = (/** @type {Mark} */ { thing }) => thing?.kind === 'node';
    const marks = [...things.filter(isNode), ...things.filter((each) => !isNode(each))];
    const at = marks.findIndex(({ key }) => key === mark?.key);
    const next = marks[(at + step + marks.length) % marks.length];
    if (!next) return;
    this.#renderer.elementOf(next.key)?.focus({ preventScroll: true });
    this.#choose(next);
  }

  /**
   * @param {Mark | undefined} mark
   * @param {{ opensMenu: boolean }} [how]
   */
  #choose(mark, how = { opensMenu: false }) {
    this.#highlight(mark?.key);
    this.#handlers.onSelect(mark?.thing, how);
  }

  /**
   * @param {EventTarget | null} target
   * @param {{ x: number, y: number }} [at] by default, the upper right corner of the mark
   */
  #openMenu(target, at) {
    const mark = this.#markAt(target);
    if (!mark?.thing) return;
    const box = this.#renderer.elementOf(mark.key)?.getBoundingClientRect();
    this.#choose(mark, { opensMenu: mark.thing.kind !== 'entry' });
    this.#handlers.onMenu(mark.thing, at ?? { x: box?.right ?? 0, y: box?.top ?? 0 });
  }

  /**
   * The mark that a click on an element selects, if any.
   *
   * @param {EventTarget | null} target
   * @returns {Mark | undefined}
   */
  #markAt(target) {
    const found = this.#renderer.markAt(target);
    const mark = found?.standsFor ? this.#renderer.drawn.get(found.standsFor)?.mark : found;
    return mark?.thing ? mark : undefined;
  }
}
