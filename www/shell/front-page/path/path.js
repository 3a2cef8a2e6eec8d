// Leads a visitor of the front page through Raft, one hint at a time, up to a challenge.
//
// src/story/hints.rs chooses the hint. This file decides when it appears, and where: a hint about a server is a callout
// in the picture, which ../front-page.js has drawn, and any other is a bubble at its button.

import { html, render } from 'lit-html';
import { savePreference } from '../../../core/widgets/preferences.js';
import { isAtRest } from '../../../views/story/story-end.js';
import { Bubble } from './bubble.js';
import { Challenge } from './challenge.js';
import { pathTexts } from './texts.js';

// Break it continues the challenge, and must not wait for another chunk then.
export { Challenge };

/** @import { Hint } from '../../../core/model/types.js' */
/** @import { LiveScenes } from '../../../views/story/live-scenes.js' */
/** @import { StoryPlayer } from '../../../views/story/player.js' */
/** @typedef {Hint | { kind: 'play', node?: undefined }} DueHint */

/**
 * An invitation in the picture.
 *
 * @typedef {object} Callout
 * @property {string} text
 * @property {string} node at which it points
 * @property {() => unknown} accept does what it says
 */

const root = document.documentElement;

/**
 * What to suggest now. Nothing is due while the consequences of an action are being told.
 *
 * @param {StoryPlayer} stage
 * @param {Hint} hint for the moment of the session
 * @returns {DueHint | undefined}
 */
function dueHint(stage, hint) {
  // Undo pauses too, but only until the next action.
  if (isAtRest(stage) && !stage.playState.isPausedByUser) return hint;
  return stage.playback.isRunning ? undefined : { kind: 'play' };
}

export class Path {
  #stage;
  #live;
  #words = pathTexts(root.lang);
  #bubble;
  #challenge;
  #hideButton = Object.assign(document.createElement('button'), { type: 'button', className: 'hide-hints' });
  /** @type {Callout | undefined} */
  callout;

  /**
   * @param {StoryPlayer} stage
   * @param {LiveScenes} live
   * @param {{ signal: AbortSignal, onHide: () => void }} frontPage `signal` aborts when it ends
   */
  constructor(stage, live, { signal, onHide }) {
    this.#stage = stage;
    this.#live = live;
    this.#bubble = new Bubble(signal);
    this.#challenge = new Challenge(stage, live.app);

    this.#hideButton.setAttribute('aria-label', this.#words.hide);
    render(html`<span>${this.#words.hide}</span> <span>×</span>`, this.#hideButton);
    this.#hideButton.addEventListener('click', () => {
      savePreference('path', 'dismissed');
      root.dataset.path = 'dismissed';
      onHide();
    });
    document.querySelector('.stage-page')?.after(this.#hideButton);
    signal.addEventListener('abort', () => this.#clear());
  }

  /**
   * Call this whenever the stage has changed.
   *
   * @param {{ hasFirstCallout: boolean }} picture whether it still invites the first click, which needs no simulation
   */
  update({ hasFirstCallout }) {
    const stage = this.#stage;
    if (root.dataset.path === 'dismissed' || root.dataset.view !== 'stage') {
      this.#clear();
      return;
    }
    /** @type {Hint | undefined} */
    const hint = this.#live.app.session.query((core) => core.next_hint());
    if (!hint) return;

    this.#hideButton.hidden = false;
    if (hint.kind === 'challenge') this.#challenge.show();
    else this.#challenge.hide();
    this.#show(hasFirstCallout || this.#challenge.isShown ? undefined : dueHint(stage, hint));
    // That is half a minute before the challenge, so a slow network has time enough.
    if (hint.kind === 'write-to-minority' || hint.kind === 'heal') this.#challenge.preload();
  }

  /** @param {DueHint | undefined} hint */
  #show(hint) {
    this.callout = undefined;
    if (!hint || hint.kind === 'challenge') return this.#bubble.hide();

    const isTouch = matchMedia('(pointer: coarse)').matches;
    const { kind, node = '' } = hint;
    const message = this.#words.hints[kind];
    const text = typeof message === 'string' ? message : message({ isTouch, node });
    if (!node) return this.#bubble.pointAt(kind, text);

    const { app } = this.#live;
    const accept = () =>
      kind === 'write-to-minority' ? this.#live.write(node) : app.apply('caption', `${kind} ${node}`);
    this.callout = { text, node, accept };
    return this.#bubble.announce(text);
  }

  #clear() {
    // The button is about to go, and must not take the keyboard's place with it.
    if (this.#hideButton.matches(':focus-visible'))
      /** @type {HTMLElement | null} */ (document.querySelector('.stage-page [data-do="play"]'))?.focus();
    this.#hideButton.hidden = true;
    this.#show(undefined);
    this.#challenge.hide();
  }
}
