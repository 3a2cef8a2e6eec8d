// The size of the element before anything has loaded. Without it, all elements of a page would be near the window.

import { addStyles } from './shadow-styles.js';

/** Rules of the page around it win over these. */
const CSS = `:host {
  display: block;
  position: relative;
  box-sizing: border-box;
  margin-block: 1em;
  aspect-ratio: 16 / 9;
  container-type: size;
}
:host([rules]) {
  aspect-ratio: 3 / 2;
}
@media screen and (max-width: 499px) {
  :host {
    aspect-ratio: 4 / 5;
  }
  :host([rules]) {
    aspect-ratio: 1 / 2;
  }
}
:host([panels]:not([panels='none'])), :host([view='lab']) {
  aspect-ratio: auto;
  container-type: normal;
  min-height: 20rem;
}
:host([hidden]) {
  display: none;
}
:host > img {
  display: none;
}
@media print {
  :host {
    break-inside: avoid;
  }
  :host > img {
    display: block;
    width: 100%;
  }
}`;

/**
 * The shadow root of an element. Until it has content, the element's own children are visible, such as a picture.
 *
 * @param {HTMLElement} element
 */
export function createShadowRoot(element) {
  if (element.shadowRoot) return element.shadowRoot;
  const root = element.attachShadow({ mode: 'open' });
  addStyles(root, CSS);
  root.append(document.createElement('slot'));
  if (element.hasAttribute('scenario') && element.childElementCount === 0) root.append(createPrintedPicture(element));
  return root;
}

/**
 * What a printer gets if the reader has not come near the element. The build has drawn it, see
 * tools/shared/picture.mjs. A browser loads hidden lazy images only to print them.
 *
 * @param {HTMLElement} element
 */
function createPrintedPicture(element) {
  const name = `${element.getAttribute('scenario')}-${element.getAttribute('scene') ?? 1}.svg`;
  const image = new Image();
  image.loading = 'lazy';
  image.addEventListener('error', () => image.remove());
  image.src = new URL('./pictures/', import.meta.url).href + encodeURIComponent(name);
  return image;
}
