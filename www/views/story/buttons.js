// The buttons below the figure of a story.

import { html, nothing, render } from 'lit-html';
import { shownPosition } from '../../core/model/scene-ids.js';
import { frameEvidence } from '../stage/verdicts.js';
import { actionBar } from '../../core/widgets/action-bar.js';
import { focusedElement } from '../../core/widgets/focus.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { button } from './controls.js';
import { SPEEDS } from './handlers.js';
import { suggestChanges } from './suggestions.js';

/** @typedef {import('../../core/widgets/action-bar.js').BarButton} BarButton */

/**
 * What a view puts into the bar, in place of the usual.
 *
 * @typedef {{ tools?: () => BarButton[], track?: () => unknown, openMenu?: BarButton['run'] }} CustomParts
 */

/**
 * @typedef {object} Bar
 * @property {import('./player.js').StoryPlayer} player
 * @property {import('./source.js').SceneSource} source
 * @property {import('./surroundings.js').Host} host
 * @property {string} controls `none`, `playback`, `step` or `full`
 * @property {CustomParts} customParts
 * @property {import('./task.js').Task} [task]
 */

/**
 * The speeds of a stage, as the bar offers them.
 *
 * @param {string} tag of a language
 * @returns {[number, string][]}
 */
export const speedChoices = (tag) => SPEEDS.map((speed) => [speed, `${speed.toLocaleString(tag)}×`]);

/**
 * How many scenes the story has. Undefined after an action and after the story's end, when any number can follow.
 *
 * @param {{ number: number, total?: number, isScripted?: boolean, names?: string[], current?: { event?: unknown } }}
 *   scenes
 */
export function knownTotal({ number, total = 0, isScripted, names = [], current }) {
  // A story that was saved after an action opens with generated captions, not with its own scenes.
  const hasGeneratedCaption = names.length > 0 && current?.event !== undefined;
  return isScripted === false || hasGeneratedCaption || number > total ? undefined : total;
}

/** @param {Bar} bar */
export function storyButtons(bar) {
  const { player, source, host, controls, customParts, task } = bar;
  const { texts } = player.language;
  if (controls === 'none') return nothing;
  const goLive = () => player.whenLive(() => {});
  // Only a live run can solve a task.
  if (source.recorded?.task) {
    return html`<div class="stage-task is-waiting">${button(texts.task.start, goLive, texts.tryHint, 'start')}</div>`;
  }

  const showsSceneNumber = !player.playback.keepsRunning && !task?.hasBegun;
  const total = showsSceneNumber ? knownTotal(player.scenes) : undefined;
  const { label, count } = shownPosition(player.scenes.names, player.scenes.number, total);
  const position = count ? texts.sceneOf({ number: label, total: count }) : texts.scene({ number: label });
  const tryIt = controls === 'full' ? [{ name: 'try', label: texts.tryIt, hint: texts.tryHint, run: goLive }] : [];
  const openMenu = customParts.openMenu ?? host.openMenu;
  const tools = customParts.tools ?? host.tools;
  /** @type {import('../../core/widgets/action-bar.js').Bar} */
  const content = {
    track: customParts.track?.() ?? (total ? sceneTrack(player, total) : undefined),
    actions: host.isInteractive ? actionButtons(bar) : tryIt,
    time: timeButtons(player, showsSceneNumber ? position : ''),
    // A story that still counts its scenes is unchanged, and needs the place for that count.
    undo: total ? undefined : undoButton(bar),
    tools: tools?.() ?? [],
    openMenu: openMenu && ((moreButton) => player.playhead.holdFor(openMenu(moreButton))),
  };
  return html`${task?.buttons}${actionBar(content, texts)}`;
}

/**
 * Undo appears with the user's first action. It stays after the last one is undone, so that it keeps the focus.
 *
 * @param {Bar} bar
 * @returns {BarButton | undefined}
 */
function undoButton({ player, source, host, customParts, task }) {
  const hasOwnUndo = task?.hasBegun || customParts.tools?.().some(({ name }) => name === 'undo');
  if (!host.isInteractive || hasOwnUndo) return undefined;

  const app = source.live?.app;
  // The front page plays the visitor's first action from a recording.
  const canUndo = app ? app.canUndo : player.playback.keepsRunning && player.scenes.number > 1;
  const canRedo = app?.session.view.timeline.redo;
  if (!canUndo && !canRedo) return undefined;
  const run = () => player.whenLive((live) => live.app.run('undo'), true, 'undo');
  return { name: 'undo', label: player.language.texts.task.undo, isDisabled: !canUndo, run };
}

/**
 * @param {Bar['player']} player
 * @param {string} position
 * @returns {import('../../core/widgets/action-bar.js').Time}
 */
