// The focus inside of custom elements: the document only knows the outermost one.

/** The element that has the focus. */
export function focusedElement() {
  let element = document.activeElement;
  while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
  return element;
}

/** The part of an embedded element that contains the focus, and can take it. */
export const focusedGroup = () => focusedElement()?.closest('[role="group"][tabindex="-1"]');
