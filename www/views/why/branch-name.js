// Names the branch in which "Show me" plays the future of a claim.

import { localName, reword } from '../../core/model/names.js';
import { joinItems } from '../../core/model/punctuation.js';
import { displayName } from '../../core/model/selectors.js';
import { bareClaim } from '../../core/texts/bare-claim.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { pageNamesWithCode, tidySpaces } from '../../core/texts/names.js';
import { translateFaults } from './claim-words.js';
import { labelOfStep, wordStepsAndTimes } from './page-words.js';
import { whyTexts } from './texts/why.js';

/** @import { AnswerClaim } from '../../core/model/types.js' */
/** @import { Session } from '../../core/session/session.js' */
/** @import { Language } from '../../core/texts/languages.js' */

/**
 * The faults that a replay leaves out.
 *
 * @param {AnswerClaim} claim
 * @param {Session} session
 * @param {Language} language
 */
function omittedFaults(claim, session, language) {
  const translated = translateFaults(bareClaim(claim, session.view), language.tag);
  if (translated) return wordStepsAndTimes(pageNamesWithCode(translated, language), claim, session, language);

  const english = (claim.experiment?.faults ?? []).map(({ text, values: { at } }) =>
    wordStepsAndTimes(reword(text.replace(/\.$/, at ? ` at ${at}` : '')), claim, session, ENGLISH),
  );
  return english.join('; ');
}

/**
 * @param {AnswerClaim} claim
 * @param {Session} session
 * @param {Language} language
 */
export function branchName(claim, session, language) {
  const { kind, values } = claim;
  const { tag } = language;
  const names = whyTexts(tag).branches;
  const node = localName(displayName(session.view, `${values.node}`), tag);
  switch (kind) {
    case 'cause-undone': {
      const steps = String(values.steps).split(', ');
      const labels = steps.map((step) => labelOfStep(step, session, language) ?? step);
      return names.after({ steps: joinItems(labels, tag) });
    }
    case 'cause-replayed':
      return names.without({ faults: omittedFaults(claim, session, language).replace(/\B`|`\B/g, '') });
    case 'option-helps': {
      const name = names.withOption({ option: values.option, value: values.value });
      return wordStepsAndTimes(name, claim, session, language);
    }
    case 'repair':
      return names.rejoined({ node });
    case 'add-helps':
      return names.added({ node });
    case 'write-lost':
      return names.newRead;
    case 'passes':
      return names.unchanged;
    default: {
      const name = kind === 'can-be-committed' ? names.commits : names.overwrites;
      return tidySpaces(name({ node, index: values.slot, isSlot: session.vocabulary.slots === 'slots' }), tag);
    }
  }
}
