// Translates what the room server says, by the kind that comes with its English. A text stays English if it has no
// kind, or one that this page doesn't know, so a page works with a room server of another release.

import { errorMessage } from '../../core/model/errors.js';
import { violationValues } from '../../core/texts/violations.js';
import { serverTexts } from './texts/server.js';

/** @import { Language } from '../../core/texts/languages.js' */
/** @import { TextKind, ViolationKind } from './protocol.js' */

/** The room server has rejected a command. The message is English. */
export class Rejected extends Error {
  /**
   * @param {string} message
   * @param {TextKind} [textKind]
   */
  constructor(message, textKind) {
    super(message);
    this.textKind = textKind;
  }
}

/**
 * @param {TextKind | undefined} textKind
 * @param {string} tag of a language
 * @returns {string | undefined} undefined if there is no translation, so that the room server's English stays
 */
export const serverText = (textKind, tag) => textKind && serverTexts(tag)[textKind.kind]?.(textKind.values);

/**
 * Why a command has failed.
 *
 * @param {unknown} error
 * @param {Pick<Language, 'tag' | 'translate'>} language
 */
export function errorText(error, { tag, translate }) {
  if (!(error instanceof Rejected && error.textKind)) return errorMessage(error);
  // If the simulation has rejected a step, the kind is one of its own.
  return serverText(error.textKind, tag) ?? translate(error.message, error.textKind);
}

/**
 * Which guarantee is broken, or else why the script has stopped.
 *
 * @param {{ failure?: string, broken?: string, violation?: ViolationKind }} room
 * @param {Language} language
 */
export function failureText({ failure = '', broken, violation }, { translate }) {
  if (!broken) return translate(failure);
  // A translation quotes this English if it lacks the kind of the violation.
  const text = failure.replace(`${broken} is broken: `, '');
  const details = violation && violationValues({ ...violation, text });
  return translate(failure, { kind: 'broken', values: { invariant: broken, ...details } });
}
