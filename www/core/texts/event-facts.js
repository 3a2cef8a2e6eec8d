// What a translation needs to know about an event or a reason, but ICU cannot work out from its values.

import { epochName, messageKindName, roleName } from '../model/protocol-words.js';
import { NAME } from './by-kind.js';
import { roundTime } from './times.js';

/** @import { Values } from './by-kind.js' */

/**
 * Further placeholders for some kinds. The extractor lists them in the PO files, with the note.
 *
 * @typedef {object} Facts
 * @property {string[]} kinds
 * @property {string} note for translators
 * @property {(values: Values, tag: string) => Values} derive returns the same names for any values
 */

/** @param {Values[string]} nodes separated by spaces */
const listOf = (nodes) => `${nodes}`.match(NAME) ?? [];

/** @param {Values} values */
function linkFacts({ links }) {
  const [linkFrom, arrow, linkTo = ''] = `${links}`.split(/(->|--)/);
  return { direction: { '->': 'one', '--': 'both' }[arrow] ?? 'all', linkFrom, linkTo };
}

/** @type {Facts[]} */
export const FACTS = [
  {
    kinds: ['entries-stored', 'entries-removed', 'entries-committed', 'commit-learned'],
    note: 'isOne is true if first and last are the same entry.',
    derive: ({ first, last }) => ({ isOne: first === last }),
  },
  {
    kinds: ['links-cut', 'links-healed', 'link-rule-set'],
    note: 'direction is "one" (from linkFrom to linkTo), "both" (between them) or "all" (all links).',
    derive: linkFacts,
  },
  {
    kinds: ['message-received', 'message-lost'],
    note: 'messageName is the kind of the message in your language.',
    derive: ({ message }, tag) => ({ messageName: messageKindName(`${message}`, tag) }),
  },
  {
    kinds: ['partitioned'],
    note: 'isOneGroup is true if groups has only one side, which is separated from all others.',
    derive: ({ groups }) => ({ isOneGroup: !`${groups}`.includes('|') }),
  },
  {
    kinds: ['slot-chosen'],
    note: 'command, ballot and nodes exist only if hasCommand is true.',
    derive: ({ command }) => ({ hasCommand: Boolean(command) }),
  },
  {
    kinds: ['already-voted'],
    note: 'isOwn is true if the server has voted for itself.',
    derive: ({ who, other }) => ({ isOwn: who === other }),
  },
  {
    kinds: ['view-built'],
    note: 'nodeList has the nodes as a list with "and". entries is 0 for an empty log.',
    derive: ({ nodes }) => ({ nodeList: listOf(nodes) }),
  },
  {
    kinds: ['deadline-missed'],
    note: 'missingList has the servers whose vote is missing, as a list with "and".',
    derive: ({ missing }) => ({ missingList: listOf(missing) }),
  },
  {
    kinds: ['role-taken', 'epoch-led'],
    note: 'roleName is the role in your language.',
    derive: ({ role }, tag) => ({ roleName: roleName(`${role}`, tag) }),
  },
  {
    kinds: ['epoch-led'],
    note: 'epochName is your word for the epoch, such as "view".',
    derive: ({ epoch }, tag) => ({ epochName: epochName(`${epoch}`, tag) }),
  },
  {
    kinds: ['takes-lead', 'catches-up-later'],
    note: 'isAtOnce is true if no time passes.',
    derive: ({ after }) => ({ isAtOnce: after === '0ms' }),
  },
  {
    kinds: [
      'answered-at',
      'catches-up-at',
      'committed-at',
      'follows-from',
      'leads-alone',
      'leads-at',
      'leads-throughout',
    ],
    note: 'roundedAt is the time in whole milliseconds.',
    derive: ({ at }) => ({ roundedAt: `${roundTime(at)}` }),
  },
  {
    kinds: ['leads-throughout'],
    note: 'roundedSince is the start in whole milliseconds.',
    derive: ({ since }) => ({ roundedSince: `${roundTime(since)}` }),
  },
  {
    kinds: ['follows-from'],
    note: 'isLeader is true if the node would be the leader itself, and not follow it.',
    derive: ({ node, leader }) => ({ isLeader: node === leader }),
  },
];

/**
 * @param {string} kind
 * @param {Values} values
 * @param {string} tag of a language
 * @returns {Values}
 */
export function deriveFacts(kind, values, tag) {
  const facts = FACTS.filter(({ kinds }) => kinds.includes(kind));
  return Object.assign({}, ...facts.map(({ derive }) => derive(values, tag)));
}
