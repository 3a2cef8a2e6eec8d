// Makes answers of "Why?" short enough for the audience to read.

import { joinNames, joinSentences } from '../../core/model/punctuation.js';
import { lengthOf } from '../../core/model/text-length.js';
import { translateClaim } from '../../views/why/claim-words.js';
import { lectureTexts } from './texts/lecture.js';

/** @typedef {import('../../core/model/types.js').AnswerClaim} AnswerClaim */
/** @typedef {import('../../core/texts/languages.js').Language} Language */

/** As `lengthOf` counts them, so a Chinese character is two. */
export const MAX_LETTERS = 300;

/** The claims that say whether an entry is safe. */
const VERDICTS = [
  ...['committed', 'discarded', 'superseded', 'differs-from-committed', 'lost', 'replaced'],
  ...['safe', 'can-be-overwritten', 'no-overwrite-found', 'no-entry'],
];
/** What an answer says about an injected bug, which a lecture's story tells itself. */
const BUG_NOTES = ['bug-described', 'bug-acted', 'bug-lost-entry', 'bug-won-without-entry'];
/** These claims would take the room of the reason. */
const ASIDES = ['can-be-committed', 'other-entry', 'winners-log', 'electable-holders', ...BUG_NOTES];
/**
 * In an answer to `elections`, the part about each node begins with one of these. The value says whether it leads or
 * wins.
 *
 * @type {Record<string, boolean>}
 */
const ELECTION_VERDICTS = { leads: true, 'would-win': true, 'would-lose': false };
/** The claims that say why no node at all can win. */
const OBSTACLES = ['voters-down', 'no-voter-runs', 'no-majority-reachable'];
/** What an answer says about its experiments without carrying one. */
const EXPERIMENT_NOTES = ['schedules-agree', 'no-cause', 'budget-spent', ...BUG_NOTES];

/**
 * The verdict on an entry, and as many of its reasons as fit.
 *
 * @param {import('../../core/model/types.js').Answer} answer
 * @param {Language} language
 */
export function entryLines({ claims, details_from: detailsFrom }, language) {
  // The details of a discarded entry are about the one that has replaced it.
  const lines = claims
    .slice(0, detailsFrom)
    .filter(({ kind }) => !ASIDES.includes(kind))
    .map((claim) => ({ kind: claim.kind, text: translateClaim(claim.text, claim, language) }));
  const verdicts = lines.filter(({ kind }) => VERDICTS.includes(kind));
  const notCommitted = lines.filter(({ kind }) => kind === 'not-committed');
  const reasons = lines.filter((line) => !verdicts.includes(line) && !notCommitted.includes(line));
  // The question says already that the entry is not committed, so the first reason counts for more.
  const byPriority = [...verdicts, ...reasons.slice(0, 1), ...notCommitted, ...reasons.slice(1)];
  // Verdicts are shown even if they exceed the limit.
  const shown = new Set(verdicts);
  let letters = 0;
  for (const line of byPriority) {
    letters += lengthOf(line.text);
    if (letters > MAX_LETTERS) break;
    shown.add(line);
  }
  return lines.filter((line) => shown.has(line)).map(({ text }) => text);
}

/**
 * For each node: whether it would win an election, and the first reason. One refusal alone need not decide it, so the
 * others are named, too, and so is a rival that would win first.
 *
 * @param {AnswerClaim[]} claims
 * @param {Language} language
 */
export function electionLines(claims, { tag, translate }) {
  const say = (/** @type {AnswerClaim} */ claim) => translate(claim.text, [claim]);
  const words = lectureTexts(tag).questions;

  const lines = [];
  for (const [at, claim] of claims.entries()) {
    if (!(claim.kind in ELECTION_VERDICTS)) continue;
    const { node, slow } = claim.values;
    const wins = ELECTION_VERDICTS[claim.kind] && !slow;
    const reason = firstReason(claim, claims[at + 1]);
    const sentences = [words.wouldWin({ node: String(node), wins }), ...(reason ? [say(reason)] : [])];

    const aboutNode = claims.filter(({ values }) => values.node === node);
    const otherRefusers = aboutNode
      .filter((other) => other !== reason && other.kind === 'would-refuse')
      .map(({ values }) => String(values.who));
    const count = otherRefusers.length;
    if (count > 0) sentences.push(words.alsoRefuse({ nodes: joinNames(otherRefusers, tag), count }));

    const rival = aboutNode.find(({ kind }) => kind === 'would-be-beaten');
    if (rival && rival !== reason) sentences.push(say(rival));
    lines.push(joinSentences(sentences, tag));
  }

  const caveats = claims.filter(({ kind }) => kind === 'entries-under-way' || OBSTACLES.includes(kind));
  return [...lines, ...caveats.map(say)];
}

/**
 * The claim that explains the verdict on a node, if any does.
 *
 * @param {AnswerClaim} verdict
 * @param {AnswerClaim | undefined} next the claim after it
 */
function firstReason(verdict, next) {
  // A win that depends on a condition is told with that condition.
  const isConditional = verdict.values.slow || verdict.values.lossy;
  if (verdict.kind === 'leads' || isConditional) return verdict;
  if (!next || next.kind in ELECTION_VERDICTS) return undefined;
  // The results of experiments follow the last verdict.
  return next.experiment || EXPERIMENT_NOTES.includes(next.kind) ? undefined : next;
}
