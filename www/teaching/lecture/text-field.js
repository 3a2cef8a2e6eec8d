// Binds a text field of the dialog "Prepare a lecture" to a text of the lecture, which follows every keystroke.
//
// The lecture gets a tidied text: without outer spaces, say, or with the story's own caption in place of an empty one.
// Writing that back at once would swallow what is being typed, so the field shows it only when the user leaves.

import { noChange } from 'lit-html';
import { Directive, directive } from 'lit-html/directive.js';

/**
 * @callback Write changes the lecture
 * @param {string} typed without outer spaces
 * @param {string} before the text before the user came to the field
 * @returns {unknown}
 */

/** @typedef {[text: string, write: Write, change: import('./question-editor.js').Change]} Binding */

class TextBinding extends Directive {
  /** @type {Binding | undefined} */
  #binding;
  /** What was last written into the field. */
  #shown = '';
  #isTyping = false;

  /**
   * Only `update` has an element to work on, but lit-html takes the directive's signature from this method.
   *
   * @param {Binding} binding
   */
  render(...binding) {
    return binding[0];
  }

  /**
   * @override
   * @param {import('lit-html').ElementPart} part
   * @param {Binding} binding
   */
  update({ element }, binding) {
    const field = /** @type {HTMLInputElement} */ (element);
    if (!this.#binding) {
      field.addEventListener('input', () => this.#type(field));
      field.addEventListener('blur', () => this.#leave(field));
    }
    const hasChanged = binding[0] !== this.#binding?.[0];
    this.#binding = binding;
    if (hasChanged && !this.#isTyping) this.#show(field);
    return noChange;
  }

  /** @param {HTMLInputElement} field */
  #type(field) {
    const [, write, change] = /** @type {Binding} */ (this.#binding);
    this.#isTyping = true;
    change(() => write(field.value.trim(), this.#shown), { field });
    this.#isTyping = false;
  }

  /** @param {HTMLInputElement} field */
  #leave(field) {
    // After a switch to another window, the field still has the focus, and the user will go on typing.
    if (field !== document.activeElement) this.#show(field);
  }

  /** @param {HTMLInputElement} field */
  #show(field) {
    [this.#shown] = /** @type {Binding} */ (this.#binding);
    if (field.value !== this.#shown) field.value = this.#shown;
  }
}

/** For example, `<input ${bindText(part.title, (typed) => (part.title = typed), change)} />`. */
export const bindText = directive(TextBinding);
