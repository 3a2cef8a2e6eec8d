// Style sheets inside of shadow roots. All elements of a page share them.

/** A sheet works only in the document that made it. @type {WeakMap<Document, Map<string, CSSStyleSheet>>} */
const sheetsByDocument = new WeakMap();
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
  const { ownerDocument } = root;
  const sheets = sheetsByDocument.get(ownerDocument) ?? new Map();
  sheetsByDocument.set(ownerDocument, sheets);
  let sheet = sheets.get(css);
  if (!sheet) {
    const { CSSStyleSheet } = ownerDocument.defaultView ?? window;
    sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    sheets.set(css, sheet);
  }
  if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
}
