// What a presenter can do, with a room or without: one list for the keys, the menu and the buttons.

import { isUnanswered } from './poll.js';
import { lectureTexts } from './texts/lecture.js';

/** @import { Language } from '../../core/texts/languages.js' */

/** The keys of the parts in their menu. After the digits come the letters. */
const PART_KEYS = '1234567890ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/**
 * Where a lecture is. A room has these fields, too.
 *
 * @typedef {object} Talk
 * @property {string} title
 * @property {string} end the text of the last page
 * @property {{ title: string }[]} parts
 * @property {'title' | 'part' | 'class' | 'end'} place
 * @property {number} part -1 is the title page, and the number of parts is the end
 * @property {import('../../core/model/types.js').SlideLine[]} [slide] the lines of the slide on screen
 * @property {import('../../core/model/types.js').SlideDiagram} [diagram] that of the slide on screen
 * @property {{ title: boolean }} hidden whether the part's title could give an answer away to the class
 * @property {boolean} isChanged whether the run has left the lecture
 * @property {boolean} hasQuestion
 * @property {import('./poll.js').Poll} [poll]
 */

/**
 * The commands that work both in a room and in a lecture without a room server.
 *
 * @typedef {{ do: 'ask' | 'again' | 'pass' | 'return' } | { do: 'open', part: number }} TalkCommand
 */

/**
 * @template [Command=TalkCommand]
 * @typedef {object} Action
 * @property {string} label
 * @property {string} [key]
 * @property {Command} [command] changes what the class sees
 * @property {string} [local] what the window does instead
 * @property {boolean} [isOn] of a switch
 * @property {boolean} [startsGroup]
 */

/**
 * Those that move through the lecture.
 *
 * @param {Talk} talk
 * @param {string} tag of a language
 * @returns {(Action | false)[]}
 */
export function stepActions({ hasQuestion, poll, parts, place, isChanged }, tag) {
  const { audience, backToLecture, goTo } = lectureTexts(tag);
  const asks = hasQuestion && !poll;
  const hasParts = parts.length > 0;
  const isAway = isChanged || (place === 'class' && hasParts);
  return [
    asks && { label: audience.ask, key: 'Shift A', command: { do: 'ask' } },
    (asks || isUnanswered(poll)) && { label: audience.pass, key: 'N', command: { do: 'pass' } },
    poll?.vote === 1 && poll.phase !== 'revealed' && { label: audience.again, key: 'V', command: { do: 'again' } },
    isAway && { label: backToLecture, key: 'Esc', command: { do: 'return' } },
    hasParts && { label: goTo, key: 'G', local: 'parts' },
  ];
}

/**
 * Those that concern only the windows.
 *
 * @param {{ maySteer: boolean, isPresenter: boolean }} window
 * @param {string} tag
 * @returns {(Action | false)[]}
 */
export function windowActions({ maySteer, isPresenter }, tag) {
  const words = lectureTexts(tag);
  return [
    { label: words.code, key: 'Q', local: 'qr-code' },
    { label: words.black, key: 'B', local: 'black-screen' },
    { label: words.pen, key: ';', local: 'pen' },
    { label: words.fullScreen, key: 'F', local: 'full-screen' },
    maySteer && { label: words.experiment, key: 'Shift E', local: 'experiment' },
    maySteer && { label: isPresenter ? words.openProjector : words.openPresenter, key: 'Shift P', local: 'presenter' },
  ];
}

/**
 * One list of the actions that are possible.
 *
 * @template Command
 * @param {(Action<Command> | false)[][]} groups
 * @returns {Action<Command>[]}
 */
export function joinGroups(groups) {
  const filled = groups.map((group) => group.flatMap((action) => action || [])).filter((group) => group.length > 0);
  return filled.flatMap((group, place) =>
    group.map((action, at) => ({ ...action, startsGroup: place > 0 && at === 0 })),
  );
}

/**
 * The pages and parts of a lecture.
 *
 * @param {Talk} talk
 * @param {Language} language
 * @param {{ isPresenter: boolean }} window the class sees every other window
 * @returns {Action[]}
 */
export function partActions({ parts, part, hidden }, { tag, translate }, { isPresenter }) {
  const { titlePage, lastPage, thisPart } = lectureTexts(tag);
  const hidesTitle = hidden.title && !isPresenter;
  const named = parts.map(({ title }, at) => ({
    label: `${at + 1}. ${hidesTitle && at === part ? thisPart : translate(title)}`,
    key: PART_KEYS[at],
  }));
  const pages = [{ label: titlePage }, ...named, { label: lastPage }];
  return pages.map((page, at) => ({ ...page, command: { do: 'open', part: at - 1 } }));
}

/**
 * A key as the actions name it.
 *
 * @param {string} key in lower case
 */
export function keyName(key, { hasShift = false } = {}) {
  /** @type {Record<string, string>} */
  const names = { ' ': 'Space', escape: 'Esc', '.': 'B', pagedown: '→', arrowright: '→', pageup: '←', arrowleft: '←' };
  // Some keyboards need Shift for a sign.
  return names[key] ?? `${hasShift && /^[a-z]$/.test(key) ? 'Shift ' : ''}${key.toUpperCase()}`;
}
