// The ring of nodes: it draws the cluster, and handles selection, focus, pointers and keys.
//
// It changes nothing in the cluster. `update` gives it a new view, `draw` shows a moment in an animation frame.

import { thingKey } from '../../../core/model/labels.js';
import { detectLongPress } from '../../../core/widgets/long-press.js';
import { watchSize } from '../../../core/widgets/resize.js';
import { SvgRenderer, createSvg, updateAttribute } from '../../../core/widgets/svg.js';
import { ringTexts } from '../texts/ring.js';
import { MAX_LARGE_TEXT_NODES, MIN_WIDE, VIEWPORTS } from './geometry.js';
import { buildScene, computePoses } from './scene.js';

/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/types.js').Vocabulary} Vocabulary */
/** @typedef {import('../../../core/model/labels.js').Thing} Thing */
/** @typedef {import('./scene.js').Figure} Figure */
/** @typedef {import('./scene.js').RingScene} RingScene */

/**
 * @typedef {object} RingHandlers
 * @property {(thing: Thing | undefined) => void} onSelect
 * @property {(thing: Thing, at: { x: number, y: number, subject?: DOMRect }) => void} onMenu
 */

/** From back to front. Messages are behind nodes and clients, so that their texts stay readable. */
const LAYERS = /** @type {const} */ (['partitions', 'memberSets', 'links', 'cuts', 'messages', 'clients', 'nodes']);

export class Ring {
  #handlers;
  #tag;
  #svg;
  #renderer;
  #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  /** @type {View | undefined} */
  #view;
  /** @type {Vocabulary | undefined} */
  #vocabulary;
  /** @type {Thing | undefined} */
  #selected;
  /** Undefined if it must be built again. @type {RingScene | undefined} */
  #scene;
  #viewport = VIEWPORTS.wide;
  #size = { width: 1000, height: 800 };
  #hasLargeText = false;
  #now = 0;
  #frame = 0;
  /** The figure that the Tab key reaches. */
  #tabStop = '';
  /** The figure that has the focus. @type {string | undefined} */
  #focused;
  #isRendering = false;
  /** Whether a pointer is down: then it causes the next focus. */
  #isPressed = false;
  /** Whether a menu has taken the focus, which returns as it was. */
  #hasMenu = false;

