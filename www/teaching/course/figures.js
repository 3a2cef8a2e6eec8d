// Text and figure work together: a name in the text has the color of its server or entry and lights it up, and a link
// moves the figure to a scene. tools/lessons/lesson-figures.mjs has marked both.

import { connectCards } from './cards.js';
import { createDock } from './dock.js';

/** @typedef {import('../../shell/embed/raft-playground.js').RaftPlayground} Figure */
/** @typedef {Pick<ReturnType<typeof import('./texts/book.js').bookTexts>, 'closeFigure'>} Texts */

/** The names in the text, without those in the SVG of a diagram. */
const NAMES = '.name:not(text)';

const showPictures = () => document.documentElement.classList.remove('has-figures');

/** A hidden picture does not load. It is needed only if its figure fails. */
export function hidePictures() {
  document.documentElement.classList.add('has-figures');
  addEventListener('error', ({ target }) => target instanceof HTMLScriptElement && showPictures(), { capture: true });
}

/**
 * What shows a name in a figure: servers, entries, stores, and the requests and answers of clients.
 *
 * @param {ShadowRoot} root
 * @param {Element} name
 */
function marksOf(root, { localName, textContent }) {
  const marks = [...root.querySelectorAll(localName === 'code' ? '[data-key]' : '.head')];
  const says = (/** @type {Element} */ text) => text.textContent?.split(/[ :,]/).includes(textContent ?? '');
  return marks.filter((mark) => [...mark.querySelectorAll('text')].some(says));
}

/**
 * Follows the figure, whatever moves it.
 *
 * @param {ShadowRoot} root
 * @param {Element[]} names
 * @returns {(lit: Element[]) => void}
 */
function followFigure(root, names) {
  /** @type {Element[]} */
  let pointed = [];
  const update = () => {
    if (root.querySelector('[role=alert]')) showPictures();
    /** @type {Map<string | null, Element[]>} */
    const found = new Map();
    for (const name of names) {
      const marks = found.get(name.textContent) ?? marksOf(root, name);
      found.set(name.textContent, marks);
      const mark = marks.find((each) => each.matches('.head, .entry'));
      const color = mark?.matches('.crashed') ? 'epoch-none' : mark?.getAttribute('class')?.match(/epoch-\w+/)?.[0];
      // What the scene does not have keeps its last color.
      if (color && !name.classList.contains(color)) name.className = `name ${color}`;
    }
    const lit = pointed.flatMap((name) => found.get(name.textContent) ?? []);
    for (const mark of root.querySelectorAll('[data-key]')) mark.toggleAttribute('data-lit', lit.includes(mark));
    const kinds = ['head', 'entry', 'store'].filter((kind) => lit.some((mark) => mark.classList.contains(kind)));
    root.querySelector('.stage-figure')?.setAttribute('data-pointing', kinds.join(' '));
  };
  new MutationObserver(update).observe(root, { subtree: true, childList: true, attributeFilter: ['class'] });
  return (lit) => {
    pointed = lit;
    for (const name of names) name.toggleAttribute('data-lit', lit.includes(name));
    update();
  };
}

/**
 * All names of a passage are one stop of the Tab key, and the arrows go from one to the next. The others are buttons
 * only while the keys are there, or a screen reader would interrupt each sentence.
 *
 * @param {HTMLElement[]} names
 */
function shareTabStop(names) {
  names[0]?.setAttribute('role', 'button');
  names.forEach((name, at) => {
    name.tabIndex = at === 0 ? 0 : -1;
    if (at > 0) name.addEventListener('blur', () => name.removeAttribute('role'));
    name.addEventListener('keydown', (event) => {
      const { key, altKey, metaKey, shiftKey } = event;
      const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
      const hasModifier = altKey || metaKey || shiftKey;
      const leadsIntoFold = step && names[at + step]?.closest('[hidden]');
      if (step && !hasModifier && !leadsIntoFold) {
        names[at + step]?.setAttribute('role', 'button');
        names[at + step]?.focus();
      }
      if (key !== 'Enter' && key !== ' ') return;
      event.preventDefault();
      name.click();
    });
  });
}

/**
 * How the page names the scene that a figure has begun.
 *
 * @param {Event} event
 */
export function sceneOf(event) {
  const { number, name } = /** @type {CustomEvent<{ number: number, name: string }>} */ (event).detail;
  return /^\d+[a-z]$/.test(name) ? name : String(number);
}

/**
 * Connects the links to scenes and the cards of questions.
 *
 * @param {Element} passage
 * @param {Figure} figure
 */
function followLinks(passage, figure) {
  const links = /** @type {HTMLElement[]} */ ([...passage.querySelectorAll('a[data-scene]')]);
  figure.addEventListener('scene', (event) => {
    const current = sceneOf(event);
    for (const link of links) link.setAttribute('aria-current', String(link.dataset.scene === current));
  });
  for (const link of links) {
    link.addEventListener('click', (event) => {
      event.preventDefault();
      figure.goTo(link.dataset.scene ?? 1);
    });
  }
  connectCards(passage, figure);
}

/** @param {Texts} texts */
export function connectFigures(texts) {
  const bringIntoView = createDock(texts.closeFigure);
  for (const passage of document.querySelectorAll('.passage')) {
    const figure = /** @type {Figure} */ (passage.querySelector('raft-playground'));
    if (!figure.shadowRoot) {
      showPictures();
      continue;
    }
    const names = /** @type {HTMLElement[]} */ ([...passage.querySelectorAll(NAMES)]);
    const light = followFigure(figure.shadowRoot, names);
    const pointerOf = (/** @type {EventTarget | null} */ target) =>
      target instanceof Element ? target.closest(`${NAMES}, a[data-scene], .question-card button`) : null;
    const point = (/** @type {EventTarget | null} */ target) => {
      const pointer = pointerOf(target);
      light(names.filter((name) => pointer?.contains(name)));
    };
    for (const type of ['pointerover', 'focusin']) passage.addEventListener(type, ({ target }) => point(target));
    for (const type of ['pointerleave', 'focusout']) passage.addEventListener(type, () => point(null));
    passage.addEventListener('click', (event) => {
      const pointer = pointerOf(event.target);
      // A new scene is to be seen as a whole.
      point(pointer?.closest('a') ? null : pointer);
      if (!pointer) return;
      // The element also follows links to scenes, but it scrolls away from the text.
      event.stopPropagation();
      bringIntoView(figure, pointer);
    });
    shareTabStop(names.filter((name) => !name.closest('a')));
    followLinks(passage, figure);
  }
}
