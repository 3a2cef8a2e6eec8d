// The words of the protocols that a picture shows. www/core/model/protocol-words.js looks them up.
import { phraseMessages } from '../rust-phrases.mjs';
import { findInRust, plainMessages } from '../rust-words.mjs';

/** @import { Message } from '../po-files.mjs' */
/** @import { ProtocolCard } from '../../../www/core/model/types.js' */

const TIMER_FILES = ['src/raft/timer.rs', 'src/protocols/multi_paxos/timer.rs', 'src/node/context.rs'];
/** For each `error_kind` of src/kv/mod.rs, the label that has its English. */
const ERROR_LABELS = { exists: 'label.key-exists', missing: 'label.key-not-found' };

/**
 * @param {any} wasm
 * @param {string} protocol
 * @returns {string[]}
 */
function commitWordsOf(wasm, protocol) {
  const run = new wasm.Playground({ protocol });
  const words = Object.values(run.view().commit_words ?? {});
  run.free();
  return words;
}

/** The labels of messages and the failures in answers. */
function labelMessages() {
  const labels = phraseMessages('LABELS', 'label');
  const errors = Object.entries(ERROR_LABELS).map(([error, labelKey]) => ({
    key: `error.${error}`,
    english: `${labels.find(({ key }) => key === labelKey)?.english}`.replace(': {key}', ''),
    values: [],
    note: "The store's answer, in a sentence about a command.",
  }));
  return [
    ...labels.map((label) => ({ ...label, note: 'Written on a message in flight, so keep it short.' })),
    ...errors,
  ];
}

/**
 * @param {any} wasm
 * @returns {Message[]}
 */
export function extract(wasm) {
  /** @type {ProtocolCard[]} */
  const protocols = wasm.protocols();
  const roles = protocols.flatMap((card) => card.roles.map(({ name }) => name));
  const epochs = protocols.map(({ epoch }) => epoch);
  const slots = protocols.map(({ slot }) => slot);
  const kinds = protocols.flatMap(({ messages }) => messages.map(({ name }) => name));
  // Names such as `AppendEntries` are the same in every language.
  const plainKinds = kinds.filter((name) => !/^[A-Z]\w*$/.test(name));
  const commitWords = [
    ...protocols.map(({ committed }) => committed),
    ...protocols.flatMap(({ protocol }) => commitWordsOf(wasm, protocol)),
    ...findInRust(['src/protocol/view/vocabulary.rs'], /uncommitted: "([^"]+)"/g),
  ];
  const timers = findInRust(TIMER_FILES, /Timer::\w+ => "([^"]+)"/g);
  return [
    ...plainMessages('role', roles, 'The role of a server.'),
    ...plainMessages('epoch', epochs, 'It stands before a number, as in "term 3".'),
    ...plainMessages('slot', slots, 'A position in a log.'),
    ...plainMessages('message', plainKinds, 'A kind of message.'),
    ...plainMessages('commit', commitWords, 'The state of an entry, or the label of a row with room for 13 letters.'),
    ...plainMessages('timer', timers, 'The name of a timer, without the word "timer".'),
    ...labelMessages(),
  ];
}
