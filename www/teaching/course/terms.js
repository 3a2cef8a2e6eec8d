// A term in the text shows its meaning below its paragraph. Without this script, it leads to the list of all terms.

/** @param {HTMLAnchorElement} term */
function toggleMeaning(term) {
  const isOpen = term.getAttribute('aria-expanded') === 'true';
  closeMeaning();
  if (isOpen) return;
  term.setAttribute('aria-expanded', 'true');
  const note = document.createElement('span');
  note.className = 'meaning';
  note.setAttribute('role', 'status');
  // Screen readers announce a status only if its text changes after it is in the page.
  term.closest('p, li')?.append(note);
  note.textContent = term.dataset.meaning ?? '';
}

function closeMeaning() {
  document.querySelector('.meaning')?.remove();
  document.querySelector('.term[aria-expanded=true]')?.setAttribute('aria-expanded', 'false');
}

export function explainTerms() {
  for (const term of document.querySelectorAll('a.term')) {
    term.setAttribute('role', 'button');
    term.setAttribute('aria-expanded', 'false');
  }
  document.addEventListener('click', (event) => {
    const term = event.target instanceof Element ? event.target.closest('a.term') : null;
    // With a modifier, the reader wants the link.
    if (!(term instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    toggleMeaning(term);
  });
  document.addEventListener('keydown', (event) => {
    const term = document.activeElement;
    if (event.key === 'Escape') closeMeaning();
    if (event.key !== ' ' || !(term instanceof HTMLAnchorElement) || !term.matches('.term')) return;
    event.preventDefault();
    toggleMeaning(term);
  });
}
