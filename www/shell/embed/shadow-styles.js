// Style sheets inside of shadow roots. All elements of a page share them.

/** @type {Map<string, CSSStyleSheet>} */
const sheets = new Map();
/** The texts that each root has as <style> elements. @type {WeakMap<ShadowRoot, string[]>} */
const added = new WeakMap();

/** The whole text of each <style>, so that one hash in a Content-Security-Policy allows them all. */
export const STYLE_TEXT = '/**/';

/**
 * For Safari before 16.4, in which a script cannot make a sheet.
 *
 * @param {ShadowRoot} root
 * @param {string} css
 */
function addStyleElement(root, css) {
  const texts = added.get(root) ?? [];
  if (texts.includes(css)) return;
  added.set(root, [...texts, css]);
  const style = Object.assign(document.createElement('style'), { textContent: STYLE_TEXT });
  const fill = () => style.sheet?.cssRules.length === 0 && style.sheet.insertRule(`@media all{${css}}`);
  // It gets a new sheet whenever the element moves within its page.
  style.addEventListener('load', fill);
  root.append(style);
  fill();
}

/**
 * A sheet that is made by a script works under a Content-Security-Policy that forbids inline styles.
 *
 * @param {ShadowRoot} root
 * @param {string} css
 */
export function addStyles(root, css) {
  if (!root.adoptedStyleSheets) return addStyleElement(root, css);
  let sheet = sheets.get(css);
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    sheets.set(css, sheet);
  }
  if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
}

/**
 * Replaces all that a root shows, and keeps its styles.
 *
 * @param {ShadowRoot} root
 * @param {Element} content
 */
export function setContent(root, content) {
  for (const child of [...root.children]) if (child.localName !== 'style') child.remove();
  root.prepend(content);
}
