// A room's pages handle their forms themselves.

/**
 * A listener for `submit`.
 *
 * @param {(field: HTMLInputElement, form: HTMLFormElement) => void} listener gets the first field
 */
export const onSubmit = (listener) => (/** @type {SubmitEvent} */ event) => {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  listener(/** @type {HTMLInputElement} */ (form.querySelector('input')), form);
};
