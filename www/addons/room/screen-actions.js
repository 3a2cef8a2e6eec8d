// What a lecturer can do in a room besides what every lecture offers.

import { joinGroups, stepActions, windowActions } from '../../teaching/lecture/actions.js';
import { lectureTexts } from '../../teaching/lecture/texts/lecture.js';
import { screenTexts } from './texts/screen.js';
import { roomTexts } from './texts/room.js';

/** @typedef {import('./protocol.js').Room} Room */
/** @typedef {import('./protocol.js').Command} Command */
/** @typedef {import('../../core/texts/languages.js').Language} Language */

/** @typedef {import('../../teaching/lecture/actions.js').Action<Command>} ScreenAction */

/**
 * What the forward key does. It also asks the questions and ends the room, because a remote control has no other key.
 *
 * @param {Room} room
 * @param {boolean} wantsQuestion whether a question is worth asking: the lecturer has written it, or somebody has
 *   joined
 * @param {Language} language
 * @returns {ScreenAction | undefined}
 */
export function forwardAction({ state, place, poll, round, hasQuestion }, wantsQuestion, { tag, texts }) {
  const words = screenTexts(tag);
  const lecture = lectureTexts(tag);
  const next = (/** @type {string} */ label) => /** @type {ScreenAction} */ ({ label, command: { do: 'next' } });
  if (state === 'stopped') return undefined;
  if (place === 'end') return { label: words.stop, local: 'stop' };
  if (place === 'title') return next(lecture.start);
  if (poll?.phase === 'open') return next(words.close);
  if (poll?.phase === 'closed') return next(lecture.audience.reveal);
  if (round?.phase === 'open' && !poll) return next(words.resolve);
  return hasQuestion && !poll && wantsQuestion
    ? { label: lecture.audience.ask, command: { do: 'ask' } }
    : next(texts.next);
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
  const words = screenTexts(tag);
  /** @type {(name: keyof import('./protocol.js').Switches, key: string) => ScreenAction} */
  const toggle = (name, key) => ({
    label: words[name],
    key,
    isOn: room[name],
    command: { do: 'set', [name]: !room[name] },
  });
  const runs = maySteer && room.state !== 'stopped';
  /** @type {(ScreenAction | false)[][]} */
  const groups = [
    [
      ...(runs ? stepActions(room, tag) : []),
      runs && room.place !== 'class' && { label: roomTexts(tag).class, key: 'C', command: { do: 'class' } },
    ],
    runs
      ? [
          toggle('writes', 'W'),
          toggle('freeText', 'Shift W'),
          toggle('teams', 'T'),
          toggle('plays', 'Space'),
          toggle('admits', 'J'),
        ]
      : [],
    windowActions({ maySteer, isPresenter }, tag),
    [
      maySteer && { label: words.results, key: 'E', local: 'results' },
      maySteer && { label: words.home, key: 'H', local: 'home' },
      runs && { label: words.stop, key: 'X', local: 'stop' },
    ],
  ];
  return joinGroups(groups);
}
