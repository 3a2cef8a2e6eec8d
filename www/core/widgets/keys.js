// Which key runs which command.
//
// Keys with Ctrl, Alt or Meta belong to the browser, except for Undo and Redo outside text fields. A single character
// (letter, digit, Space) is a shortcut only while no control has the focus, and the user can switch such shortcuts off
// (WCAG 2.1.4): speech input types characters.

/**
 * keyboard.js handles `close` itself, and passes all other commands to `App.run`.
 *
 * @typedef {import('../session/commands.js').CommandName | 'close'} KeyCommand
 */

/**
 * @typedef {object} KeyBinding
 * @property {string[]} keys as in `KeyboardEvent.key`, in lower case
 * @property {string} [label] by default the key in upper case
 * @property {KeyCommand} command
 * @property {boolean} [shift] whether Shift must be held
 * @property {'usesArrows' | 'usesPages'} [unless] the focused element may use the key itself; see `FocusContext`
 */

/** @type {readonly KeyBinding[]} */
export const KEYS = [
  { keys: [' '], label: 'Space', command: 'play' },
  { keys: ['arrowright'], label: '→', command: 'next-event', unless: 'usesArrows' },
  { keys: ['pagedown'], label: 'Page Down', command: 'next-event', unless: 'usesPages' },
  { keys: ['s'], command: 'next-event' },
  { keys: ['arrowleft'], label: '←', command: 'previous-event', unless: 'usesArrows' },
  { keys: ['pageup'], label: 'Page Up', command: 'previous-event', unless: 'usesPages' },
  { keys: [','], command: 'previous-event' },
  { keys: ['arrowright'], shift: true, label: 'Shift →', command: 'next-key-event', unless: 'usesArrows' },
  { keys: ['arrowleft'], shift: true, label: 'Shift ←', command: 'previous-key-event', unless: 'usesArrows' },
  { keys: ['>'], command: 'event-forward' },
  { keys: ['<'], command: 'event-back' },
  { keys: ['v'], command: 'play-backwards' },
  { keys: ['g'], command: 'seek' },
  { keys: ['u'], command: 'undo' },
  { keys: ['u'], shift: true, label: 'Shift U', command: 'redo' },
  { keys: ['y'], command: 'branches' },
  { keys: ['o'], command: 'scenarios' },
  { keys: ['i'], command: 'compare' },
  { keys: ['e'], command: 'share' },
  { keys: ['n'], command: 'skip-details' },
  { keys: ['['], command: 'slower' },
  { keys: [']'], command: 'faster' },
  { keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'], label: '1 – 9', command: 'select-node' },
  { keys: ['c'], command: 'request' },
  { keys: ['r'], command: 'restart-leader' },
  { keys: ['t'], command: 'spread-timers' },
  { keys: ['a'], command: 'align-timers' },
  { keys: ['x'], command: 'crash-node' },
  { keys: ['z'], command: 'pause-node' },
  { keys: ['p'], command: 'partition' },
  { keys: ['h'], command: 'recover-all' },
  { keys: ['k'], command: 'options' },
  { keys: ['j'], command: 'members' },
  { keys: ['w'], command: 'switch-view' },
  // Remote controls for lectures send these keys.
  { keys: ['.', 'b'], label: '. or B', command: 'black-screen' },
  { keys: ['f'], command: 'full-screen' },
  { keys: ['/'], command: 'questions' },
  { keys: ['a'], shift: true, label: 'Shift A', command: 'ask-audience' },
  { keys: [';'], command: 'pen' },
  { keys: ['p'], shift: true, label: 'Shift P', command: 'presenter' },
  { keys: ['q'], command: 'qr-code' },
  { keys: ['l'], command: 'large-text' },
  { keys: ['?'], command: 'help' },
  { keys: ['escape'], label: 'Esc', command: 'close' },
];

/**
 * What the focused element does with keys itself.
 *
 * @typedef {object} FocusContext
 * @property {boolean} isText it takes text
 * @property {boolean} isControl it is a button, a field, a link or a tab
 * @property {boolean} usesArrows
 * @property {boolean} usesPages it uses Page Up and Page Down, or they scroll the page
 * @property {boolean} isModal a dialog or a menu is open, and gets every key
 */

/**
 * @typedef {Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'altKey' | 'metaKey'>
 *   & { shiftKey?: boolean, isComposing?: boolean }} KeyPress
 */

/**
 * The key in lower case, if the press can be a shortcut at all.
 *
 * @param {KeyPress} press
 * @param {FocusContext} focus
 * @param {boolean} [allowsCharacters] whether single characters are shortcuts
 * @returns {string | undefined}
 */
export function shortcutKey(press, focus, allowsCharacters = true) {
  if (press.ctrlKey || press.altKey || press.metaKey || press.isComposing || focus.isModal) return undefined;
  const key = press.key.toLowerCase();
  if (key.length === 1 && (focus.isControl || !allowsCharacters)) return undefined;
  return focus.isText && key !== 'escape' ? undefined : key;
}

/**
 * The command of a key press.
 *
 * @param {KeyPress} press
 * @param {FocusContext} focus
 * @param {boolean} [allowsCharacters]
 * @returns {{ command: KeyCommand, key: string } | undefined}
 */
export function commandFor(press, focus, allowsCharacters) {
  const isUndo = (press.ctrlKey || press.metaKey) && !press.altKey && press.key.toLowerCase() === 'z';
  if (isUndo && !focus.isText && !focus.isModal) return { command: press.shiftKey ? 'redo' : 'undo', key: 'z' };

  const key = shortcutKey(press, focus, allowsCharacters);
  if (key === undefined) return undefined;
  const bindings = KEYS.filter(({ keys }) => keys.includes(key));
  const withSameShift = bindings.find(({ shift = false }) => shift === (press.shiftKey ?? false));
  const binding = withSameShift ?? bindings.find(({ shift }) => !shift);
  if (!binding) return undefined;
  const isUsedByFocus = binding.unless !== undefined && focus[binding.unless];
  return isUsedByFocus ? undefined : { command: binding.command, key };
}

/**
 * The labels of a command's keys.
 *
 * @param {string} command
 */
export const keyLabels = (command) =>
  KEYS.filter((binding) => binding.command === command).map(({ keys, label }) => label ?? keys[0].toUpperCase());

/**
 * The shortest key of a command, for a tooltip.
 *
 * @param {string} command
 */
export const keyLabel = (command) => keyLabels(command).at(-1) ?? '';
