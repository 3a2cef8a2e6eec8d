// Translates an event, a refusal or a caption by its kind.

import { deriveFacts } from './event-facts.js';
import { eventTexts } from './events.js';
import { tidySpaces } from './names.js';
import { narrate } from './narrate.js';
import { plainText } from './plain-text.js';
import { hasReaction, localValues } from './by-kind.js';
import { stageTexts } from './stage.js';
import { translateStoreOutput } from './store-output.js';

/** @import { Source, Values } from './by-kind.js' */

/**
 * @param {'event' | 'reason' | 'refusal'} group
 * @param {Source} source
 * @param {string} tag
 * @param {Values} [worded] values that are texts in that language already
 */
function word(group, { kind, who = '', values, nameOf }, tag, worded) {
  const message = eventTexts(tag)[`${group}.${kind}`];
  if (!message) return undefined;
  const facts = deriveFacts(kind, { ...values, who }, tag);
  const named = localValues({ who, values: { ...values, ...facts }, nameOf }, tag);
  return message({ ...translateStoreOutput(named, tag), ...worded });
}

/**
 * The clause for the `{why}` of an event or a claim. Commands keep their backticks.
 *
 * @param {Values} values of which `why` is the kind of the reason
 * @param {string} tag of a translation
 * @returns {string | undefined} undefined if it has no reason, or that has no translation
 */
export const wordReason = (values, tag) => word('reason', { kind: `${values.why}`, values, who: `${values.who}` }, tag);

/**
 * The simulation's own sentence about an event, as a claim quotes it. Commands keep their backticks.
 *
 * @param {Source} event
 * @param {string} tag of a translation
 * @returns {string | undefined} undefined if its kind or its reason has no translation
 */
export function wordEventKind(event, tag) {
  const reason = event.values?.why;
  // A note without a reason is a text of its protocol.
  if (reason === undefined) return event.kind === 'note' ? undefined : word('event', event, tag, { reason: 'none' });
  const why = word('reason', { ...event, kind: `${reason}` }, tag);
  return why && word('event', event, tag, { reason, why });
}

/**
 * @param {Source} source
 * @param {string} tag of a translation
 * @returns {string | undefined} undefined if its kind has no translation
 */
export function translateEvent(source, tag) {
  // A caption would leave the reaction out.
  const caption = hasReaction(source) ? undefined : narrate(source, tag);
  const text = caption ?? wordEventKind(source, tag) ?? word('refusal', source, tag);
  return text && tidySpaces(plainText(text, stageTexts(tag).quotes), tag);
}
