// Makes answers of "Why?" short enough for the audience to read.

import { lectureTexts } from './texts/lecture.js';

/** @typedef {import('../model/types.js').AnswerClaim} AnswerClaim */
/** @typedef {import('../texts/languages.js').Language} Language */

export const MAX_LETTERS = 300;

/** The claims that say whether an entry is safe. */
const VERDICTS = [
  ...['committed', 'superseded', 'differs-from-committed', 'lost'],
  ...['can-be-overwritten', 'no-overwrite-found', 'no-entry'],
];
/** These claims would take the room of the reason. */
const ASIDES = ['can-be-committed', 'other-entry'];
/**
 * In an answer to `elections`, the part about each node begins with one of these. The value says whether it leads or
 * wins.
 *
 * @type {Record<string, boolean>}
 */
const OUTCOMES = { leads: true, 'would-win': true, 'would-lose': false };

/**
 * The verdict on an entry, and as many of its reasons as fit.
 *
 * @param {AnswerClaim[]} claims
 * @param {Language} language
 */
export function entryLines(claims, { translate }) {
  const lines = claims
    .filter(({ kind }) => !ASIDES.includes(kind))
    .map((claim) => ({ kind: claim.kind, text: translate(claim.text, [claim]) }));
  const verdicts = lines.filter(({ kind }) => VERDICTS.includes(kind));
  // The question says already that the entry is not committed, so the first reason counts for more.
  const [reason, ...others] = lines.filter((line) => !verdicts.includes(line) && line.kind !== 'not-committed');
  const wanted = [...verdicts, reason ?? [], ...lines.filter(({ kind }) => kind === 'not-committed'), ...others].flat();
  let letters = 0;
  const shown = wanted.filter((line) => (letters += line.text.length) <= MAX_LETTERS || verdicts.includes(line));
  return lines.filter((line) => shown.includes(line)).map(({ text }) => text);
}

/**
 * For each node: whether it would win an election, and the first reason. One refusal alone need not decide it, so the
 * others are named, too.
 *
 * @param {AnswerClaim[]} claims
 * @param {Language} language
 */
export function electionLines(claims, { tag, translate }) {
  const say = (/** @type {AnswerClaim} */ claim) => translate(claim.text, [claim]);
  const lines = claims.flatMap((claim, at) => {
    if (!(claim.kind in OUTCOMES)) return [];
    const { slow, lossy } = claim.values;
    // A win that depends on a condition is told with that condition.
    const reason = claim.kind.startsWith('would-') && !slow && !lossy ? claims[at + 1] : claim;
    const hasReason = reason === claim || (reason && !(reason.kind in OUTCOMES));
    const verdict = lectureTexts(tag).questions[OUTCOMES[claim.kind] && !slow ? 'yes' : 'no'];
    const others = claims
      .filter((each) => each !== reason && each.kind === 'would-refuse' && each.values.node === claim.values.node)
      .map(({ values }) => String(values.who));
    const more = others.length > 0 ? ` ${lectureTexts(tag).alsoRefuse(others)}` : '';
    return `${claim.values.node}: ${verdict}. ${hasReason ? say(reason) : ''}${more}`;
  });
  return [...lines, ...claims.filter(({ kind }) => kind === 'entries-under-way').map(say)];
}