  /**
   * @param {HTMLElement} host
   * @param {RingHandlers} handlers
   * @param {string} tag of a language
   * @param {AbortSignal} signal
   */
  constructor(host, handlers, tag, signal) {
    this.#handlers = handlers;
    this.#tag = tag;
    this.#svg = createSvg('svg', { class: 'ring stage-marks', role: 'group', 'aria-label': ringTexts(tag).label });
    this.#renderer = createRenderer(this.#svg);
    host.append(this.#svg);
    this.#listen(host);
    watchSize(host, signal, (size) => this.#resize(size));
    this.#reducedMotion.addEventListener('change', () => this.#drawSoon(), { signal });
    signal.addEventListener('abort', () => {
      cancelAnimationFrame(this.#frame);
      this.#frame = -1;
    });
  }

  /** @param {Vocabulary} vocabulary */
  setVocabulary(vocabulary) {
    this.#vocabulary = vocabulary;
    this.#invalidate();
  }

  /** @param {View} view */
  update(view) {
    this.#view = view;
    this.#now = view.now;
    this.#resize(this.#size);
    this.#invalidate();
  }

  /** @param {boolean} isLarge */
  setLargeText(isLarge) {
    if (isLarge === this.#hasLargeText) return;
    this.#hasLargeText = isLarge;
    this.#resize(this.#size);
  }

  /**
   * Highlights a thing. It does not call `onSelect`.
   *
   * @param {Thing} [thing]
   */
  select(thing) {
    if ((thing && thingKey(thing)) === (this.#selected && thingKey(this.#selected))) return;
    this.#selected = thing;
    if (thing) this.#tabStop = thingKey(thing);
    this.#invalidate();
  }

  /**
   * Draws a moment. Call this in an animation frame.
   *
   * @param {number} now
   */
  draw(now) {
    this.#now = now;
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    if (!this.#view) return;
    let scene = this.#scene;
    if (!scene) {
      scene = buildScene(this.#view, {
        viewport: this.#viewport,
        vocabulary: this.#vocabulary,
        selected: this.#selected,
        tag: this.#tag,
      });
      this.#scene = scene;
      this.#isRendering = true;
      this.#renderer.render(marksOf(scene), scene.viewport);
      this.#isRendering = false;
      // This can move the focus, which selects another thing: then the next frame builds a new scene.
      this.#updateTabStop();
    }
    const { messages, timers } = computePoses(scene, now, this.#reducedMotion.matches);
    for (const { key, x, y, opacity } of messages) this.#renderer.move(key, `translate(${x} ${y})`, opacity);
    for (const { key, left } of timers) {
      const arc = this.#renderer.elementOf(key)?.querySelector('.timer-left');
      if (arc) updateAttribute(arc, 'stroke-dasharray', `${left} 2`);
    }
  }

  /** @param {string} id */
  focusNode(id) {
    if (this.#view && !this.#scene) this.draw(this.#now);
    this.#focus(`node ${id}`);
  }

  #invalidate() {
    this.#scene = undefined;
    this.#drawSoon();
  }

  /** Draws in the next frame, unless `draw` is called first. */
  #drawSoon() {
    if (this.#frame === 0) this.#frame = requestAnimationFrame(() => this.draw(this.#now));
  }

  /** @param {{ width: number, height: number }} size */
  #resize(size) {
    this.#size = size;
    const isLargeText = this.#hasLargeText && (this.#view?.nodes.length ?? 0) <= MAX_LARGE_TEXT_NODES;
    const { narrow, largeText, wide } = VIEWPORTS;
    const isSmall = size.width < MIN_WIDE.width || size.height < MIN_WIDE.height;
    const ifWide = isLargeText ? largeText : wide;
    const viewport = isSmall ? narrow : ifWide;
    if (viewport === this.#viewport) return;
    this.#viewport = viewport;
    this.#invalidate();
  }

  /** Tab reaches exactly one figure. If the focused figure has gone, its successor gets the focus. */
  #updateTabStop() {
    if (this.#focused && !this.#renderer.elementOf(this.#focused)) {
      const successor = successorOf(this.#focused);
      this.#focused = undefined;
      this.#focus(successor);
    }
    if (!this.#renderer.elementOf(this.#tabStop)) this.#tabStop = this.#scene?.nodes[0]?.key ?? '';
    const before = this.#svg.querySelector('[tabindex="0"]');
    const next = this.#renderer.elementOf(this.#tabStop);
    if (before === next) return;
    before?.setAttribute('tabindex', '-1');
    next?.setAttribute('tabindex', '0');
  }

  /** @param {string} key */
  #focus(key) {
    const element = this.#renderer.elementOf(key);
    if (!element) return;
    this.#tabStop = key;
    this.#updateTabStop();
    element.focus({ preventScroll: true });
  }

  /**
   * The listeners are on the host: Chromium lets an SVG element with focus listeners take the focus.
   *
   * @param {HTMLElement} host
   */
  #listen(host) {
    const endPress = detectLongPress(host, (target, at) => this.#openMenu(target, at));
    host.addEventListener('pointerdown', () => (this.#isPressed = true));
    host.addEventListener('click', (event) => {
      this.#isPressed = false;
      // A long press has opened the menu already.
      if (endPress() === 'long press') return;
      const thing = this.#renderer.markAt(event.target)?.thing;
      if (!thing) return this.#choose(undefined);
      // The corner of a link may be far from the pointer.
      const isOnLink = thing.kind === 'link' && event.detail > 0;
      this.#openMenu(event.target, isOnLink ? { x: event.clientX, y: event.clientY } : undefined);
    });
    host.addEventListener('contextmenu', (event) => {
      event.preventDefault();
      // The menu key has no pointer position: then the menu opens next to the thing.
      const isPointer = event.button === 2;
      this.#openMenu(event.target, isPointer ? { x: event.clientX, y: event.clientY } : undefined);
    });
    host.addEventListener('focusin', (event) => {
      const thing = this.#renderer.markAt(event.target)?.thing;
      if (this.#isPressed || !this.#hasMenu) this.#svg.classList.toggle('clicked', this.#isPressed);
      this.#hasMenu = false;
      this.#isPressed = false;
      this.#focused = thing && thingKey(thing);
      if (this.#focused) this.#tabStop = this.#focused;
      this.#updateTabStop();
      // The focus also selects: the keys of a thing's menu work while it is selected.
      if (thing && (!this.#selected || thingKey(thing) !== thingKey(this.#selected))) this.#choose(thing);
    });
    host.addEventListener('focusout', () => {
      // While rendering, a figure that is removed loses the focus. `#updateTabStop` needs to know which.
      if (!this.#isRendering) this.#focused = undefined;
    });
    host.addEventListener('keydown', (event) => this.#handleKey(event));
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    // After a click these keys go to the next event; see core/widgets/keyboard.js.
    if (/^Arrow(Left|Right)$/.test(event.key) && this.#svg.classList.contains('clicked')) return;
    if (!this.#scene) this.draw(this.#now);
    const thing = this.#renderer.markAt(event.target)?.thing;
    if (!thing || !this.#scene) return;
    if (event.key === 'Enter') {
      this.#openMenu(event.target);
    } else {
      const next = findNeighbor(this.#scene, thingKey(thing), event.key);
      if (!next) return;
      this.#focus(next.key);
      this.#choose(next.thing);
    }
    event.preventDefault();
    event.stopPropagation();
  }

  /** @param {Thing | undefined} thing */
  #choose(thing) {
    this.select(thing);
    this.#handlers.onSelect(thing);
  }

  /**
   * @param {EventTarget | null} target
   * @param {{ x: number, y: number }} [at]
   */
  #openMenu(target, at) {
    const thing = this.#renderer.markAt(target)?.thing;
    if (!thing) return;
    const box = this.#renderer.elementOf(thingKey(thing))?.getBoundingClientRect();
    const point = at ?? { x: box?.right ?? 0, y: box?.top ?? 0 };
    // A link can span the ring, so no menu could stay clear of it.
    const subject = thing.kind === 'link' ? undefined : box;
    this.#choose(thing);
    this.#hasMenu = true;
    this.#handlers.onMenu(thing, { ...point, subject });
  }
}

/**
 * @param {SVGElement} root
 * @returns {SvgRenderer<ReturnType<typeof marksOf>[number]>}
 */
function createRenderer(root) {
  return new SvgRenderer(root, {
    layers: LAYERS,
    classPrefix: '',
    readLayers: ['nodes', 'messages', 'clients', 'links'],
    onCreate(element, { thing }) {
      if (!thing) return;
      element.setAttribute('role', 'button');
      element.setAttribute('aria-haspopup', 'menu');
      element.setAttribute('tabindex', '-1');
    },
    onChange(element, { thing, label }) {
      if (element.firstElementChild?.tagName === 'title') element.firstElementChild.textContent = label;
      else element.prepend(createSvg('title', {}, label));
      if (thing) element.setAttribute('aria-label', label);
    },
  });
}

/**
 * Messages get no transform here, because they move in every frame.
 *
 * @param {RingScene} scene
 */
const marksOf = (scene) =>
  LAYERS.flatMap((layer) =>
    scene[layer].map(({ key, classes, content, draw, label, thing, x, y }) => {
      const transform = layer === 'messages' ? undefined : `translate(${x} ${y})`;
      return { key, classes, content, draw, label, thing, layer, transform };
    }),
  );

/**
 * The figure that gets the focus of one that has gone: the receiver of a message.
 *
 * @param {string} key
 */
function successorOf(key) {
  const receiver = /->([nc]\d+)#/.exec(key)?.[1] ?? '';
  return `${receiver.startsWith('c') ? 'client' : 'node'} ${receiver}`;
}

/**
 * The figure that a key moves to. Left and right stay among figures of one kind. Down goes through nodes, messages by
 * arrival, clients and links; up goes back.
 *
 * @param {RingScene} scene
 * @param {string} key of the current figure
 * @param {string} pressed as in `KeyboardEvent.key`
 * @returns {Figure | undefined}
 */
export function findNeighbor(scene, key, pressed) {
  const kinds = [scene.nodes, scene.messages, scene.clients, scene.links].filter((figures) => figures.length > 0);
  const row = kinds.findIndex((figures) => figures.some((figure) => figure.key === key));
  if (row < 0) return undefined;
  const figures = kinds[row];
  const i = figures.findIndex((figure) => figure.key === key);
  const isNode = figures === scene.nodes;
  switch (pressed) {
    case 'ArrowRight':
      return figures[(i + 1) % figures.length];
    case 'ArrowLeft':
      return figures[(i + figures.length - 1) % figures.length];
    case 'ArrowDown':
      return isNode || i + 1 === figures.length ? kinds[row + 1]?.[0] : figures[i + 1];
    case 'ArrowUp':
      if (!isNode && i > 0) return figures[i - 1];
      return kinds[row - 1] === scene.nodes ? scene.nodes[0] : kinds[row - 1]?.at(-1);
    case 'Home':
      return scene.nodes[0];
    case 'End':
      return kinds.at(-1)?.at(-1);
    default:
      return undefined;
  }
}
