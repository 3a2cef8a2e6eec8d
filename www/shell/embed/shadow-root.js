// The element's shadow root. Its box shows either the content or a placeholder, which has the element's own children,
// such as a fallback image.

import { languageTag } from './host-language.js';
import { besideScript, scriptUrl } from './script-url.js';

export const LOAD_ERROR = 'This figure could not be loaded. Reload the page.';

/**
 * @param {string} tag
 * @param {string} name
 */
const create = (tag, name) => Object.assign(document.createElement(tag), { className: `figure-${name}` });

/** @param {ShadowRoot} root */
const placeholderOf = (root) => /** @type {HTMLElement} */ (root.querySelector('.figure-placeholder'));

/**
 * The empty box that gives the element its size. It doesn't inherit the page's font or colors.
 *
 * @param {Element} element
 */
export const sizeBoxOf = (element) => /** @type {Element} */ (element.shadowRoot?.querySelector('.figure-size'));

/** @param {HTMLElement} element */
export function createShadowRoot(element) {
  // Otherwise Tab would skip a figure that hasn't loaded. The focus scrolls it into view, which loads it.
  const placeholder = create('div', 'placeholder');
  placeholder.tabIndex = 0;
  placeholder.setAttribute('role', 'group');
  placeholder.setAttribute('aria-label', 'Raft Playground');
  placeholder.append(document.createElement('slot'));

  // After Shift+Tab, `showContent` must pass the focus to the last control instead of the first.
  placeholder.addEventListener('focus', ({ relatedTarget }) => {
    const position = element.compareDocumentPosition(/** @type {Node | null} */ (relatedTarget) ?? element);
    placeholder.classList.toggle('entered-backward', Boolean(position & Node.DOCUMENT_POSITION_FOLLOWING));
  });

  const box = create('div', 'box');
  box.append(placeholder);
  const root = element.attachShadow({ mode: 'open' });
  root.append(create('div', 'size'), box);
  return root;
}

/**
 * Gives a printer something to show if the reader hasn't come near the element. The build draws every scene of the
 * built-in stories; see tools/shared/picture.mjs.
 *
 * @param {ShadowRoot} root
 * @returns {boolean} false if there is no image of this figure
 */
export function preparePrintedImage(root) {
  const { host } = root;
  root.querySelector('.figure-print')?.remove();
  if (host.querySelector('img')) return true;

  const scene = host.getAttribute('scene') ?? '1';
  const isBuiltInScene = host.matches('[scenario]:not([moment], [panels], [view="lab"])') && /^\d/.test(scene);
  // A bundler renames this script, and doesn't copy the images.
  const hasImages = /^http.*\/raft-playground\.js/.test(scriptUrl());
  if (!hasImages || !isBuiltInScene || languageTag(host) !== 'en') return false;

  const name = `${host.getAttribute('scenario')}-${scene}.svg`;
  const image = /** @type {HTMLImageElement} */ (create('img', 'print'));
  // A browser loads hidden lazy images only to print them.
  image.loading = 'lazy';
  image.addEventListener('error', () => image.remove());
  image.src = besideScript(`pictures/${encodeURIComponent(name)}`).href;
  placeholderOf(root).prepend(image);
  return true;
}

/**
 * @param {ShadowRoot} root
 * @param {string} [error] appears above the element's children
 */
export function showPlaceholder(root, error) {
  const placeholder = placeholderOf(root);
  placeholder.hidden = false;
  root.querySelector('.figure-error')?.remove();
  if (!error) return;

  const paragraph = create('p', 'error');
  paragraph.setAttribute('role', 'alert');
  paragraph.textContent = error;
  placeholder.prepend(paragraph);
}

/**
 * @param {ShadowRoot} root
 * @param {HTMLElement} content
 */
export function showContent(root, content) {
  const placeholder = placeholderOf(root);
  const hadFocus = placeholder.matches(':focus-within');
  placeholder.replaceChildren(document.createElement('slot'));
  placeholder.hidden = true;
  placeholder.before(content);
  if (!hadFocus) return;

  const controls = /** @type {HTMLElement[]} */ ([...content.querySelectorAll('button, select')]);
  if (placeholder.matches('.entered-backward')) controls.reverse();
  for (const control of controls) {
    // A hidden or disabled control doesn't take the focus.
    control.focus({ preventScroll: true });
    if (root.activeElement === control) return;
  }
}
