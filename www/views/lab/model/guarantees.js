// The state of each guarantee. One "holds" only if its check has left nothing out.

/** @typedef {import('../../../core/model/types.js').CheckCard} CheckCard */
/** @typedef {import('../../../core/model/types.js').Gap} Gap */

/**
 * @typedef {object} GuaranteeRow
 * @property {string} invariant
 * @property {'broken' | 'not fully checked' | 'holds'} state
 * @property {CheckCard | undefined} check undefined if the check is off
 * @property {string[]} gaps a sentence for each thing that was left out before a violation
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
    const gaps = allGaps.filter((gap) => gap.invariant === invariant && gap.cause !== 'broken').map(({ text }) => text);
    if (check?.violation) return { invariant, state: 'broken', check, gaps };
    return { invariant, state: gaps.length > 0 ? 'not fully checked' : 'holds', check, gaps };
  });
  const steps = (/** @type {GuaranteeRow} */ row) => row.check?.violation?.steps ?? 0;
  rows.sort((one, other) => steps(one) - steps(other));
  return ['broken', 'not fully checked', 'holds'].flatMap((state) => rows.filter((row) => row.state === state));
}

/** @param {GuaranteeRow[]} rows */
export function guaranteeSummary(rows) {
  const count = (/** @type {GuaranteeRow['state']} */ state) => rows.filter((row) => row.state === state).length;
  const broken = count('broken');
  const unchecked = count('not fully checked');
  const total = rows.length;
  if (broken > 0) return `${broken} of ${total} guarantees are broken.`;
  if (unchecked === 0) return `All ${total} guarantees hold.`;
  return `No violation was found, but ${unchecked} of ${total} ${unchecked === 1 ? 'was' : 'were'} not fully checked.`;
}
