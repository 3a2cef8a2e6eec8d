// The page of a lesson has only the first picture of an experiment. The other results, and the code that draws them,
// load when the reader reaches for a slider.

/** @param {HTMLElement} figure */
function loadOnDemand(figure) {
  /** @type {HTMLScriptElement | undefined} */
  let script;
  const load = () => {
    if (script) return;
    script = document.createElement('script');
    script.src = `experiment-${figure.dataset.experiment}.js`;
    script.onerror = () => {
      script = undefined;
      figure.querySelector('.outcome')?.replaceChildren(figure.dataset.error ?? '');
    };
    figure.append(script);
  };
  for (const slider of figure.querySelectorAll('input')) {
    for (const type of ['pointerdown', 'focus', 'input']) slider.addEventListener(type, load);
    slider.disabled = false;
  }
}

for (const figure of document.querySelectorAll('figure')) if (figure.dataset.experiment) loadOnDemand(figure);
