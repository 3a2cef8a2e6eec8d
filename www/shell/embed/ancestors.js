/**
 * The elements that are rendered around an element, nearest first. They include those of a web component that contains
 * it or has a slot for it.
 *
 * @param {Element} element
 * @returns {Element[]}
 */
export function ancestorsOf(element) {
  const root = /** @type {ShadowRoot} */ (element.getRootNode());
  const shadowHost = root.nodeType === Node.DOCUMENT_FRAGMENT_NODE ? root.host : undefined;
  const parent = element.assignedSlot ?? element.parentElement ?? shadowHost;
  return parent ? [parent, ...ancestorsOf(parent)] : [];
}
