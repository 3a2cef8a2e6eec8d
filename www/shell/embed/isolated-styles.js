import { sizeBoxOf } from './shadow-root.js';
import { addStyles } from './shadow-styles.js';

/**
 * Adds styles that were written for our own pages. Two things reach into a shadow root despite `all: initial`, and must
 * not change the figure: the page's root font size, and its custom properties.
 *
 * @param {ShadowRoot} root
 * @param {string} css
 */
export function addIsolatedStyles(root, css) {
  // This box has the font size that the reader has chosen in the browser.
  const { fontSize } = getComputedStyle(sizeBoxOf(root.host));
  const rem = parseFloat(fontSize) || 16;
  const inPixels = css.replace(/([\d.]+)rem\b/g, (_, count) => `${count * rem}px`);

  const privateProperties = new Set(css.match(/--(?!raft-playground)[\w-]+/g));
  const resets = [...privateProperties].map((name) => `${name}:initial;`).join('');
  addStyles(root, `:where(.playground){${resets}}${inPixels}`);
}
