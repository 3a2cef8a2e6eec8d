// The stage of the page. It starts with the recording of its story, while the simulation loads.

import { html, nothing } from 'lit-html';
import { COMMANDS } from '../app/commands.js';
import { isNewer } from '../model/formats.js';
import { findLinkedScene } from '../model/scene-ids.js';
import { button } from '../story/controls.js';
import { StoryPlayer } from '../story/player.js';
import { isRecorded, loadRecording } from '../story/recorded-scenes.js';
import { FIRST_STORY } from '../story/recording.js';
import { pageTexts } from '../texts/page.js';
import { focusContextOf } from '../ui/keyboard.js';
import { commandFor } from '../ui/keys.js';
import { pageUrl } from '../ui/page-url.js';
import { readPreference, savePreference } from '../ui/preferences.js';

/** These parts of the address open a lecture. */
export const LECTURE_OPTIONS = ['lecture', 'presenter', 'projector'];

/** @param {HTMLElement} root @param {import('../texts/languages.js').Language} language @param {import('../story/surroundings.js').Host['goLive']} goLive */
export function createStage(root, language, goLive) {
  const words = { ...pageTexts(language.tag), rules: language.texts.rules };
  const show = (/** @type {string} */ panel) => () => stage.whenLive(({ app }) => app.show(panel), false);
  /** @param {'rules' | 'diagram'} name of a side panel */
  const panelButton = (name) =>
    html`<button
      type="button"
      data-toggles=${name}
      aria-expanded="false"
      title=${words[`${name}Hint`]}
      @click=${show(`stage-${name}`)}
    >
      ${words[name]}
    </button>`;
  /** The bar has these if it has room, and else "More" has them. @param {string} className */
  const spare = (className) => [
    button(words.record, show('record'), words.recordHint, className),
    button(words.stories, show('scenarios'), words.storiesHint, className),
  ];
  const forLectures = [
    button(words.questions, show('questions'), words.questionsHint),
    button(words.qrCode, show('qr-code'), words.qrHint),
  ];
  /** @param {boolean} hasTask */
  const buttons = (hasTask) =>
    html`${panelButton('rules')}${panelButton('diagram')}${spare('if-room')}
      ${button(words.lab, show('lab'), words.labHint)}
      <details class="stage-more">
        <summary>${words.more}</summary>
        <div>
          ${spare('if-no-room')}${hasTask ? nothing : forLectures}
          <a href=${words.learnPage} title=${words.learnHint}>${words.learn}</a>
          <a href="docs/" hreflang="en">${words.docs}</a>
          <a href=${pageUrl().href} @click=${() => savePreference('view', 'stage')}>${words.home}</a>
        </div>
      </details>`;
  document.addEventListener('click', ({ target }) => {
    const more = root.querySelector('.stage-more');
    if (!more?.firstElementChild?.contains(/** @type {Node} */ (target))) more?.removeAttribute('open');
  });
  const { signal } = new AbortController();
  /** @type {StoryPlayer} */
  const stage = new StoryPlayer(root, { language, signal, isInteractive: true, goLive, buttons });
  return stage;
}

/**
 * Plays the recording of the story in the address, unless the address opens something else.
 *
 * @param {StoryPlayer} stage
 * @param {AbortSignal} keys aborts when the app takes the keys
 */
export async function playRecording(stage, keys) {
  const query = new URLSearchParams(location.search);
  const name = query.get('story') ?? FIRST_STORY;
  const opensOther = location.hash.startsWith('#v') || LECTURE_OPTIONS.some((option) => query.has(option));
  if (document.documentElement.dataset.view !== 'stage' || opensOther || isNewer('link', query.get('format'))) return;
  // Without its recording the story runs live. So does a task, which begins with a change.
  const recording = isRecorded(name) ? await loadRecording(name).catch(() => undefined) : undefined;
  if (!recording || recording.task) return;
  stage.open(recording);
  // The live run needs the story's text. Fetched only after the simulation, it would delay the first action by a request.
  const preload = {
    rel: 'preload',
    as: 'fetch',
    crossOrigin: '',
    href: new URL(`./scenarios/${name}.toml`, import.meta.url),
  };
  document.head.append(Object.assign(document.createElement('link'), preload));
  document.addEventListener('keydown', (event) => handleEarlyKey(stage, event), { signal: keys });
  await openScene(stage, query.get('scene'));
}

/** Steps work at once. All other keys are pressed again when the app is there. @param {StoryPlayer} stage @param {KeyboardEvent} event */
function handleEarlyKey(stage, event) {
  const { command } = commandFor(event, focusContextOf(event.target), readPreference('keys') !== 'off') ?? {};
  if (!command || event.defaultPrevented) return;
  event.preventDefault();
  if (command in stage.commands) stage.commands[command]();
  else stage.whenLive(() => document.dispatchEvent(new KeyboardEvent('keydown', event)), command in COMMANDS);
}

/** @param {StoryPlayer} stage @param {string | null} scene as an address names it */
export async function openScene(stage, scene) {
  if (!scene) return;
  const position = findLinkedScene(stage.scenes.names, scene);
  await (position > 1 ? stage.goTo(position) : stage.whenReady());
  if (Number.isNaN(position)) stage.setError('This story has no such scene.');
}
