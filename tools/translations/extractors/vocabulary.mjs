// What the protocols say about themselves in menus and in the Lab. www/core/model/vocabulary.js looks it up.
import { reword } from '../../../www/core/model/names.js';
import { findInRust, plainMessages } from '../rust-words.mjs';

/** @import { Message } from '../po-files.mjs' */
/** @import { OptionCard, ProtocolCard } from '../../../www/core/model/types.js' */

const FACT_FILES = ['src/sim/payload.rs', 'src/raft/show/*.rs', 'src/protocols/**/*.rs', 'src/node/message.rs'];

/** Such as `votedFor`, `AppendEntries` and `Raft §5.2`, which are the same in every language. */
const FROM_A_PAPER = /^(?:[a-z]+[A-Z]\w*|[A-Z]\w*[A-Z]\w*|Raft §[\d.]+|)$/;

/**
 * @param {any} wasm
 * @param {string} protocol
 * @returns {OptionCard[]}
 */
function optionsOf(wasm, protocol) {
  const run = new wasm.Playground({ protocol });
  const options = run.options();
  run.free();
  return options;
}

/**
 * @param {string} key
 * @param {{ label: string, sentence: string, section: string }} described an admin command or an option
 */
const descriptionOf = (key, { label, sentence, section }) => [
  [`${key}.label`, label],
  [`${key}.sentence`, reword(sentence)],
  [`${key}.section`, section],
];

/**
 * @param {ProtocolCard} card
 * @param {OptionCard[]} options
 * @returns {Message[]}
 */
function messagesOf(card, options) {
  const { title, slots, applied, lead_attempts } = card;
  const texts = [
    ...Object.entries({ title, sentence: reword(card.sentence), slots, applied, lead_attempts }),
    ...card.membership_labels.map((label, at) => [`membership.${at}`, label]),
    ...card.counts.map(({ name, label }) => [`count.${name}`, reword(label)]),
    ...card.roles.map(({ name, sentence }) => [`role.${name}`, reword(sentence)]),
    ...card.messages.map(({ name, sentence }) => [`message.${name}`, reword(sentence)]),
    ...card.admin_commands.flatMap((command) => descriptionOf(`command.${command.verb}`, command)),
    ...options.flatMap((option) => descriptionOf(`option.${option.name}`, option)),
  ];
  return texts.map(([key, english]) => ({ key: `${card.protocol}.${key}`, english, values: [] }));
}

/**
 * @param {any} wasm
 * @returns {Message[]}
 */
export function extract(wasm) {
  /** @type {ProtocolCard[]} */
  const protocols = wasm.protocols();
  const optionLists = protocols.map(({ protocol }) => optionsOf(wasm, protocol));
  const options = optionLists.flat();

  const groups = options.map(({ group }) => group);
  const choices = options.flatMap(({ kind }) => (typeof kind === 'object' ? kind.word : []));
  const facts = findInRust(FACT_FILES, /Fact::new\("([^"]+)"/g);
  const peerStates = findInRust(['src/raft/progress.rs'], /ProgressState::\w+.* => "([^"]+)"/g);
  const messages = [
    ...protocols.flatMap((card, at) => messagesOf(card, optionLists[at])),
    ...plainMessages('group', groups, 'A group of options.'),
    ...plainMessages('choice', choices, 'A preset of the options, or a way to read a value.'),
    ...plainMessages('fact', facts, 'A field of a server or a message in the inspector. Its value follows.'),
    ...plainMessages('peer', peerStates, 'How a leader sends entries to a follower.'),
  ];
  return messages.filter(({ english }) => !FROM_A_PAPER.test(english));
}
