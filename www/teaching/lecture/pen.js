// Points at things on the projector: a spotlight that follows the pointer, and lines that stay until the next scene.
//
// Positions are shares of the page's width and height, so that the presenter's window can draw on the projector.

import { createSvg } from '../../core/widgets/svg.js';

/** @typedef {'spotlight' | 'draw'} Tool */
/** @typedef {[x: number, y: number]} Place */
/** @typedef {{ spotlight: Place | null } | { draw: Place, isNew: boolean } | { clear: true }} PenSignal */

export class Pen {
  #root;
  #layer = document.createElement('div');
  #lines = createSvg('svg', { viewBox: '0 0 1 1', preserveAspectRatio: 'none' });
  /** @type {Tool | undefined} */
  #tool;
  #isDrawing = false;
  #send;

  /**
   * @param {HTMLElement} root the page that the audience sees
   * @param {(signal: PenSignal) => void} send
   * @param {AbortSignal} signal
   */
  constructor(root, send, signal) {
    this.#root = root;
    this.#send = send;
    this.#layer.className = 'pen-layer';
    this.#layer.append(this.#lines);
    root.append(this.#layer);
    for (const type of ['pointerdown', 'pointermove', 'pointerup', 'pointerleave']) {
      this.#layer.addEventListener(type, (event) => this.#move(/** @type {PointerEvent} */ (event)), { signal });
    }
  }

  /** Takes the spotlight, then the pen, then neither. */
  takeNextTool() {
    if (this.#tool === undefined) this.#tool = 'spotlight';
    else if (this.#tool === 'spotlight') this.#tool = 'draw';
    else this.#tool = undefined;
    this.#layer.dataset.tool = this.#tool ?? '';
    if (this.#tool !== 'spotlight') this.#share({ spotlight: null });
  }

  clear() {
    this.show({ clear: true });
  }

  /** @param {PenSignal} change */
  #share(change) {
    this.show(change);
    this.#send(change);
  }

  /** @param {PointerEvent} event */
  #move({ type, clientX, clientY }) {
    const { left, top, width, height } = this.#root.getBoundingClientRect();
    /** @type {Place} */
    const place = [(clientX - left) / width, (clientY - top) / height];
    if (this.#tool === 'spotlight') {
      this.#share({ spotlight: type === 'pointerleave' ? null : place });
    } else {
      const isNew = type === 'pointerdown';
      this.#isDrawing = isNew || (this.#isDrawing && type === 'pointermove');
      if (this.#isDrawing) this.#share({ draw: place, isNew });
    }
  }

  /**
   * Shows what a pointer does, here or in another window.
   *
   * @param {PenSignal} change
   */
  show(change) {
    if ('clear' in change) {
      this.#lines.replaceChildren();
    } else if ('spotlight' in change) {
      const { spotlight } = change;
      this.#layer.classList.toggle('is-dark', spotlight !== null);
      if (!spotlight) return;
      this.#layer.style.setProperty('--x', `${spotlight[0] * 100}%`);
      this.#layer.style.setProperty('--y', `${spotlight[1] * 100}%`);
    } else {
      if (change.isNew) this.#lines.append(createSvg('polyline', {}));
      const line = this.#lines.lastElementChild;
      line?.setAttribute('points', `${line.getAttribute('points') ?? ''} ${change.draw.join()}`);
    }
  }
}
