// Translates what a live cluster says. Only the readers of a translation load this.

import { archives } from '../../pkg/archives.js';
import { withTexts } from './catalogs.js';
import { openMessages } from './compiled-messages.js';
import { generatedTexts } from './generated.js';
import { translateBranchName, translateCitation } from './stored-english/names.js';
import { sentenceTranslator } from './stored-english/sentences.js';
import { storyTexts } from './stories.js';
import { translateClaims } from './translate-claims.js';
import { translateEvent } from './translate-event.js';

/** @import { Table } from './compiled-messages.js' */

/** @param {string} tag of a translation that is in use */
export async function loadTranslator(tag) {
  // The archive has the wording of earlier releases.
  const [archive] = await Promise.all([archives[tag]?.(), withTexts(undefined)]);
  const stories = /** @type {Record<string, string | undefined>} */ (storyTexts(tag));
  const lookUp = (/** @type {string} */ sentence) => stories[sentence] ?? archive?.formerSentences.get(sentence);
  const formerTemplates = archive && openMessages(archive.templates, tag);
  const templates = /** @type {Table} */ ({ ...formerTemplates, ...generatedTexts(tag) });
  const translateStored = sentenceTranslator(tag, lookUp, templates);

  /** @type {import('./languages.js').Language['translate']} */
  const translate = (text, source) => {
    if (!source) return translateStored(text);
    if (source === 'branch') return translateBranchName(text, tag);
    if (source === 'citation') return translateCitation(text, tag);

    const byKind = Array.isArray(source) ? translateClaims(source, tag) : translateEvent(source, tag);
    return byKind ?? translateStored(text);
  };
  return { translate, formerSentences: archive?.formerSentences };
}
