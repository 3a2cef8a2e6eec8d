// The element's shadow root. Its box shows either the content or a placeholder, which has the element's own children,
// such as a fallback image.

import { chooseLanguage } from '../../core/texts/choose-language.js';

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
  const isEnglish = chooseLanguage([host.closest('[lang]')?.getAttribute('lang') ?? 'en']) === 'en';
  if (!isBuiltInScene || !isEnglish) return false;

  const name = `${host.getAttribute('scenario')}-${scene}.svg`;
  const image = /** @type {HTMLImageElement} */ (create('img', 'print'));
  // A browser loads hidden lazy images only to print them.
  image.loading = 'lazy';
  image.addEventListener('error', () => image.remove());
  image.src = new URL('./pictures/', import.meta.url).href + encodeURIComponent(name);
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

  for (const button of content.querySelectorAll('button')) {
    // A hidden or disabled button doesn't take the focus.
    button.focus({ preventScroll: true });
    if (root.activeElement === button) return;
  }
}
