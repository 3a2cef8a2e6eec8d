// The stage of the page. It starts with the recording of its story, while the simulation loads.

import { isNewer } from '../../core/model/formats.js';
import { findLinkedScene, isPastEnd } from '../../core/model/scene-ids.js';
import { StoryPlayer } from '../../views/story/player.js';
import { isRecorded, loadRecording } from '../../views/story/recorded-scenes.js';
import { FIRST_STORY } from '../../views/story/recording.js';
import { pageTexts } from '../../core/texts/page.js';
import { focusContextOf } from '../../core/widgets/focus-context.js';
import { commandFor } from '../../core/widgets/keys.js';
import { readPreference } from '../../core/widgets/preferences.js';
import { findHeader, showTitle } from './header.js';

/** These parts of the address open a lecture. */
export const LECTURE_OPTIONS = ['lecture', 'presenter', 'projector'];

/**
 * @param {HTMLElement} root
 * @param {import('../../core/texts/languages.js').Language} language
 * @param {import('../../views/story/surroundings.js').Host['goLive']} goLive
 */
export function createStage(root, language, goLive) {
  const { story, why, whyHint, chooseKey } = pageTexts(language.tag);
  root.setAttribute('aria-label', story);
  // Panels belong to the app, so a click that comes before the simulation has loaded waits for it.
  const show = (/** @type {import('../../core/session/panels.js').PlainPanelName} */ panel) =>
    stage.whenLive(({ app }) => app.show(panel), false, panel);
  /** @type {(menu: 'more' | 'share-menu', button: HTMLElement) => void} */
  const showMenu = (menu, button) => stage.whenLive(({ app }) => app.show(menu, { button }), false, menu);
  const tools = () => [
    {
      name: 'why',
      label: why,
      hint: whyHint,
      isExpanded: root.dataset.panel === 'rules',
      run: () => show('stage-rules'),
    },
  ];
  const { signal } = new AbortController();
  /** @type {StoryPlayer} */
  const stage = new StoryPlayer(root, {
    language,
    signal,
    isInteractive: true,
    goLive,
    tools,
    keyChooser: { label: chooseKey, run: () => show('choose-key') },
    openMenu: (button) => showMenu('more', button),
  });
  findHeader().addEventListener('click', (event) => {
    const target = /** @type {Element} */ (event.target).closest('[data-do="share"], [data-place="lab"]');
    if (!target || document.querySelector('.recorder') || event.ctrlKey || event.metaKey || event.shiftKey) return;
    // The Lab opens with the run on screen.
    event.preventDefault();
    target.closest('details')?.removeAttribute('open');
    if (target.matches('a')) show('lab');
    else showMenu('share-menu', /** @type {HTMLElement} */ (target));
  });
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
  const opensOther = location.hash.startsWith('#v') || ['time', ...LECTURE_OPTIONS].some((option) => query.has(option));
  if (document.documentElement.dataset.view !== 'stage' || opensOther || isNewer('link', query.get('format'))) return;
  // Without its recording the story runs live. So does a task, which begins with a change.
  const recording = isRecorded(name) ? await loadRecording(name).catch(() => undefined) : undefined;
  if (!recording || recording.task) return;
  const hasQuestions = query.has('questions');
  if (hasQuestions) stage.setControls('step', true);
  stage.open(recording);
  // A title can give an answer away. The live page shows it whenever no question is coming.
  if (!hasQuestions) showTitle(stage.language.translate(recording.title));
  // The live run needs the story's text. Fetched only after the simulation, it would delay the first action by a
  // request.
  const preload = {
    rel: 'preload',
    as: 'fetch',
    crossOrigin: '',
    href: new URL(`./scenarios/${name}.toml`, import.meta.url),
  };
  document.head.append(Object.assign(document.createElement('link'), preload));
  document.addEventListener('keydown', (event) => handleEarlyKey(stage, event, keys), { signal: keys });
  await openScene(stage, query.get('scene'), query.get('event'));
}

/**
 * Steps work at once. All other keys are pressed again when the app is there.
 *
 * @param {StoryPlayer} stage
 * @param {KeyboardEvent} event
 * @param {AbortSignal} keys aborts when the app takes the keys
 */
function handleEarlyKey(stage, event, keys) {
  const { command } = commandFor(event, focusContextOf(event.target), readPreference('keys') !== 'off') ?? {};
  if (!command || event.defaultPrevented) return;
  event.preventDefault();
  if (command in stage.commands) stage.commands[command]();
  else stage.whenLive(() => pressAgain(event, keys));
}

/**
 * The run can be live before the app takes the keys. A key that was pressed again at that point would only return to
 * `handleEarlyKey`, without end.
 *
 * @param {KeyboardEvent} event
 * @param {AbortSignal} keys aborts when the app takes the keys
 */
function pressAgain(event, keys) {
  const press = () => document.dispatchEvent(new KeyboardEvent('keydown', event));
  if (keys.aborted) press();
  else keys.addEventListener('abort', press);
}

/**
 * @param {StoryPlayer} stage
 * @param {string | null} scene as an address names it
 * @param {string | null} event the number of the one inside that scene at which to pause
 */
export async function openScene(stage, scene, event) {
  if (!scene) return;
  const position = findLinkedScene(stage.scenes.names, scene);
  await (position > 1 ? stage.navigation.goTo(position) : stage.whenReady());
  if (/^\d+$/.test(event ?? '')) {
    stage.playback.pauseNow();
    stage.playhead.showStep(Number(event));
  }
  const texts = pageTexts(stage.language.tag);
  if (Number.isNaN(position)) stage.setError(texts.noScene);
  else if (isPastEnd(stage.scenes.names, scene)) stage.setError(texts.noSceneAfterEnd);
}
