// What a protocol says about itself, in the reader's language. Whatever has no translation keeps the English that came
// with the data, as does a user's own protocol.
//
// The few words that a picture shows are in protocol-words.js, so that a recorded figure needn't load these texts:
// `roleName`, `epochName`, `slotName`, `commitWord`, `timerName` and `labelText`.

import { reword } from './names.js';
import { commitWord, epochName, messageKindName, roleName, slotName } from './protocol-words.js';
import { vocabularyTexts } from './texts/vocabulary.js';

/** @import { OptionCard, ProtocolCard, Vocabulary } from './types.js' */

/**
 * @typedef {object} Labelled
 * @property {(Vocabulary['roles'][number] & { label: string })[]} roles
 * @property {(Vocabulary['messages'][number] & { label: string })[]} messages
 */

/**
 * @param {string} prefix of the keys
 * @param {string} tag
 */
function translator(prefix, tag) {
  const find = (/** @type {string} */ key) => vocabularyTexts(tag)[`${prefix}.${key}`]?.();
  return {
    /** @type {(key: string, english: string) => string} */
    word: (key, english) => find(key) ?? english,
    /** @type {(key: string, english: string) => string} */
    sentence: (key, english) => find(key) ?? reword(english),
  };
}

/** The Lab asks in every frame. @type {WeakMap<Vocabulary, { texts: object, copy: any }>} */
const copies = new WeakMap();

/**
 * A copy for display. Its sentences already have the names of the page, so they need no `reword`.
 *
 * Identifiers stay: `protocol`, `main_timer`, `reads`, and each `name` and `verb`. Roles and messages get a `label` to
 * show in place of their name. Compare only the words of the original, never those of the copy.
 *
 * @template {Vocabulary & Partial<ProtocolCard>} Card
 * @param {Card} vocabulary of a session, or one of `wasm.protocols()`
 * @param {string} tag of a language
 * @returns {Omit<Card, keyof Labelled> & Labelled}
 */
export function localVocabulary(vocabulary, tag) {
  const texts = vocabularyTexts(tag);
  const known = copies.get(vocabulary);
  if (known?.texts === texts) return known.copy;
  const copy = translateVocabulary(vocabulary, tag);
  copies.set(vocabulary, { texts, copy });
  return copy;
}

/**
 * @template {Vocabulary & Partial<ProtocolCard>} Card
 * @param {Card} vocabulary
 * @param {string} tag
 * @returns {Omit<Card, keyof Labelled> & Labelled}
 */
function translateVocabulary(vocabulary, tag) {
  const { word, sentence } = translator(vocabulary.protocol, tag);
  return {
    ...vocabulary,
    title: word('title', vocabulary.title),
    sentence: sentence('sentence', vocabulary.sentence),
    epoch: epochName(vocabulary.epoch, tag),
    slots: word('slots', vocabulary.slots),
    slot: slotName(vocabulary.slot, tag),
    committed: commitWord(vocabulary.committed, tag),
    applied: word('applied', vocabulary.applied),
    lead_attempts: word('lead_attempts', vocabulary.lead_attempts),
    membership_labels: vocabulary.membership_labels.map((label, at) => word(`membership.${at}`, label)),
    counts: vocabulary.counts?.map((count) => ({ ...count, label: sentence(`count.${count.name}`, count.label) })),
    roles: vocabulary.roles.map((role) => ({
      ...role,
      label: roleName(role.name, tag),
      sentence: sentence(`role.${role.name}`, role.sentence),
    })),
    messages: vocabulary.messages.map((message) => ({
      ...message,
      label: messageKindName(message.name, tag),
      sentence: sentence(`message.${message.name}`, message.sentence),
    })),
    admin_commands: vocabulary.admin_commands.map((command) => ({
      ...command,
      label: word(`command.${command.verb}.label`, command.label),
      sentence: sentence(`command.${command.verb}.sentence`, command.sentence),
      section: word(`command.${command.verb}.section`, command.section),
    })),
  };
}

/**
 * A copy for display, whose sentence needs no `reword`. Its `name`, `group` and values stay, because scripts use them.
 *
 * @template {Pick<OptionCard, 'name' | 'label' | 'sentence' | 'section'>} Option
 * @param {Option} option
 * @param {string} protocol
 * @param {string} tag of a language
 * @returns {Option}
 */
export function localOption(option, protocol, tag) {
  const { word, sentence } = translator(`${protocol}.option.${option.name}`, tag);
  return {
    ...option,
    label: word('label', option.label),
    sentence: sentence('sentence', option.sentence),
    section: word('section', option.section),
  };
}

/**
 * @param {string} group
 * @returns {(name: string, tag: string) => string}
 */
const wordsOf = (group) => (name, tag) => translator(group, tag).word(name, name);

/** For the `group` of an option: `elections`. */
export const optionGroupName = wordsOf('group');

/** For the choice of a preset or of a way to read: `paper`, `lease`. */
export const choiceName = wordsOf('choice');

/** For a field of a server or a message: `last entry`. Names from a paper, such as `votedFor`, stay. */
export const factName = wordsOf('fact');

/** For how a leader sends entries to a peer: `probe`. */
export const peerStateName = wordsOf('peer');
