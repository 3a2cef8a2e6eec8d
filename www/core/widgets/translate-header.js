// The header of a page that is built only in English. tools/shared/site-header.mjs puts its translations into the page.

/** @param {string} tag of a language. The header stays as it is if the page has no such translation. */
export function translateHeader(tag) {
  const template = document.querySelector(`template[data-header="${tag}"]`);
  if (!(template instanceof HTMLTemplateElement)) return;
  // What a page adds to the header, such as the search, stays English and keeps its listeners.
  for (const part of [...template.content.children]) {
    const selector = part.className ? `.${part.className}` : part.localName;
    part.setAttribute('lang', tag);
    document.querySelector(`.site-header > ${selector}`)?.replaceWith(part);
  }
}
