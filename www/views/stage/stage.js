// The figure of the stage: it draws one scene at a time, and handles size, selection, pointers and keys.
//
// It knows neither panels nor pages nor the simulation: only frames, which a live run or a file can produce.
//
// A scene becomes a picture in four steps:
// 1. frame.js makes a frame from the view after each step of the simulation.
// 2. scheduler.js gives each frame a time, so that a message flies equally long whatever its latency is.
// 3. layout.js places the nodes and their logs.
// 4. picture.js computes the shapes of one moment with the files paint-*.js, and core/widgets/svg.js changes the
//    elements that differ. Before a question, verdicts.js first takes out what would answer it.
//
// The picture depends only on the frames and the time, so going back needs no simulation, and a test can check any
// moment without a browser. picture-file.js writes the same scene as a file, and scene-table.js as a table.
// Only paused-messages.js remembers something, for the length of a pause.

import { watchSize } from '../../core/widgets/resize.js';
import { SvgRenderer, createSvg, updateAttribute } from '../../core/widgets/svg.js';
import { animate, changeAt, toAnimationTime } from './animation.js';
import { Canvas } from './canvas.js';
import { groupsAfterDrop, listenToDrags, placeInFigure } from './drag.js';
import { pinMessages, routeSharesOf } from './flight-progress.js';
import { layoutScene } from './layout.js';
import { LAYERS, drawPicture } from './picture.js';
import { listenToPresses, nearestMark } from './press.js';
import { animationEvidence, evidenceLabel, frameEvidence, hidesVerdicts } from './verdicts.js';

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
 * @property {(thing: Thing | undefined, options: { opensMenu: boolean }) => void} onSelect
 * @property {(thing: Thing, at: { x: number, y: number }) => void} onMenu
 * @property {(thing: Thing) => string} [labelOf] the accessible name of a thing. Without it, the figure is a picture: a
 *   click opens no menu, and screen readers read only the table of the scene.
 * @property {(groups: string[][]) => void} [onPartition] after a node was dragged to another place
 * @property {(isDown: boolean) => void} [onPress] when a pointer goes down on a thing, and again after its click or its
 *   drop has been handled, or it has come up without one
 */

/** A figure that is hidden has no size, but the next scene still asks where its messages are. */
const DEFAULT_VIEWPORT = { width: 800, height: 450, top: 0, bottom: 0 };

/**
 * An accessible name that contains the words on a mark, since people who control a page by voice say what they see.
 *
 * @param {string} visible
 * @param {string} name
 */
function includeVisibleText(visible, name) {
  if (name.toLowerCase().includes(visible.toLowerCase())) return name;
  return name ? `${visible}, ${name}` : visible;
}

export class Stage {
  #host;
  #handlers;
  #svg;
  /** @type {SvgRenderer<Mark>} */
  #renderer;
  #epochWord = '';
  /** @type {Frame[]} */
  #frames = [];
  /** @type {Animation | undefined} */
  #animation;
  /** @type {import('./verdicts.js').Hidden} */
  #hidden = 'nothing';
  /** Whether this scene has hidden its verdicts. It keeps the layout for that when they return. */
  #hasQuestion = false;
  /** The animation without what is hidden. @type {Animation | undefined} */
  #drawnAnimation;
  /** Undefined after the scene or the size has changed, until the next drawing. @type {Layout | undefined} */
  #layout;
  /** Whether the next drawing names all marks, and not only those that it changes. */
  #areNamesStale = false;
  #size = { width: 0, height: 0 };
  #time = 0;
  /** How the last picture was drawn. @type {{ isStill?: boolean, isFrozen?: boolean, isStepping?: boolean }} */
  #drawOptions = {};
  /** @type {import('./flight-progress.js').Pins} */
  pins = {};
  /** See `Drawing` in picture.js. @type {number | undefined} */
  #frozenAt;
  /** @type {import('./paused-messages.js').PausedMessages | undefined} */
  pausedMessages;
  /** @type {Look} */
  look = {};
  /** The marks of a question on the nodes. @type {Map<string, import('./shapes.js').Tick>} */
  ticks = new Map();
  /** The tag of the reader's language. */
  tag = 'en';

  /**
   * Adds the SVG element to the host, and redraws it whenever the host's size changes.
   *
   * @param {HTMLElement} host its padding is the room for the caption and the buttons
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
      onCreate: (element, mark) => this.#initElement(element, mark),
      onChange: (element, mark) => {
        if (!this.#areNamesStale) this.#setName(element, mark);
      },
    });
    host.append(this.#svg);
    this.#listen(signal);
    const resize = () => {
      this.#size = { width: host.clientWidth, height: host.clientHeight };
      this.#layout = undefined;
      this.redraw();
    };
    watchSize(host, signal, resize);
    // Observers don't run for printing, where a figure can have another shape, or be visible for the first time.
    matchMedia('print').addEventListener('change', resize, { signal });
  }

  /** How long the scene lasts, in milliseconds. */
  get duration() {
    return this.#animation?.duration ?? 0;
  }

