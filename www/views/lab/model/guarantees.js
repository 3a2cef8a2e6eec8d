// The state of each guarantee. One is intact only if its check has left nothing out.

import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../../core/model/types.js').CheckCard} CheckCard */
/** @typedef {import('../../../core/model/types.js').Gap} Gap */

/**
 * @typedef {object} GuaranteeRow
 * @property {string} invariant
 * @property {'broken' | 'unchecked' | 'intact'} state
 * @property {CheckCard | undefined} check undefined if the check is off
 * @property {Gap[]} gaps what was left out before a violation
 */

/**
 * The broken guarantees in the order in which they broke, then those with gaps, then the others.
 *
 * @param {CheckCard[]} checks
 * @param {Gap[]} allGaps
 * @returns {GuaranteeRow[]}
 */
export function guaranteeRows(checks, allGaps) {
  const names = new Set([...checks, ...allGaps].map(({ invariant }) => invariant));
  /** @type {GuaranteeRow[]} */
  const rows = [...names].map((invariant) => {
    const check = checks.find((each) => each.invariant === invariant);
    const gaps = allGaps.filter((gap) => gap.invariant === invariant && gap.cause !== 'broken');
    if (check?.violation) return { invariant, state: 'broken', check, gaps };
    return { invariant, state: gaps.length > 0 ? 'unchecked' : 'intact', check, gaps };
  });
  const steps = (/** @type {GuaranteeRow} */ row) => row.check?.violation?.steps ?? 0;
  rows.sort((one, other) => steps(one) - steps(other));
  return ['broken', 'unchecked', 'intact'].flatMap((state) => rows.filter((row) => row.state === state));
}

/**
 * @param {GuaranteeRow[]} rows
 * @param {string} tag
 */
export function guaranteeSummary(rows, tag) {
  const texts = labTexts(tag).guarantees;
  const count = (/** @type {GuaranteeRow['state']} */ state) => rows.filter((row) => row.state === state).length;
  const total = rows.length;
  if (count('broken') > 0) return texts.someBroken({ count: count('broken'), total });
  if (count('unchecked') > 0) return texts.someUnchecked({ count: count('unchecked'), total });
  return texts.allHold({ total });
}
