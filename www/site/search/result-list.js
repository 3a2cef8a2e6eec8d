// The list box below the search field. The focus stays in the field, which points to the selected result.

/** @typedef {import('./engine.js').Result} Result */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {(Node | string)[]} children
 */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

export class ResultList {
  /** @type {HTMLAnchorElement[]} */
  #options = [];
  #position = 0;
  #list;
  #field;
  #labels;

  /**
   * @param {HTMLElement} list
   * @param {HTMLInputElement} field
   * @param {Record<Result['kind'], string>} labels
   */
  constructor(list, field, labels) {
    this.#list = list;
    this.#field = field;
    this.#labels = labels;
  }

  /** @param {Result[]} results none close the list */
  show(results) {
    this.#options = results.map((result, at) => this.#optionOf(result, at));
    this.#list.replaceChildren(...this.#options);
    this.#list.hidden = results.length === 0;
    this.#field.setAttribute('aria-expanded', String(results.length > 0));
    this.#field.removeAttribute('aria-activedescendant');
    this.#list.scrollTop = 0;
    this.#select(0);
  }

  get isOpen() {
    return this.#options.length > 0;
  }

  /** @param {1 | -1} direction */
  move(direction) {
    const count = this.#options.length;
    this.#select((this.#position + direction + count) % count);
    this.#options[this.#position].scrollIntoView({ block: 'nearest' });
  }

  openSelected() {
    this.#options[this.#position]?.click();
  }

  /** @param {number} position */
  #select(position) {
    this.#position = position;
    this.#options.forEach((option, at) => option.setAttribute('aria-selected', String(at === position)));
    if (this.isOpen) this.#field.setAttribute('aria-activedescendant', this.#options[position].id);
  }

  /**
   * @param {Result} result
   * @param {number} position
   */
  #optionOf({ kind, href, title, context, passage, english = [] }, position) {
    const pieces = passage.map(({ text, isMatch }) => (isMatch ? element('mark', text) : text));
    const parts = { title: element('b', title), context: element('small', context), text: element('p', ...pieces) };
    for (const name of english) parts[name].lang = 'en';
    const heading = element('span', parts.title, ' ', parts.context);
    const option = element('a', element('i', this.#labels[kind]), ' ', heading, parts.text);
    option.id = `search-result-${position}`;
    option.href = new URL(`../${href}`, import.meta.url).href;
    option.tabIndex = -1;
    option.dataset.kind = kind;
    option.setAttribute('role', 'option');
    return option;
  }
}
