// The bar below every stage: what the visitor can do to the cluster at the left, time in the middle, and questions at
// the right.
//
// It only draws. A story fills it with scenes, and the Lab with events. core/styles/action-bar.css has its styles.

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';

/**
 * @typedef {object} BarButton
 * @property {string} name stays the same in all languages; the button has it as `data-do`
 * @property {string} label
 * @property {string} [short] the label in a narrow bar
 * @property {boolean} [hasIcon] whether an action shows the icon of its name, in place of the label
 * @property {string} [hint]
 * @property {boolean} [isDisabled] it still keeps the focus
 * @property {boolean} [isExpanded] for a button that opens a panel
 * @property {(button: HTMLElement) => unknown} run
 */

/**
 * @typedef {object} Time
 * @property {unknown} position such as `9 of 13`
 * @property {boolean} isPlaying
 * @property {string} [invitation] a visible label for Play
 * @property {(() => unknown) | undefined} back undefined at the start
 * @property {() => unknown} togglePlay
 * @property {() => unknown} [next] a room has neither this nor a speed, since the room server sets the pace
 * @property {boolean} [isAtEnd] whether Next has nothing more to show
 * @property {(direction: 1 | -1) => unknown} [stepEvent] while a stage is paused
 * @property {{ value: number, choices: [value: number, label: string][], choose(value: number): unknown }} [speed]
 */

/**
 * @typedef {object} Bar
 * @property {unknown} [track] where in the run it is, above the buttons
 * @property {BarButton[]} actions
 * @property {Time} [time] not for those who only watch
 * @property {BarButton} [undo] can come and go without moving another button
 * @property {BarButton[]} tools
 * @property {BarButton['run']} [openMenu] of all that has no button
 */

/**
 * @typedef {Record<'back' | 'next' | 'play' | 'pause' | 'event' | 'eventBack' | 'eventForward' | 'speed' | 'more',
 *   string>} BarTexts
 */

/** @type {Record<string, string>} */
const ICONS = {
  back: 'M15 5L8 12L15 19',
  next: 'M9 5L16 12L9 19',
  play: 'M8 6L18 12L8 18Z',
  pause: 'M9 7V17M15 7V17',
  'event-back': 'M13 7L6 12L13 17ZM18 7V17',
  'event-forward': 'M11 7L18 12L11 17ZM6 7V17',
  undo: 'M9 5L4 10L9 15M4 10H15A4.5 4.5 0 0 1 15 19H13',
  'choose-key': 'M4 20L5 15L16 4L20 8L9 19ZM13 7L17 11',
  more: 'M5 12H5.1M12 12H12.1M19 12H19.1',
};

/** @param {string} name */
const icon = (name) => html`<svg viewBox="0 0 24 24" aria-hidden="true"><path d=${ICONS[name]} /></svg>`;

/**
 * @param {BarButton} button
 * @param {unknown} [picture] in place of the label
 */
function drawButton({ name, label, short, hint, isDisabled, isExpanded, run }, picture) {
  const words = short ? html`<span class="if-wide">${label}</span><span class="if-narrow">${short}</span>` : label;
  return html`<button
    type="button"
    data-do=${name}
    aria-label=${picture || short ? label : nothing}
    title=${hint ?? (picture ? label : nothing)}
    aria-haspopup=${name === 'more' ? 'menu' : nothing}
    aria-expanded=${isExpanded ?? nothing}
    aria-disabled=${isDisabled ? 'true' : nothing}
    @click=${(/** @type {Event} */ { currentTarget }) => isDisabled || run(/** @type {HTMLElement} */ (currentTarget))}
  >
    ${picture ?? words}
  </button>`;
}

/** @param {BarButton} action */
const drawAction = (action) => drawButton(action, action.hasIcon ? icon(action.name) : undefined);

/**
 * @param {NonNullable<Time['speed']>} speed
 * @param {BarTexts} texts
 */
function drawSpeed(speed, texts) {
  const choose = (/** @type {Event} */ { target }) =>
    speed.choose(Number(/** @type {HTMLSelectElement} */ (target).value));
  return html`<select aria-label=${texts.speed} title=${texts.speed} @change=${choose}>
    ${speed.choices.map(([value, label]) => html`<option value=${value} .selected=${live(value === speed.value)}>${label}</option>`)}
  </select>`;
}

/**
 * @param {NonNullable<Time['stepEvent']>} step
 * @param {BarTexts} texts
 */
const drawEventButtons = (step, texts) =>
  html`<div class="bar-events">
    ${drawButton({ name: 'event-back', label: texts.eventBack, run: () => step(-1) }, icon('event-back'))}
    <span aria-hidden="true">${texts.event}</span>
    ${drawButton({ name: 'event-forward', label: texts.eventForward, run: () => step(1) }, icon('event-forward'))}
  </div>`;

/**
 * @param {Time} time
 * @param {BarTexts} texts
 */
function drawTime({ position, isPlaying, invitation, back, togglePlay, next, isAtEnd, stepEvent, speed }, texts) {
  const play = isPlaying ? texts.pause : (invitation ?? texts.play);
  const playContent = html`${icon(isPlaying ? 'pause' : 'play')}${play === invitation ? html`<span>${play}</span>` : nothing}`;
  return html`<div class=${stepEvent ? 'bar-time has-events' : 'bar-time'}>
    <span class="bar-position">${position}</span>
    ${drawButton({ name: 'back', label: texts.back, isDisabled: !back, run: () => back?.() }, icon('back'))}
    ${drawButton({ name: 'play', label: play, run: () => togglePlay() }, playContent)}
    ${next ? drawButton({ name: 'next', label: texts.next, isDisabled: isAtEnd, run: () => next() }, icon('next')) : nothing}
    ${speed ? drawSpeed(speed, texts) : nothing} ${stepEvent ? drawEventButtons(stepEvent, texts) : nothing}
  </div>`;
}

/**
 * @param {Bar} bar
 * @param {BarTexts} texts
 */
export const actionBar = ({ track, actions, time, undo, tools, openMenu }, texts) =>
  html`<div class="action-bar">
    ${track ? html`<div class="bar-track">${track}</div>` : nothing}
    <div class="bar-actions">${actions.map(drawAction)}</div>
    ${undo ? drawButton(undo, html`${icon('undo')}<span>${undo.label}</span>`) : nothing}
    ${time ? drawTime(time, texts) : nothing}
    <div class="bar-tools">${tools.map((tool) => drawButton(tool))}</div>
    ${openMenu ? drawButton({ name: 'more', label: texts.more, run: openMenu }, icon('more')) : nothing}
  </div>`;
