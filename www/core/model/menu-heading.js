// What stands above the entries in the menu of a server, a message, a client or a link.

import { contentText } from './commands.js';
import { nodeFacts, thingLabel, thingName } from './labels.js';
import { epochLabel, messageHeading } from './message-words.js';
import { localName } from './names.js';
import { roleName } from './protocol-words.js';
import { joinItems } from './punctuation.js';
import { nodeProblems } from './selectors.js';
import { labelTexts } from './texts/labels.js';
import { localVocabulary } from './vocabulary.js';

/** @import { NodeCard, View, Vocabulary } from './types.js' */

/**
 * For a server, `n4 is a follower in term 4` and what it knows.
 *
 * @param {import('./labels.js').Thing} thing
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {object} [options]
 * @param {import('./message-words.js').Fields} [options.fields] of a message
 * @param {string} [options.tag] of a language
 */
export function menuHeading(thing, view, vocabulary, { fields = [], tag = 'en' } = {}) {
  const message = thing.kind === 'message' ? view.messages.find(({ id }) => id === thing.id) : undefined;
  if (message) {
    const explanation = localVocabulary(vocabulary, tag).messages.find(({ name }) => name === message.kind)?.sentence;
    return messageHeading(message, view, vocabulary, { fields, explanation, tag });
  }

  const client = thing.kind === 'client' ? view.clients.find(({ id }) => id === thing.id) : undefined;
  if (client) {
    const { running } = client;
    const texts = labelTexts(tag).client;
    const facts = running ? [contentText(running), texts.attempt({ number: running.attempts })] : [texts.idle];
    return { title: thingName(thing, view, tag), facts: joinItems(facts, tag) };
  }

  const card = thing.kind === 'node' ? view.nodes.find(({ id }) => id === thing.id) : undefined;
  if (!card) return { title: thingName(thing, view, tag), facts: thingLabel(thing, view, vocabulary, tag) };

  // The title tells of a crash.
  const facts = [...nodeProblems({ ...card, up: true }, tag), ...nodeFacts(card, vocabulary, tag)];
  return { title: nodeSentence(card, vocabulary, tag), facts: joinItems(facts, tag) };
}

/**
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 * @param {string} tag
 */
function nodeSentence(card, vocabulary, tag) {
  const { role, epoch } = card.node;
  const texts = labelTexts(tag).heading;
  const name = localName(card.name, tag);
  if (!card.up) return texts.crashed({ name });

  /** @type {Record<string, (values: any) => string>} */
  const sentences = epoch ? texts.inEpoch : texts.plain;
  // Some roles don't fit the general sentences in every language, and have their own.
  const sentence = (!card.name.startsWith(role) && sentences[role]) || sentences[generalSentenceFor(card)];
  return sentence({
    name,
    role: roleName(role, tag),
    epoch: epoch && epochLabel(epoch, vocabulary, tag),
    startsWithVowel: /^[aeiou]/.test(role),
  });
}

/** @param {NodeCard} card */
function generalSentenceFor({ name, node: { role, mark, epoch } }) {
  // A name such as `acceptor 2` has said the role already.
  if (name.startsWith(role)) return mark === 'crown' && epoch ? 'leads' : 'running';
  if (role.endsWith('ing')) return 'activity';
  return mark === 'crown' ? 'sole' : 'shared';
}
