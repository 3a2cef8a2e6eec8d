// The link that skips the header, on pages whose URL fragment has another job, such as holding a run.

/** Makes the link move the focus without navigating: to the figure if one is on screen, and else to the content. */
export function listenToSkipLink() {
  document.addEventListener('click', (event) => {
    if (!(event.target instanceof Element && event.target.matches('.skip'))) return;
    event.preventDefault();
    const main = /** @type {HTMLElement} */ (document.querySelector('main'));
    // If it could always take the focus, Tab after any click on the page would start from the top.
    main.tabIndex = -1;
    main.addEventListener('blur', () => main.removeAttribute('tabindex'), { once: true });
    main.focus({ preventScroll: true });
    // A hidden figure takes no focus.
    /** @type {SVGElement | null} */ (main.querySelector('.stage-figure[tabindex]'))?.focus();
  });
}
