// Draws marks into an SVG element, for the ring and for the stage.
//
// Each mark keeps its element while its key exists, so that the focus and a screen reader's position survive. Between
// two frames mostly transforms and opacities change.
//
// The figures are SVG and no canvas, so that focus, tooltips and clicks work as on any page.

import { focusedElement } from './focus.js';
import { isElement } from './any-window.js';

/** @typedef {[tag: string, attributes: Record<string, string | number>, text?: string]} Shape */

/**
 * @typedef {object} Mark
 * @property {string} key
 * @property {string} layer
 * @property {string} classes
 * @property {string} content changes if `draw` would return something else
 * @property {() => Shape[]} draw
 * @property {string} [label]
 * @property {string} [transform] without it, the mark stays where `move` has put it
 * @property {number} [opacity]
 */

/**
 * @template M
 * @typedef {object} RendererOptions
 * @property {readonly string[]} layers from back to front
 * @property {string} classPrefix the class of a layer is this and its name
 * @property {string[]} [readLayers] in the order in which screen readers read them
 * @property {(element: SVGElement, mark: M) => void} onCreate
 * @property {(element: SVGElement, mark: M) => void} onChange after the shapes or the label have changed
 */

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
export function createSvg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  if (children.length > 0) element.append(...children);
  return element;
}

/**
 * Writing an attribute makes the browser paint again, even if the value is the same.
 *
 * @param {Element} element
 * @param {string} name
 * @param {string} value
 */
export function updateAttribute(element, name, value) {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/** @param {Shape} shape */
const createShape = ([tag, attributes, text]) =>
  text === undefined ? createSvg(tag, attributes) : createSvg(tag, attributes, text);

/**
 * @param {{ element: SVGElement, transform: string, opacity: number }} drawn
 * @param {string} transform
 */
function place(drawn, transform, opacity = 1) {
  if (drawn.transform !== transform) drawn.element.setAttribute('transform', transform);
  if (drawn.opacity !== opacity) drawn.element.setAttribute('opacity', String(opacity));
  drawn.transform = transform;
  drawn.opacity = opacity;
}

/** Makes the IDs of the layers unique in a page with several figures. */
let rendererCount = 0;

/** @template {Mark} M */
export class SvgRenderer {
  #root;
  #options;
  /**
   * The marks by their keys, with what was written last.
   *
   * @type {Map<string, { element: SVGElement, mark: M, transform: string, opacity: number }>}
   */
  drawn = new Map();
  /** @type {Record<string, SVGElement>} */
  layers = {};

  /**
   * @param {SVGElement} root
   * @param {RendererOptions<M>} options
   */
  constructor(root, options) {
    this.#root = root;
    this.#options = options;
    const { layers, classPrefix, readLayers } = options;
    rendererCount += 1;
    const idOf = (/** @type {string} */ name) => `layers-${rendererCount}-${name}`;
    for (const name of layers) this.layers[name] = createSvg('g', { class: classPrefix + name, id: idOf(name) });
    root.append(...Object.values(this.layers));
    if (readLayers) root.setAttribute('aria-owns', readLayers.map(idOf).join(' '));
  }

  /** @param {string} key */
  elementOf(key) {
    return this.drawn.get(key)?.element;
  }

  /** @param {EventTarget | null} target the element of a mark, or one of its shapes */
  markAt(target) {
    const element = isElement(target) ? target.closest('[data-key]') : null;
    return this.drawn.get(element?.getAttribute('data-key') ?? '')?.mark;
  }

  /**
   * @param {M[]} marks
   * @param {{ width: number, height: number }} size of the view box
   */
  render(marks, { width, height }) {
    updateAttribute(this.#root, 'viewBox', `0 0 ${width} ${height}`);
    const unused = new Set(this.drawn.keys());
    for (const mark of marks) {
      unused.delete(mark.key);
      this.#update(mark);
    }
    for (const key of unused) {
      const element = this.elementOf(key);
      // The focus would leave the figure with its mark.
      if (element === focusedElement()) this.#root.focus({ preventScroll: true });
      element?.remove();
      this.drawn.delete(key);
    }
  }

  /**
   * @param {string} key
   * @param {string} transform
   * @param {number} [opacity]
   */
  move(key, transform, opacity) {
    const drawn = this.drawn.get(key);
    if (drawn) place(drawn, transform, opacity);
  }

  /** @param {M} mark */
  #update(mark) {
    const drawn = this.drawn.get(mark.key) ?? this.#create(mark);
    const { element, mark: before } = drawn;
    drawn.mark = mark;
    if (before.classes !== mark.classes) element.setAttribute('class', mark.classes);
    if (before.content !== mark.content) element.replaceChildren(...mark.draw().map(createShape));
    if (before.content !== mark.content || before.label !== mark.label) this.#options.onChange(element, mark);
    if (mark.transform !== undefined) place(drawn, mark.transform, mark.opacity);
  }

  /** @param {M} mark */
  #create(mark) {
    const element = createSvg('g', { 'data-key': mark.key });
    this.layers[mark.layer].append(element);
    this.#options.onCreate(element, mark);
    const drawn = { element, mark: { ...mark, classes: '', content: '' }, transform: '', opacity: 1 };
    this.drawn.set(mark.key, drawn);
    return drawn;
  }
}
