// Words an answer to "Why?" in the reader's language and with the names of the page, and says each thing once.

import { mainEventOf, wordEvent } from '../diagram/event-words.js';
import { formatMoment } from '../../core/model/format.js';
import { displayName } from '../../core/model/selectors.js';
import { pageNamesWithCode } from '../../core/texts/names.js';
import { rulesTexts } from './texts.js';

/** @import { Answer, AnswerClaim, BareClaim, ChainLink } from '../../core/model/types.js' */
/** @import { Language } from '../../core/texts/languages.js' */
/** @import { Session } from '../../core/session/session.js' */

/**
 * @typedef {object} Reason
 * @property {AnswerClaim} claim
 * @property {string} text
 * @property {string} section
 * @property {boolean} isDetail whether it is folded away
 * @property {ChainLink} [link] the event that it quotes
 */
/** @typedef {{ link: ChainLink, text: string, section: string }} Cause */
/**
 * `more` counts the events that contributed and are not listed.
 *
 * @typedef {{ reasons: Reason[], causes: Cause[], more: number }} WordedAnswer
 */

/** Claims about a state, and the event whose sentence states the same. @type {Record<string, string[]>} */
const RESTATING_EVENTS = { leads: ['elected'], role: ['elected'], follows: ['leader-recognized'] };

/**
 * @param {AnswerClaim} claim
 * @param {AnswerClaim | undefined} next
 */
const isRestatedBy = (claim, next) =>
  next?.kind === 'event' &&
  next.values.who === claim.values.node &&
  RESTATING_EVENTS[claim.kind]?.includes(String(next.values.event));

/**
 * Whether two claims are the two directions of the same links.
 *
 * @param {AnswerClaim | undefined} outgoing
 * @param {AnswerClaim | undefined} incoming
 */
const areOneCut = (outgoing, incoming) =>
  outgoing?.kind === 'links-cut' &&
  incoming?.kind === 'incoming-links-cut' &&
  outgoing.values.node === incoming.values.node &&
  String(outgoing.values.nodes) === String(incoming.values.nodes);

/**
 * Whether a claim adds too little to the others to stand among the first.
 *
 * @param {AnswerClaim} claim
 * @param {AnswerClaim[]} claims
 */
function addsLittle(claim, claims) {
  const find = (/** @type {string} */ kind) => claims.find((each) => each.kind === kind);
  switch (claim.kind) {
    case 'rule': {
      // The commit's own sentence gives the reason, unless the entry was committed along with a later one.
      const commit = claims[claims.indexOf(claim) - 1]?.values;
      return commit?.event === 'entries-committed' && commit.last === find('committed')?.values.slot;
    }
    case 'unsafe-option': {
      const faults = claims.flatMap(({ experiment }) => experiment?.faults ?? []);
      return faults.some(({ values }) => values.bug === claim.values.value);
    }
    default:
      return false;
  }
}

/**
 * A translation tells the event of a violation as the stage does.
 *
 * @param {BareClaim} claim
 */
const sourceOf = (claim) => (claim.values.event === 'violation' ? { ...claim, kind: 'broken' } : [claim]);

/**
 * @param {string} text in English
 * @param {BareClaim} claim
 * @param {Language} language
 */
function say(text, claim, language) {
  const translated = rulesTexts(language.tag).why.quotedRules[text] ?? language.translate(text, sourceOf(claim));
  // An ID such as `n1` and a command such as `x=1` keep their small letter.
  return pageNamesWithCode(translated, language).replace(/^[a-z](?!\d|\S*=)/, (first) => first.toUpperCase());
}

/**
 * @param {Answer} answer
 * @param {Session} session
 * @param {Language} language
 * @returns {Reason[]}
 */
function wordReasons({ claims, chain, details_from: detailsFrom }, { view }, language) {
  return claims.flatMap((claim, index) => {
    const next = claims[index + 1];
    const nextIsVisible = index + 1 !== detailsFrom;
    if (nextIsVisible && isRestatedBy(claim, next)) return [];

    // Two claims about one cut share a sentence, which the first of them carries.
    if (areOneCut(claims[index - 1], claim)) return [];
    let text = say(claim.text, claim, language);
    if (areOneCut(claim, next)) {
      const others = /** @type {string[]} */ (claim.values.nodes).map((id) => displayName(view, id));
      text = rulesTexts(language.tag).why.cutOff(displayName(view, String(claim.values.node)), others);
    }

    const link = claim.kind === 'event' ? chain.find(({ steps }) => steps === claim.values.steps) : undefined;
    const isDetail = index >= detailsFrom || addsLittle(claim, claims);
    return { claim, text, section: claim.section, link, isDetail };
  });
}

/**
 * Tells a step as a scene would.
 *
 * @param {ChainLink} link
 * @param {Session} session
 * @param {Language} language
 * @returns {Cause & { isDetail: boolean }}
 */
function wordCause(link, session, language) {
  const [first, last] = link.event_numbers;
  // The reasons name a violation already, so its step is told by what the server did.
  const own = session.events.filter(({ number, kind }) => number >= first && number <= last && kind !== 'violation');
  // The session has forgotten the oldest events.
  if (own.length === 0)
    return { link, section: link.section, text: pageNamesWithCode(link.text, language), isDetail: false };
  const telling = own.find(({ weight }) => weight === 'key') ?? own.find(({ weight }) => weight === 'story');
  const event = telling ? mainEventOf(session, telling, own) : own[0];
  return { link, section: event.section, text: wordEvent(session, event, language), isDetail: !telling };
}

/**
 * Leaves each section of the paper to the first line that cites it.
 *
 * @template {{ section: string }} Line
 * @param {Line[]} lines
 */
const citeOnce = (lines) =>
  lines.map((line, index) => {
    const isFirst = lines.findIndex(({ section }) => section === line.section) === index;
    return isFirst ? line : { ...line, section: '' };
  });

/**
 * The reasons of an answer, and the events that led to it. Events that a visible reason quotes are not listed again.
 * Details, such as a reply that changed nothing, are listed only if there is nothing else.
 *
 * @param {Answer} answer
 * @param {Session} session at the moment of the question
 * @param {Language} language
 * @returns {WordedAnswer}
 */
export function wordAnswer(answer, session, language) {
  const reasons = wordReasons(answer, session, language);
  const quoted = reasons.filter(({ isDetail }) => !isDetail).map(({ link }) => link);
  const all = answer.chain.filter((link) => !quoted.includes(link)).map((link) => wordCause(link, session, language));
  const telling = all.filter(({ isDetail }) => !isDetail);
  const causes = telling.length > 0 ? telling : all;
  return { reasons: citeOnce(reasons), causes: citeOnce(causes), more: answer.more + all.length - causes.length };
}

/**
 * The time of each event, or its number, as the bar counts, if the one before it shows the same time.
 *
 * @param {Pick<ChainLink, 'at' | 'steps'>[]} chain
 * @param {import('./questions.js').Words} words
 */
export const momentLabels = (chain, words) =>
  chain.map(({ at, steps }, index) => {
    const isSameTime = index > 0 && formatMoment(chain[index - 1].at) === formatMoment(at);
    return isSameTime ? words.event(steps) : formatMoment(at);
  });

/**
 * What other panels highlight.
 *
 * @param {ChainLink[]} chain
 * @returns {import('../../core/session/app.js').Causes}
 */
export function findCauses(chain) {
  const numbers = chain.flatMap(({ event_numbers: [first, last] }) =>
    first > 0 ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : [],
  );
  return { numbers: new Set(numbers), times: [...new Set(chain.map(({ at }) => at))] };
}
