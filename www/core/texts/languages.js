// Finds words by the tag of a language. No code names a translation, so a new one needs only new files.
//
// The folders beside this file are the languages. They hold what the stage and the simulation say, and `loadLanguage`
// makes a `Language` of one. Each product keeps its own words in its folder `texts/`, and registers them with
// `translated`. English is a part of the product's script, whereas a translation loads only for a reader of that
// language. Since drawing cannot wait, whoever loads a product later also waits for its words, with `withTexts`.

import { commandText } from '../model/commands.js';
import { chooseLanguage } from './choose-language.js';
import { glossary, texts } from './en/stage.js';

/**
 * @typedef {object} Language
 * @property {string} tag `en`
 * @property {typeof texts} texts
 * @property {typeof glossary} glossary
 * @property {(text: string, source?: import('./phrases.js').Source | import('../model/types.js').BareClaim[],
 *   ownClaims?: Kinds) => string} translate what a shipped story or the simulation says; other texts stay as they are.
 *   `source` is the event or the refusal that the text tells, or the claims that it consists of. `ownClaims` has the
 *   sentences for claims that only the caller shows.
 */

/** @import { FormerSentences } from './former-sentences.js' */
/** @import { Kinds, Phrases } from './phrases.js' */
/**
 * What the `live.js` of a translation exports.
 *
 * @typedef {Record<'sentences' | 'phrases', Phrases>
 *   & Record<'kinds' | 'narration' | 'claims' | 'messages' | 'actions', Kinds>
 *   & { formerSentences?: FormerSentences }} Translation
 */

/** @type {Language} */
export const ENGLISH = { tag: 'en', texts, glossary, translate: (sentence) => sentence };

/**
 * A text of the simulation without its backticks: a command as the figure shows it, and the rest in quotation marks.
 *
 * @param {string} text
 */
export function plainText(text, [open, close] = '“”') {
  return text.replace(/`([^`]*)`/g, (_, code) => {
    const command = commandText(code);
    return command === code ? `${open}${code}${close}` : command;
  });
}

/** The tags of the translations that this page shows. Its figures can differ in their language. @type {Set<string>} */
const tagsInUse = new Set();
/** One for each product whose script has loaded. @type {((tag: string) => Promise<void>)[]} */
const loaders = [];
/** One for each translation that has loaded. @type {Set<FormerSentences>} */
const formerSentencesInUse = new Set();
let hasMissingTranslation = false;
/** @type {Set<() => void>} */
const missingTranslationListeners = new Set();

/**
 * @param {() => void} listener called if the words of a product fail to load, and at once if that has happened
 * @returns {() => void} removes the listener
 */
export function onMissingTranslation(listener) {
  if (hasMissingTranslation) listener();
  missingTranslationListeners.add(listener);
  return () => missingTranslationListeners.delete(listener);
}

function reportMissingTranslation() {
  hasMissingTranslation = true;
  for (const listener of missingTranslationListeners) listener();
}

/**
 * Registers the words of a product.
 *
 * @template Texts
 * @param {Texts} english
 * @param {(tag: string) => Promise<{ texts: Texts }> | undefined} importTranslation in a bundle, undefined if the
 *   product has no such translation
 * @returns {(tag: string) => Texts}
 */
export function translated(english, importTranslation) {
  /** @type {Map<string, Texts>} */
  const translations = new Map();
  loaders.push(async (tag) => {
    try {
      const translation = await importTranslation(tag);
      if (translation) translations.set(tag, translation.texts);
    } catch {
      // The product still works in English.
      reportMissingTranslation();
    }
  });
  return (tag) => translations.get(tag) ?? english;
}

/**
 * Waits for the words of all products that have loaded. Write `.then(withTexts)` after an `import()`.
 *
 * @template T
 * @param {T} result
 */
export async function withTexts(result) {
  await Promise.all([...tagsInUse].flatMap((tag) => loaders.map((load) => load(tag))));
  return result;
}

/**
 * From now on, products load their words in this translation, too.
 *
 * @param {string} tag one of `LANGUAGES`
 */
export function useTranslation(tag) {
  tagsInUse.add(tag);
  return withTexts(undefined);
}

/**
 * Loads the translations that a story or a lecture needs if it has the wording of an earlier release.
 *
 * @param {string} document a scenario file or JSON
 * @returns {Promise<unknown> | undefined} undefined if there is nothing to wait for
 */
export function loadFormerSentences(document) {
  const missing = [...formerSentencesInUse].filter((former) => former.isMissingFor(document));
  if (missing.length === 0) return undefined;

  const load = async (/** @type {FormerSentences} */ former) => {
    try {
      await former.load();
    } catch {
      // The story still plays, partly in English. A room asks at every update, and must not retry without end.
      formerSentencesInUse.delete(former);
      reportMissingTranslation();
    }
  };
  return Promise.all(missing.map(load));
}

/**
 * @param {string} wanted a tag, with or without a region
 * @returns {Promise<Language>} English if there is no translation
 */
export async function loadLanguage(wanted) {
  const tag = chooseLanguage([wanted]);
  if (tag === 'en') return ENGLISH;
  /**
   * @type {[{ texts: Partial<typeof texts>, glossary: Record<string, Language['glossary'][number]> }, Translation,
   *   typeof import('./phrases.js'), void]}
   */
  const [own, translation, find] = await Promise.all([
    import(`./${tag}/stage.js`),
    import(`./${tag}/live.js`),
    import('./phrases.js'),
    useTranslation(tag),
  ]);
  const { sentences, formerSentences } = translation;
  if (formerSentences) formerSentencesInUse.add(formerSentences);
  const fromStory = (/** @type {string} */ text) => sentences[text] ?? formerSentences?.get(text);
  const kinds = { ...translation.kinds, ...translation.narration, ...translation.messages, ...translation.actions };
  // The names of processes are English: `acceptor 2`.
  const translateNames = (/** @type {string | undefined} */ text) =>
    text?.replace(/\b(?:client|acceptor|leader|replica)(?= \d)/gi, (word) => translation.phrases[word.toLowerCase()]);
  const fromKind = (/** @type {import('./phrases.js').Source | undefined} */ source) => {
    const text = source && find.translateKind(source, kinds, translation.phrases['# and #'].replaceAll('#', ''));
    return text && translateNames(plainText(text, own.texts.quotes));
  };
  return {
    tag,
    texts: { ...texts, ...own.texts },
    glossary: Object.values(own.glossary),
    translate: (text, source, ownClaims) =>
      Array.isArray(source)
        ? (translateNames(
            find.translateClaims(source, { ...translation, claims: { ...translation.claims, ...ownClaims } }),
          ) ?? find.translatePhrases(text, translation.phrases))
        : (fromKind(source) ?? fromStory(text) ?? find.translatePhrases(text, translation.phrases)),
  };
}
