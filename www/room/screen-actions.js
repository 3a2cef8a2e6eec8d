// What a lecturer can do in a room: one list for the keys, the menu and the buttons of the presenter's window.

import { lectureTexts } from '../lecture/texts/lecture.js';
import { screenTexts } from './texts/screen.js';
import { roomTexts } from './texts/room.js';

/** @typedef {import('./protocol.js').Room} Room */
/** @typedef {import('./protocol.js').Command} Command */
/** @typedef {import('../texts/languages.js').Language} Language */

/**
 * @typedef {object} ScreenAction
 * @property {string} label
 * @property {string} [key]
 * @property {Command} [command] for the master
 * @property {'parts' | 'stop' | 'home' | 'results' | 'qr-code' | 'black-screen' | 'pen' | 'full-screen' | 'presenter'} [local] what
 *   the window does instead
 * @property {boolean} [isOn] of a switch
 * @property {boolean} [startsGroup]
 */

/**
 * What the forward key does. It also asks the questions and ends the room, because a remote control has no other key.
 *
 * @param {Room} room
 * @param {number} joined
 * @param {Language} language
 * @returns {ScreenAction | undefined}
 */
export function forwardAction({ state, place, poll, round, hasQuestion }, joined, { tag, texts }) {
  const [words, lecture] = [screenTexts(tag), lectureTexts(tag)];
  const next = (/** @type {string} */ label) => /** @type {ScreenAction} */ ({ label, command: { do: 'next' } });
  if (state === 'stopped') return undefined;
  if (place === 'end') return { label: words.stop, local: 'stop' };
  if (place === 'title') return next(lecture.start);
  if (poll?.phase === 'open') return next(words.close);
  if (poll?.phase === 'closed') return next(lecture.audience.reveal);
  if (round?.phase === 'open' && !poll) return next(words.resolve);
  return hasQuestion && !poll && joined > 0 ? { label: words.ask, command: { do: 'ask' } } : next(texts.next);
}

/**
 * All actions but forward and back.
 *
 * @param {Room} room
 * @param {{ maySteer: boolean, isPresenter: boolean }} window
 * @param {string} tag of a language
 * @returns {ScreenAction[]}
 */
export function screenActions(room, { maySteer, isPresenter }, tag) {
  const [words, lecture] = [screenTexts(tag), lectureTexts(tag)];
  /** @type {(name: keyof import('./protocol.js').Switches, key: string) => ScreenAction} */
  const toggle = (name, key) => ({
    label: words[name],
    key,
    isOn: room[name],
    command: { do: 'set', [name]: !room[name] },
  });
  const runs = maySteer && room.state !== 'stopped';
  const asks = room.hasQuestion && !room.poll;
  const hasParts = room.parts.length > 0;
  const isAway = room.isChanged || (room.place === 'class' && hasParts);
  /** @type {(ScreenAction | false)[][]} */
  const groups = [
    [
      runs && asks && { label: words.ask, key: 'Shift A', command: { do: 'ask' } },
      runs && asks && { label: words.pass, key: 'N', command: { do: 'next' } },
      runs && isAway && { label: lecture.backToLecture, key: 'Esc', command: { do: 'return' } },
      runs && hasParts && { label: words.goTo, key: 'G', local: 'parts' },
      runs && room.place !== 'class' && { label: roomTexts(tag).class, key: 'C', command: { do: 'class' } },
    ],
    runs ? [toggle('writes', 'W'), toggle('teams', 'T'), toggle('plays', 'Space'), toggle('admits', 'J')] : [],
    [
      { label: words.code, key: 'Q', local: 'qr-code' },
      { label: lecture.black, key: 'B', local: 'black-screen' },
      { label: lecture.pen, key: ';', local: 'pen' },
      { label: words.fullScreen, key: 'F', local: 'full-screen' },
      maySteer && {
        label: isPresenter ? lecture.openProjector : words.openPresenter,
        key: 'Shift P',
        local: 'presenter',
      },
    ],
    [
      maySteer && { label: words.results, key: 'E', local: 'results' },
      maySteer && { label: words.home, key: 'H', local: 'home' },
      runs && { label: words.stop, key: 'X', local: 'stop' },
    ],
  ];
  const filled = groups.map((group) => group.flatMap((action) => action || [])).filter((group) => group.length > 0);
  return filled.flatMap((group, place) =>
    group.map((action, at) => ({ ...action, startsGroup: place > 0 && at === 0 })),
  );
}

/** The pages and parts of a lecture. @param {Room} room @param {Language} language @returns {ScreenAction[]} */
export function partActions({ parts }, { tag, translate }) {
  const { titlePage, lastPage } = screenTexts(tag);
  const named = parts.map(({ title }, at) => ({
    label: `${at + 1}. ${translate(title)}`,
    key: at < 9 ? `${at + 1}` : undefined,
  }));
  const pages = [{ label: titlePage }, ...named, { label: lastPage }];
  return pages.map((page, at) => ({ ...page, command: { do: 'open', part: at - 1 } }));
}

/** A key as the actions name it. @param {string} key in lower case */
export function keyName(key, { hasShift = false } = {}) {
  /** @type {Record<string, string>} */
  const names = { ' ': 'Space', escape: 'Esc', '.': 'B', pagedown: '→', arrowright: '→', pageup: '←', arrowleft: '←' };
  // Some keyboards need Shift for a sign.
  return names[key] ?? `${hasShift && /^[a-z]$/.test(key) ? 'Shift ' : ''}${key.toUpperCase()}`;
}
