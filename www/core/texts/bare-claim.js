// Prepares a claim for translation, which sees only its kind and its values, and nothing of the cluster.

import { displayName } from '../model/selectors.js';
import { ENGLISH } from './languages.js';
import { pageNames } from './names.js';
import { nameValues } from './phrases.js';

/** @import { AnswerClaim, BareClaim, CheckCard, View } from '../model/types.js' */
/** @typedef {{ view: View, invariants: () => CheckCard[] }} Run */

/**
 * What has contradicted an invariant, with the names of the page. A check knows only the IDs of the servers.
 *
 * @param {string} text of a violation
 * @param {View} view
 */
export function wordViolationText(text, view) {
  // What is quoted can be the user's key or value.
  const named = text.replace(/`[^`]*`|"[^"]*"|\b(n\d+)\b/g, (part, id) => (id ? displayName(view, id) : part));
  return pageNames(named, ENGLISH);
}

/**
 * The text of the violation that a claim is about, if its English quotes that text.
 *
 * @param {BareClaim & { text?: string }} claim
 * @param {Run} run
 */
export function quotedViolation({ values, text }, run) {
  if (!values.invariant) return undefined;
  const quoted = run.invariants().find(({ invariant }) => invariant === values.invariant)?.violation?.text;
  return quoted && text?.includes(quoted) ? quoted : undefined;
}

/**
 * A claim whose values have the names that are on screen. One that quotes a violation gets it as the value `text`.
 *
 * @param {BareClaim & { text?: string }} claim
 * @param {Run} run
 * @returns {BareClaim}
 */
export function bareClaim(claim, run) {
  const { kind, experiment } = claim;
  // Clients keep their IDs, which `pageNames` replaces in every language.
  const nameOf = (/** @type {string} */ id) => run.view.nodes.find((card) => card.id === id)?.name ?? id;
  const values = nameValues(claim.values, nameOf);
  const quoted = quotedViolation(claim, run);
  if (quoted) values.text = wordViolationText(quoted, run.view);
  if (!experiment) return { kind, values };

  const named = (/** @type {AnswerClaim} */ fault) => ({ ...fault, values: nameValues(fault.values, nameOf) });
  const faults = { faults: experiment.faults.map(named), other_faults: experiment.other_faults.map(named) };
  return { kind, values, experiment: { ...experiment, ...faults } };
}
