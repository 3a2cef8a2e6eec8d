// For a projector: a black screen, the full screen, and controls that recede.

import { stageTexts } from '../texts/stage.js';

/** In milliseconds. */
const IDLE_AFTER = 3000;

/**
 * Shows or removes a black screen.
 *
 * @param {() => void} [onClick] by default, a click removes it
 */
export function toggleBlackScreen(onClick = toggleBlackScreen) {
  const shown = document.querySelector('.black-screen');
  if (shown) {
    shown.remove();
    return;
  }
  const screen = document.createElement('div');
  screen.className = 'black-screen';
  screen.setAttribute('role', 'status');
  screen.textContent = stageTexts(document.documentElement.lang).blackScreen;
  screen.addEventListener('click', () => onClick());
  document.body.append(screen);
}

/** Fails where the browser offers none, as on an iPhone. */
export async function toggleFullScreen() {
  const root = document.documentElement;
  if (document.fullscreenEnabled)
    return document.fullscreenElement ? document.exitFullscreen() : root.requestFullscreen();
  // Safari before 16.4 has other names.
  const [page, element] = /** @type {any[]} */ ([document, root]);
  return page.webkitFullscreenElement ? page.webkitExitFullscreen() : element.webkitRequestFullscreen();
}

/** The query also knows the browser's own key for it. */
export const isFullScreen = () =>
  Boolean(document.fullscreenElement) || matchMedia('(display-mode: fullscreen)').matches;

/**
 * Gives the root `data-idle` while the pointer rests, so that styles can fade the controls. A touch screen keeps them.
 *
 * @param {() => boolean} [isPresenting]
 */
export function recedeWhenIdle(isPresenting = () => true) {
  if (matchMedia('(pointer: coarse)').matches) return;
  const root = document.documentElement;
  let timer = 0;
  const wake = () => {
    root.removeAttribute('data-idle');
    clearInterval(timer);
    // A lecture can begin while nothing moves.
    timer = Number(setInterval(() => root.toggleAttribute('data-idle', isPresenting()), IDLE_AFTER));
  };
  for (const type of ['pointermove', 'resize']) addEventListener(type, wake);
  wake();
}
