// A speech bubble that points at a button of the bar, and the live region in which screen readers hear each hint.

import { watchSize } from '../../../core/widgets/resize.js';

/** The bubble stands below the bar only if the window has this many pixels for it. */
const ROOM_BELOW = 44;

export class Bubble {
  /** It begins right below the bar. */
  #front = /** @type {HTMLElement} */ (document.querySelector('.front'));
  #element = Object.assign(document.createElement('p'), { className: 'hint-bubble' });
  #words = document.createElement('span');
  /** @type {HTMLElement | undefined} */
  #button;
  #placeBeforePaint;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#element.setAttribute('aria-live', 'polite');
    this.#element.append(this.#words);
    this.#words.addEventListener('click', () => this.#button?.click());
    this.#front.prepend(this.#element);
    const page = /** @type {Element} */ (document.querySelector('.stage-page'));
    this.#placeBeforePaint = watchSize(page, signal, () => this.#place());
    this.hide();
  }

  /**
   * @param {string} name of a button, as in its `data-do`
   * @param {string} text
   */
  pointAt(name, text) {
    /** @type {HTMLElement | null} */
    const button = document.querySelector(`.stage-page [data-do="${name}"]`);
    this.#set(button ?? undefined, text);
  }

  /** @param {string} text which the picture shows, so that only screen readers need it */
  announce(text) {
    this.#set(undefined, text);
  }

  hide() {
    this.#set(undefined, '');
  }

  /**
   * @param {HTMLElement | undefined} button
   * @param {string} text
   */
  #set(button, text) {
    if (text !== this.#words.textContent) this.#words.textContent = text;
    this.#element.classList.toggle('visually-hidden', !button);
    if (button === this.#button) return;

    this.#button?.removeAttribute('data-hinted');
    button?.setAttribute('data-hinted', '');
    this.#button = button;
    this.#placeBeforePaint();
  }

  /** Below the bar the bubble covers nothing of the picture, but from there it can't reach an upper row of buttons. */
  #place() {
    if (!this.#button) return this.#element.removeAttribute('data-side');

    const button = this.#button.getBoundingClientRect();
    const front = this.#front.getBoundingClientRect();
    const isInLastRow = front.top - button.bottom < button.height;
    const hasRoomBelow = innerHeight - (front.top + scrollY) >= ROOM_BELOW;
    const isBelow = isInLastRow && hasRoomBelow;
    this.#element.dataset.side = isBelow ? 'below' : 'above';

    const middle = button.left + button.width / 2 - front.left;
    this.#element.style.setProperty('--tip-share', String(middle / front.width));
    this.#element.style.top = `${(isBelow ? button.bottom : button.top) - front.top}px`;
    return undefined;
  }
}
