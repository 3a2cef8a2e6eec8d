// Words an answer to "Why?" in the reader's language and with the names of the page.

import { mainEventOf, wordEvent } from '../diagram/event-words.js';
import { stepCaptions } from '../story/words.js';
import { formatMoment } from '../../core/model/format.js';
import { bareClaim, violationTextOf, wordViolationText } from '../../core/texts/bare-claim.js';
import { pageNamesWithCode } from '../../core/texts/names.js';
import { translateClaim } from './claim-words.js';
import { wordStepsAndTimes } from './page-words.js';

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
/** @typedef {{ reasons: Reason[], causes: Cause[] }} WordedAnswer */

/**
 * A translation tells the event of a violation as the stage does, and needs the protocol to choose terms such as "term"
 * or "view".
 *
 * @param {string} english
 * @param {BareClaim} claim
 * @param {string} protocol
 * @param {Language} language
 */
function inLanguage(english, claim, protocol, language) {
  if (claim.values.event === 'violation') return language.translate(english, { ...claim, kind: 'broken' });
  return translateClaim(english, { ...claim, values: { protocol, ...claim.values } }, language);
}

/**
 * The English of a claim. Its own words have the servers' names already, but a violation that it quotes has their IDs.
 *
 * @param {AnswerClaim} claim
 * @param {Session} session
 */
function withNamedViolation(claim, session) {
  const quoted = violationTextOf(claim, session.view);
  return quoted ? claim.text.replace(quoted, () => wordViolationText(quoted, session.view)) : claim.text;
}

/**
 * @param {AnswerClaim} claim
 * @param {Session} session
 * @param {Language} language
 */
function wordClaim(claim, session, language) {
  const english = withNamedViolation(claim, session);
  const translated = inLanguage(english, bareClaim(claim, session.view), session.vocabulary.protocol, language);
  const text = wordStepsAndTimes(pageNamesWithCode(translated, language), claim, session, language);
  // An ID such as `n1` and a command such as `x=1` keep their small letter.
  return text.replace(/^[a-z](?!\d|\S*=)/, (first) => first.toUpperCase());
}

/**
 * @param {Answer} answer
 * @param {Session} session
 * @param {Language} language
 * @returns {Reason[]}
 */
function wordReasons({ claims, chain, details_from: detailsFrom }, session, language) {
  return claims.map((claim, index) => {
    const text = wordClaim(claim, session, language);
    const link = claim.kind === 'event' ? chain.find(({ steps }) => steps === claim.values.steps) : undefined;
    return { claim, text, section: claim.section, link, isDetail: index >= detailsFrom };
  });
}

/**
 * Tells a step as a scene would.
 *
 * @param {ChainLink} link
 * @param {Session} session
 * @param {Language} language
 * @returns {Cause}
 */
function wordCause(link, session, language) {
  const [first, last] = link.event_numbers;
  // The reasons name a violation already, so its step is told by what the server did.
  const own = session.events.filter(({ number, kind }) => number >= first && number <= last && kind !== 'violation');
  if (own.length === 0) {
    // The session has forgotten the oldest events, but it can replay their step.
    const text = stepCaptions(session, link.steps, language)?.main ?? pageNamesWithCode(link.text, language);
    return { link, section: link.section, text: wordStepsAndTimes(text, { values: {} }, session, language) };
  }
  const telling = own.find(({ weight }) => weight === 'key') ?? own.find(({ weight }) => weight === 'story');
  const event = telling ? mainEventOf(session, telling, own) : own[0];
  const source = { values: { ...event.values, event: event.kind, who: event.who ?? '' } };
  const text = wordStepsAndTimes(wordEvent(session, event, language), source, session, language);
  return { link, section: event.section, text };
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
 * The reasons of an answer, and the events that led to it.
 *
 * @param {Answer} answer
 * @param {Session} session at the moment of the question
 * @param {Language} language
 * @returns {WordedAnswer}
 */
export function wordAnswer(answer, session, language) {
  const reasons = wordReasons(answer, session, language);
  const causes = answer.chain.map((link) => wordCause(link, session, language));
  return { reasons: citeOnce(reasons), causes: citeOnce(causes) };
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
    return isSameTime ? words.event({ steps }) : formatMoment(at);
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