  /** The index of the last frame whose changes have begun. */
  get index() {
    return this.indexAt(this.#time);
  }

  /** @param {number} time milliseconds from the start of the scene */
  indexAt(time) {
    if (!this.#animation) return 0;
    const now = toAnimationTime(this.#animation, time);
    return this.#animation.frames.filter(({ at }) => at <= now).length - 1;
  }

  /** @returns {Frame | undefined} that frame */
  get frame() {
    return this.#frames[this.index];
  }

  /** Where the messages in flight are now. */
  get shares() {
    if (!this.#animation) return {};
    return routeSharesOf(
      this.#measuringCanvas(this.#animation, this.#usableLayout() ?? this.#layoutFor(DEFAULT_VIEWPORT)),
    );
  }

  /**
   * When a frame of the scene shows, in milliseconds.
   *
   * @param {number} index
   */
  timeOf(index) {
    if (!this.#animation) return 0;
    const { frames, startTime, speed } = this.#animation;
    return (frames[index].at - startTime) / speed;
  }

  /**
   * Loads a scene, or a part of one, and resets the time to its start. It appears with the next `draw`.
   *
   * @param {Frame[]} frames
   * @param {string} epochWord `term` in Raft
   * @param {Parameters<typeof animate>[2]} [options]
   */
  show(frames, epochWord, options) {
    if (frames !== this.#frames) this.#hasQuestion = hidesVerdicts(this.#hidden);
    this.#frames = frames;
    this.#epochWord = epochWord;
    this.#animation = animate(frames, this.look, options);
    this.#drawnAnimation = animationEvidence(this.#animation, this.#hidden);
    this.#layout = undefined;
    this.#time = 0;
    this.pins = {};
    this.#frozenAt = undefined;
    this.#areNamesStale = true;
  }

  /** What the picture leaves out, in this scene and in later ones. */
  get hidden() {
    return this.#hidden;
  }

  /** Redraws the scene at once, without what is now hidden. */
  set hidden(hidden) {
    this.#hidden = hidden;
    this.#hasQuestion ||= hidesVerdicts(hidden);
    this.#drawnAnimation = this.#animation && animationEvidence(this.#animation, hidden);
    this.redraw();
    this.updateNames();
  }

  /**
   * What to call a thing if its usual name could give away what is hidden.
   *
   * @param {Thing} thing
   */
  evidenceLabel(thing) {
    const frame = this.#hidden === 'nothing' ? undefined : this.frame;
    const pen = { epochWord: this.#epochWord, tag: this.tag };
    return frame && evidenceLabel(thing, frameEvidence(frame, this.#hidden), pen);
  }

  /** Refreshes the accessible names of all marks. A name can change while its mark looks as before. */
  updateNames() {
    this.#areNamesStale = false;
    for (const { element, mark } of this.#renderer.drawn.values()) this.#setName(element, mark);
  }

  /**
   * Renders the scene at a time, and keeps the accessible names, the Tab stops and the focus up to date.
   *
   * @param {number} time milliseconds from the start of the scene
   * @param {object} [options]
   * @param {boolean} [options.isStill] whether the paths of all messages are visible
   * @param {boolean} [options.isFrozen] whether playback has stopped, so that each message must be clickable
   * @param {boolean} [options.isStepping] whether a frozen picture is moving on by one step
   */
  draw(time, options = {}) {
    this.#time = time;
    this.#drawOptions = options;
    const layout = this.#usableLayout();
    const animation = this.#drawnAnimation;
    if (!animation || !layout) return;
    const isFreezeFrame = this.#isFreezeFrame;
    if (isFreezeFrame) {
      this.#frozenAt = toAnimationTime(animation, time);
      this.pins = pinMessages(this.#measuringCanvas(animation, layout));
      // A message's name can say what it carries only now that the simulation stands at the step on screen.
      this.#areNamesStale = true;
    }
    const picture = drawPicture(animation, time, layout, this.#pictureOptions());
    const focused = this.#focusedMark();
    this.#renderer.render(picture.marks, this.#size);
    if (!this.#handlers.labelOf) return;
    this.#updateTabStops();
    if (this.#areNamesStale) this.updateNames();
    if (focused && !this.#renderer.drawn.has(focused.key)) this.#keepFocus(focused);
  }

  redraw() {
    this.draw(this.#time, this.#drawOptions);
  }

  get #isFreezeFrame() {
    return this.#drawOptions.isFrozen && !this.#drawOptions.isStepping;
  }

  /**
   * The options for `drawPicture`, from the current state.
   *
   * @returns {import('./picture.js').PictureOptions}
   */
  #pictureOptions() {
    const { look, tag, ticks, pins, pausedMessages } = this;
    const { isStill } = this.#drawOptions;
    return {
      ...look,
      epochWord: this.#epochWord,
      tag,
      isStill,
      ticks,
      pins,
      pausedMessages,
      isFreezeFrame: this.#isFreezeFrame,
      frozenAt: this.#frozenAt,
    };
  }

  /**
   * @param {Animation} animation
   * @param {Layout} layout
   */
  #measuringCanvas(animation, layout) {
    return new Canvas(animation, toAnimationTime(animation, this.#time), layout, this.#pictureOptions());
  }

  /**
   * The layout for the current scene and size, computed on first use. Undefined while there is no room for a picture.
   */
  #usableLayout() {
    const { width, height } = this.#size;
    if (!this.#animation || width === 0 || height === 0) return undefined;
    if (!this.#layout) {
      const { paddingTop, paddingBottom } = getComputedStyle(this.#host);
      this.#layout = this.#layoutFor({ width, height, top: parseFloat(paddingTop), bottom: parseFloat(paddingBottom) });
    }
    // A figure can be almost flat for a moment, while the page around it loads.
    const hasRoom = this.#layout.unit > 0 && this.#layout.logBottom > this.#layout.headY;
    return hasRoom ? this.#layout : undefined;
  }

  /**
   * Lays out the current scene for a viewport.
   *
   * @param {import('./layout.js').Viewport} room
   */
  #layoutFor(room) {
    return layoutScene(this.#frames, /** @type {Animation} */ (this.#animation), {
      ...room,
      hasQuestion: this.#hasQuestion,
    });
  }

  get #isStationary() {
    return this.#drawOptions.isFrozen || this.#time >= this.duration;
  }

  /** The marks of all things on screen. */
  get #things() {
    return [...this.#renderer.drawn.values()].map(({ mark }) => mark).filter(({ thing }) => thing);
  }

  /**
   * Updates which marks the Tab key reaches. It skips idle clients, and reaches messages only while they stand still,
   * since new ones could otherwise keep it from leaving the figure.
   */
  #updateTabStops() {
    for (const { element, mark } of this.#renderer.drawn.values()) {
      if (mark.thing?.kind === 'message') updateAttribute(element, 'tabindex', this.#isStationary ? '0' : '-1');
      if (mark.thing?.kind === 'client')
        updateAttribute(element, 'tabindex', mark.classes.includes('idle') ? '-1' : '0');
    }
  }

  #focusedMark() {
    const root = /** @type {Document | ShadowRoot} */ (this.#svg.getRootNode());
    const focused = root.activeElement;
    return this.#svg.contains(focused) ? this.#renderer.markAt(focused) : undefined;
  }

  /**
   * Keeps the focus in the figure after its element has gone: on the new mark of the same thing, on another message if
   * the picture stands still or this one was dropped, or else on the figure itself.
   *
   * @param {Mark} gone
   */
  #keepFocus(gone) {
    const things = this.#things;
    let successor = things.find(({ thing }) => JSON.stringify(thing) === JSON.stringify(gone.thing));

    if (!successor && gone.thing?.kind === 'message') {
      const wasDropped = this.#renderer.drawn.has(`lost ${gone.thing.id}`);
      if (this.#isStationary || wasDropped) successor = things.find(({ thing }) => thing?.kind === 'message');
    }

    const element = successor && this.#renderer.elementOf(successor.key);
    (element ?? this.#svg).focus({ preventScroll: true });
  }

  /**
   * Makes the element of a new mark a button if it can be selected, and hides any other from screen readers.
   *
   * @param {SVGElement} element
   * @param {Mark} mark
   */
  #initElement(element, { thing }) {
    if (thing && this.#handlers.labelOf) {
      element.setAttribute('role', 'button');
      // The Tab key goes from node to node; see also `#updateTabStops`. The up and down keys reach everything.
      element.setAttribute('tabindex', thing.kind === 'node' ? '0' : '-1');
    } else {
      element.setAttribute('aria-hidden', 'true');
    }
  }

  /**
   * Sets the accessible name of a selectable mark. It includes the mark's first visible text, other than an address.
   *
   * @param {SVGElement} element
   * @param {Mark} mark
   */
  #setName(element, { thing }) {
    if (!thing || !this.#handlers.labelOf) return;
    const texts = [...element.children].filter(({ tagName }) => tagName === 'text');
    const title = texts.find((text) => text.getAttribute('class') !== 'address');
    const details = texts.filter((text) => text !== title);
    // The name spells out what the second line of a mark may abbreviate, such as `t2`.
    for (const detail of details) updateAttribute(detail, 'aria-hidden', 'true');
    const name = this.evidenceLabel(thing) ?? this.#handlers.labelOf(thing);
    updateAttribute(element, 'aria-label', includeVisibleText(title?.textContent ?? '', name));
  }

  /**
   * Attaches the handlers for presses, keys, focus and drags.
   *
   * @param {AbortSignal} signal
   */
  #listen(signal) {
    /** @type {import('./press.js').PressHandlers} */
    const pressHandlers = {
      markAt: (target) => this.#markAt(target),
      markNear: (pointer, reach) => nearestMark(this.#things, placeInFigure(this.#svg, pointer), reach),
      onPress: (isDown) => this.#handlers.onPress?.(isDown),
      onClick: (mark) => this.#handleClick(mark),
      onMenu: (mark, at) => this.#openMenu(mark, at),
    };
    const endPress = listenToPresses(this.#host, pressHandlers, signal);
    // Chrome makes an SVG element with a focus listener a Tab stop.
    this.#host.addEventListener('focusin', () => this.updateNames());
    this.#host.addEventListener('keydown', (event) => this.#handleKey(event));
    listenToDrags(
      this.#svg,
      (target) => this.#draggableHeadAt(target),
      (head, place) => {
        this.#handleDrop(head, place);
        endPress();
      },
    );
  }

  /** @param {Mark | undefined} mark */
  #handleClick(mark) {
    if (mark && this.#handlers.labelOf) this.#openMenu(mark);
    else this.#select(mark);
  }

  /** @param {EventTarget | null} target */
  #draggableHeadAt(target) {
    if (!this.#handlers.onPartition) return undefined;
    const mark = this.#markAt(target);
    return mark?.thing?.kind === 'node' ? this.#renderer.elementOf(mark.key) : undefined;
  }

  /**
   * Reports the new partitions if dropping a node's head has changed them.
   *
   * @param {SVGElement} head
   * @param {{ x: number, y: number }} place where it was dropped
   */
  #handleDrop(head, place) {
    const thing = this.#markAt(head)?.thing;
    if (thing?.kind !== 'node' || !this.#animation || !this.#layout) return;
    const { groups } = changeAt(this.#animation.network, toAnimationTime(this.#animation, this.#time)).value;
    const after = groupsAfterDrop(groups, thing.id, place, this.#layout);
    if (after !== groups) this.#handlers.onPartition?.(after);
  }

  /**
   * Enter and Space open the menu of the focused mark, and Up and Down move the focus. Left and Right are left to the
   * player, which uses them to change scenes.
   *
   * @param {KeyboardEvent} event
   */
  #handleKey(event) {
    if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    const mark = this.#markAt(event.target);
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (['Enter', ' '].includes(event.key) && mark) this.#openMenu(mark);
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
    const things = this.#things;
    const isNode = (/** @type {Mark} */ { thing }) => thing?.kind === 'node';
    const marks = [...things.filter(isNode), ...things.filter((each) => !isNode(each))];
    const at = marks.findIndex(({ key }) => key === mark?.key);
    // From the figure itself, Down leads to the first thing and Up to the last.
    const from = at < 0 && step < 0 ? 0 : at;
    const next = marks[(from + step + marks.length) % marks.length];
    if (!next) return;
    this.#renderer.elementOf(next.key)?.focus({ preventScroll: true });
    this.#select(next);
  }

  /**
   * @param {Mark | undefined} mark
   * @param {{ opensMenu: boolean }} [options]
   */
  #select(mark, options = { opensMenu: false }) {
    this.#handlers.onSelect(mark?.thing, options);
  }

  /**
   * Selects a mark and requests its menu. The anchor has the boxes that the menu should not cover: that of the mark
   * (`subject`), and that of the nodes' heads (`context`).
   *
   * @param {Mark} mark
   * @param {{ x: number, y: number }} [at] by default, the upper right corner of the mark
   */
  #openMenu(mark, at) {
    const { key, thing } = mark;
    if (!thing) return;
    const element = this.#renderer.elementOf(key);
    const subject = element?.getBoundingClientRect() ?? this.#lastBoxOf(mark);
    const context = this.#renderer.layers.heads.getBoundingClientRect();
    this.#select(mark, { opensMenu: thing.kind !== 'entry' });
    const anchor = {
      x: subject.right,
      y: subject.top,
      ...at,
      subject,
      context,
      element,
      isInSky: thing.kind === 'message',
    };
    this.#handlers.onMenu(thing, anchor);
  }

  /**
   * Where a mark was in the window. A message that was pressed may have landed before the click.
   *
   * @param {Mark} mark
   */
  #lastBoxOf({ hitBox }) {
    const { left, top } = this.#svg.getBoundingClientRect();
    return new DOMRect(left + (hitBox?.x ?? 0), top + (hitBox?.y ?? 0));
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