function timeButtons(player, position) {
  const { texts, tag } = player.language;
  return {
    position,
    isPlaying: player.playback.isRunning,
    invitation: player.haltReason || awaitsRetry(player) ? texts.time.run : undefined,
    back: player.scenes.number > 1 || player.sequence ? () => player.navigation.back() : undefined,
    togglePlay: () => player.playback.toggle(),
    next: () => player.navigation.next({ skipsMotion: true }),
    isAtEnd: player.isAtEnd,
    stepEvent: offersEvents(player) ? (direction) => player.navigation.stepEvent(direction) : undefined,
    speed: { value: player.speed, choices: speedChoices(tag), choose: (speed) => (player.speed = speed) },
  };
}

/**
 * A cluster that otherwise keeps running stops once it is stuck, although its client has yet to try again.
 *
 * @param {Bar['player']} player
 */
function awaitsRetry({ playback, playState, scenes: { current }, frame }) {
  const isStuck = current !== undefined && 'ending' in current && current.ending === 'stuck';
  const hasWaitingClient = frame?.clients.some(
    ({ request, answer, isDisconnected }) => request && !answer && !isDisconnected,
  );
  return playback.keepsRunning && !playState.isPaused && isStuck && hasWaitingClient;
}

/**
 * Whether the bar has the buttons for single events. With reduced motion they are the only way into a scene, so they
 * need no pause.
 *
 * @param {Bar['player']} player
 */
function offersEvents({ playback, playState, answer }) {
  return (playState.isPaused || prefersStillness()) && !playback.isRunning && !answer;
}

/**
 * A progress bar with one segment for each scene. Screen readers skip it, since Back and Next reach the same scenes.
 *
 * @param {Bar['player']} player
 * @param {number} total
 */
function sceneTrack(player, total) {
  const { number, current } = player.scenes;
  const showsVerdict = current !== undefined && 'verdict' in current && !player.isMoving;
  const hasOffender = player.frame?.nodes.some((node) => node.isBroken);
  const isBroken = !player.hidesVerdicts && (showsVerdict || hasOffender);
  const classOf = (/** @type {number} */ scene) => {
    if (scene < number) return 'past';
    if (scene > number) return '';
    return isBroken ? 'now broken' : 'now';
  };
  const goTo = (/** @type {number} */ scene) => {
    // The other window of a lecture would not follow.
    if (player.sequence) return;
    player.playback.stopAfterScene();
    player.navigation.goTo(scene);
  };
  const segment = (/** @type {number} */ scene) =>
    html`<span class=${classOf(scene)} @click=${() => goTo(scene)}></span>`;
  return html`<div class="scene-track" aria-hidden="true">
    ${Array.from({ length: total }, (_, index) => segment(index + 1))}
  </div>`;
}

/**
 * The buttons that change the cluster, such as "Crash the leader".
 *
 * @param {Bar} bar
 * @returns {BarButton[]}
 */
function actionButtons({ player, host, task }) {
  const { playhead, hidden } = player;
  // During a question, whether "Crash the leader" is enabled must not reveal whether anyone leads.
  const frame = playhead.frame && frameEvidence(playhead.frame, hidden);
  const state = { allows: task?.allows, isSettled: player.isSettled && !player.isMoving };
  const suggestions = frame ? suggestChanges(frame, player.language, state) : [];
  const buttons = suggestions.map(({ change, name, label, short }) => ({
    name,
    label,
    short,
    isDisabled: !change,
    run: () => change && player.whenLive(change, true, name),
  }));
  return host.keyChooser ? withKeyChooser(buttons, host.keyChooser) : buttons;
}

/**
 * Adds the button for a request with a key of one's own, after Write and Read.
 *
 * @param {BarButton[]} buttons
 * @param {Pick<BarButton, 'label' | 'run'>} chooser
 * @returns {BarButton[]}
 */
export function withKeyChooser(buttons, { label, run }) {
  const chooser = { name: 'choose-key', label, hasIcon: true, run };
  return buttons.flatMap((button) => (button.name === 'read' ? [button, chooser] : [button]));
}

/**
 * Renders buttons. If that removes the focused one, the focus moves to the one that continues the story.
 *
 * @param {unknown} buttons
 * @param {HTMLElement} bar
 */
export function renderButtons(buttons, bar) {
  const focused = focusedElement();
  // After a click no button keeps the focus, so that keys are shortcuts again.
  const hadFocus = bar.contains(focused) && focused?.matches(':focus-visible');
  render(buttons, bar);
  if (!hadFocus || bar.contains(focused)) return;
  const successors = ['.quiz .go:enabled', '.quiz button', '[data-do="next"]'];
  const [successor] = successors.flatMap((selector) => bar.querySelector(selector) ?? []);
  /** @type {HTMLElement | undefined} */ (successor)?.focus({ preventScroll: true });
}
