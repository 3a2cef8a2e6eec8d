// Translates any claim of an answer, including those about experiments, injected bugs and the rules that events follow.
//
// tools/translations/extractors/experiments.mjs explains the values of these messages to translators.

import { capitalize } from '../../core/model/format.js';
import { joinSentences } from '../../core/model/punctuation.js';
import { bugSentence } from '../../core/texts/bugs.js';
import { wordFromCatalog } from '../../core/texts/translate-claims.js';
import { inOrderOfTime, nameFaults } from './fault-words.js';
import { experimentTexts } from './texts/experiments.js';

/** @import { BareClaim } from '../../core/model/types.js' */
/** @import { Translator } from '../../core/texts/claim-facts.js' */
/** @import { Values } from '../../core/texts/messages.js' */
/** @typedef {(values: Values, translator: Translator, claim: BareClaim) => string} Wording */

/** A sentence lists at most so many steps of a repair. */
const MAX_LISTED = 3;

/** The claim about the first cause names all of them. The others only report their experiments. */
const namesCauses = (/** @type {Values} */ { place }) => place === 'main' || place === 'first';

const quotedSteps = (/** @type {Values} */ { steps }) => `${steps}`.split(', ').map((step) => `\`${step}\``);

const isUnanimous = (/** @type {Values} */ { agreed, schedules }) => agreed === schedules;

/**
 * One sentence for the faults that began the subject, and one for those that only kept it going.
 *
 * @type {Wording}
 */
function nameCauses({ lasts, recurs, doubtful, delays_commit: delaysCommit }, translator, { experiment }) {
  const { faults = [], other_faults: others = [] } = experiment ?? {};
  const all = inOrderOfTime([...faults, ...others]);
  const origins = all.filter(({ values }) => !values.sustains);
  const sustaining = all.filter(({ values }) => values.sustains);

  /** @type {(key: string, ...lists: BareClaim[][]) => string} */
  const tell = (key, ...lists) => {
    const count = lists.flat().length;
    if (count === 0) return '';
    const phrase = nameFaults(lists, translator);
    return translator.say(`causes.${key}`, { faults: phrase, capitalized: capitalize(phrase), count, doubtful });
  };
  if (delaysCommit) return tell('delay-commit', origins, sustaining);

  let effect = 'prolonged';
  if (lasts && !doubtful) effect = 'lasts';
  else if (recurs && !doubtful) effect = 'recurred';
  // The most useful cause comes first, but a series of events that is over is told in its order.
  const startsWithSustaining = faults.every(({ values }) => values.sustains) && (lasts || !recurs);
  const sentences = startsWithSustaining
    ? [tell(effect, sustaining), tell('beginning', origins)]
    : [tell('origins', origins), tell(effect, sustaining)];
  return joinSentences(sentences.filter(Boolean), translator.tag);
}

/**
 * @param {Values} values
 * @param {Translator} translator
 * @param {boolean} isReplay
 */
const reportExperiment = (values, { say }, isReplay) =>
  say(isReplay ? 'experiment.omitted' : 'experiment.added', {
    ...values,
    steps: quotedSteps(values),
    is_unanimous: isUnanimous(values),
  });

/** @type {Wording} */
function undoneCause(values, translator, claim) {
  if (!namesCauses(values)) return reportExperiment(values, translator, false);
  const steps = quotedSteps(values);
  const repair = translator.say('cause-undone', { ...values, steps, is_long: steps.length > MAX_LISTED });
  return joinSentences([nameCauses(values, translator, claim), repair], translator.tag);
}

/** @type {Wording} */
function misdeed(values, { say }) {
  const { act, nodes, other, since, at } = values;
  const deed = say(`act.${act}`, { ...values, other: `${nodes}` === other ? say('act-on-itself') : other });
  return say('bug-acted', { ...values, act: deed, is_instant: since === at });
}

/** @type {Wording} */
const byKind = (values, { say }, { kind }) => say(kind, values);

/** @type {Record<string, Wording | undefined>} */
const WORDINGS = {
  'cause-undone': undoneCause,
  'cause-replayed': (values, translator, claim) =>
    namesCauses(values) ? nameCauses(values, translator, claim) : reportExperiment(values, translator, true),
  'schedules-agree': (values, translator) => reportExperiment(values, translator, values.omitted === true),
  passes: (values, { say }) => say('passes', { ...values, is_unanimous: isUnanimous(values) }),
  'option-helps': byKind,
  'add-helps': byKind,
  repair: byKind,
  'write-lost': byKind,
  'no-cause': byKind,
  'budget-spent': byKind,

  'bug-described': ({ bug }, { say, need, tag }) =>
    say('bug-described', { bug, sentence: need(bugSentence(`${bug}`, tag)) }),
  'bug-acted': misdeed,
  'bug-lost-entry': byKind,
  'bug-won-without-entry': byKind,

  rule: ({ name }, { say }) => say(`rule.${name}`),
};

/**
 * @param {string} english
 * @param {BareClaim} claim with the names that are on screen; see `bareClaim`
 * @param {import('../../core/texts/languages.js').Language} language
 * @returns {string} the English if there is no translation
 */
export function translateClaim(english, claim, { tag, translate }) {
  const word = WORDINGS[claim.kind];
  if (!word) return translate(english, [claim]);
  return (
    wordFromCatalog(claim, experimentTexts, tag, (values, translator) => word(values, translator, claim)) ?? english
  );
}

/**
 * The faults that an experiment undoes, as one phrase.
 *
 * @param {BareClaim} claim with the names that are on screen
 * @param {string} tag of a language
 * @returns {string | undefined} undefined if there is no translation
 */
export const translateFaults = (claim, tag) =>
  wordFromCatalog(claim, experimentTexts, tag, (_, translator) =>
    nameFaults([inOrderOfTime(claim.experiment?.faults ?? [])], translator),
  );
