// Prepares a claim for translation, which sees only its kind and its values, and nothing of the cluster.

import { displayName } from '../model/selectors.js';
import { nameValues } from './by-kind.js';
import { ENGLISH } from './languages.js';
import { pageNames } from './names.js';
import { violationValues } from './violations.js';

/** @import { AnswerClaim, BareClaim, View } from '../model/types.js' */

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
 * The text of the run's first violation, if a claim is about that. Answers tell no later one in detail.
 *
 * @param {BareClaim} claim
 * @param {View} view
 */
export function violationTextOf({ values }, { violation }) {
  if (!violation || values.invariant !== violation.invariant) return undefined;
  const isLaterEvent = values.steps !== undefined && values.steps !== violation.steps;
  return isLaterEvent ? undefined : violation.text;
}

/**
 * A claim whose values have the names that are on screen. One about a violation gets the values of that, too.
 *
 * @param {BareClaim} claim
 * @param {View} view
 * @returns {BareClaim}
 */
export function bareClaim(claim, view) {
  const { kind, experiment } = claim;
  // Clients keep their IDs, which `pageNames` replaces in every language.
  const nameOf = (/** @type {string} */ id) => view.nodes.find((card) => card.id === id)?.name ?? id;
  const values = nameValues(claim.values, nameOf);
  const violation = violationTextOf(claim, view);
  if (violation && view.violation) {
    Object.assign(values, nameValues(violationValues(view.violation), nameOf));
    values.text = wordViolationText(violation, view);
  }
  if (!experiment) return { kind, values };

  const named = (/** @type {AnswerClaim} */ fault) => ({ ...fault, values: nameValues(fault.values, nameOf) });
  const faults = { faults: experiment.faults.map(named), other_faults: experiment.other_faults.map(named) };
  return { kind, values, experiment: { ...experiment, ...faults } };
}

/**
 * A question to a learner whose reasons are ready for translation. A lecturer's own question has no claims.
 *
 * @template {{ claims?: BareClaim[][] }} Question
 * @param {Question} question
 * @param {View} view
 * @returns {Question}
 */
export function withBareClaims(question, view) {
  const claims = question.claims?.map((list) => list.map((claim) => bareClaim(claim, view)));
  return claims ? { ...question, claims } : question;
}
