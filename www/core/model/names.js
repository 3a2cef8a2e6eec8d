// The names that the page uses in place of those of scripts: server, `client 2`, `x=1`, `x=?` and `delete x`.
//
// The simulation keeps its own words, because programs read them. Keys and values are the user's, and never change.

import { commandText } from './commands.js';
import { nameTexts } from './texts/names.js';

/**
 * `c2` as `client 2`. Other names stay.
 *
 * @param {string} id
 */
export const clientName = (id) => id.replace(/^c(?=\d+$)/, 'client ');

/**
 * The name of a client or a server in the reader's language. An ID such as `n1` stays, as does a name that a user's
 * protocol has made up.
 *
 * @param {string} name a client's ID, or a role with or without a number: `c2`, `acceptor 1`
 * @param {string} tag of a language
 */
export function localName(name, tag) {
  const [, role, number] = /^(\w+) (\d+)$/.exec(clientName(name)) ?? [];
  /** @type {{ numbered: Record<string, (values: { number: string }) => string>, single: Record<string, string> }} */
  const { numbered, single } = nameTexts(tag);
  return numbered[role]?.({ number }) ?? single[name] ?? name;
}

/**
 * A server's name where there is little room: `acceptor 2` as `A2`, and `coordinator` as `C`. An ID stays.
 *
 * @param {string} name
 */
export const shortName = (name) => name.replace(/^(\D)[^\d\s]*(?: (?=\d)|$)/, (_, letter) => letter.toUpperCase());

/**
 * The ID of a message, `n3->c2#9`, as `message from n3 to client 2`.
 *
 * @param {string} id
 * @param {string} [tag] of a language
 */
export const routeLabel = (id, tag = 'en') =>
  id.replace(/^(\w+)->(\w+)#.*/, (_, from, to) =>
    nameTexts(tag).route({ from: localName(from, tag), to: localName(to, tag) }),
  );

/**
 * The number of a duplicate that the network made; 0 for the message itself.
 *
 * @param {string} id
 */
export function copyNumber(id) {
  return Number(/\.(\d+)$/.exec(id)?.[1] ?? 0);
}

const COMMAND = String.raw`put \S+ \S+|(?:get|delete) \S+`;

/** @param {string} text */
const keep = (text) => text;

/** @type {(text: string, ...parts: string[]) => string} */
const withCommand = (_, before, command, after) => before + commandText(command) + after;

/**
 * Parts of a text, and what becomes of each. The first that matches at a place wins, so no later one sees a key or a
 * value.
 *
 * @type {[pattern: RegExp, replace: (text: string, ...parts: string[]) => string][]}
 */
const PARTS = [
  [/`((?:put \S+|get|delete) \S+(?: by \w+)?)`/, (_, command) => commandText(command)],
  [/PUT "(\S+)" = "(\S+)" -> OK/, (_, key, value) => `${key}=${value} → OK`],
  [/PUT "(\S+)" -> REJECTED \(key exists\)/, (_, key) => `a write → key already exists: ${key}`],
  [/GET "(\S+)" -> (NOT FOUND|"\S+")/, (_, key, found) => `${key}=? → ${found.replace(/^NOT FOUND/, 'not found')}`],
  [/DELETE "(\S+)" -> (OK|NOT FOUND)/, (_, key, end) => `delete ${key} → ${end === 'OK' ? end : 'not found'}`],
  // The only two sentences with a command outside of backticks. Elsewhere, "get a majority" is English.
  [new RegExp(`(is answered: )(${COMMAND})( →)`), withCommand],
  [new RegExp(`(applies entry \\d+, )(${COMMAND})(: )`), withCommand],
  // A joint configuration gets the arrow that it has on the stage.
  [/`[n\d ]+ -> n\d[^`]*`|\bn\d+ -> n\d+/, (members) => members.replace('->', '→')],
  // Steps of scripts, values, answers of the store, and the IDs of messages.
  [/`[^`]*`|"[^"]*"|\S+=\S+|key (?:already exists|not found): \S+|\S+->\S+#\S+/, keep],
  [/\b(?:[Cc]lient )?(c\d+)\b/, (_, id) => clientName(id)],
  [/\b([Nn])ode(s?)\b/, (_, first, plural) => `${first === 'N' ? 'S' : 's'}erver${plural}`],
];
const ANY_PART = new RegExp(PARTS.map(([{ source }]) => source).join('|'), 'g');
/** @type {typeof PARTS} */
const WHOLE_PARTS = PARTS.map(([{ source }, replace]) => [new RegExp(`^(?:${source})$`), replace]);

/**
 * A sentence of the simulation in the names of the page.
 *
 * @param {string} text
 * @param {string[]} [userWords] keys and values that stand in it without any mark
 */
export const reword = (text, userWords = []) =>
  text.replace(ANY_PART, (part) => {
    const found = userWords.includes(part) ? undefined : WHOLE_PARTS.find(([pattern]) => pattern.test(part));
    return found ? part.replace(...found) : part;
  });

const ITEM_START = String.raw`^|[:,] |\(`;
/** The end of the value or of an item, or the start of a remark such as `(term 1)` or `of c2`. */
const ITEM_END = String.raw`$|[,)](?: |$)| \(| of c\d`;
/** Lazy, so that a comma or a parenthesis after the last word is not taken for a part of it. */
const SHORTEST_COMMAND = String.raw`put \S+? \S+?|(?:get|delete) \S+?`;
/** A command that is a whole item of a list: `put x 1 (term 1), get y`. */
const LISTED_COMMAND = new RegExp(`(${ITEM_START})(${SHORTEST_COMMAND})(?=${ITEM_END})`, 'g');

/**
 * The same for a value that is no sentence, such as a field of a message. Its commands have no backticks.
 *
 * @param {string} value
 */
export const rewordValue = (value) => reword(value.replace(LISTED_COMMAND, '$1`$2`'));

/**
 * Other keys go by what is printed on them, but nothing is printed on the space bar.
 *
 * @param {string} label of a key, in English
 * @param {string} tag of a language
 */
export const localKey = (label, tag) => (label === 'Space' ? nameTexts(tag).spaceKey : label);
