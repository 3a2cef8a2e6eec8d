// What the room server says to people, which its source declares with the macro of src/addons/room/notice.rs.
import { scanSentences } from '../rust-sentences.mjs';

/** @import { Message } from '../po-files.mjs' */

/** By how the kinds begin. The first that fits is the note. */
const NOTES = [
  ['presenter.place.', 'Where a room is in its lecture.'],
  ['presenter.fate.', 'What has become of a message, in a table.'],
  ['presenter.history-ends', 'The last row of a table of messages.'],
  ['presenter.', 'An error or a warning for the lecturer, without final punctuation. {error} is English.'],
  ['room.', 'An error on a phone. It can follow a colon, and has no final punctuation. {what} is "key" or "value".'],
];

/** @returns {Message[]} */
export const extract = () =>
  [...scanSentences().notice]
    // Its text comes from a parser.
    .filter(([kind]) => kind !== 'other')
    .map(([kind, found]) => {
      const [, note] = NOTES.find(([start]) => kind.startsWith(start)) ?? [];
      if (!note) throw new Error(`${found.sources[0]} declares the notice ${kind}: start it with room. or presenter.`);
      return { ...found, key: kind, note };
    });
