// The languages of the stage and of figures. A translation loads when it is wanted.

import { glossary, texts } from './en/stage.js';

/**
 * @typedef {object} Language
 * @property {string} tag `en`
 * @property {typeof texts} texts
 * @property {typeof glossary} glossary
 * @property {(text: string, source?: import('./phrases.js').Source | import('../model/types.js').BareClaim[]) => string} translate
 *   what a shipped story or the simulation says; other texts stay as they are. `source` is the event or the refusal that the text
 *   tells, or the claims that it consists of.
 */

/** @type {Language} */
export const ENGLISH = { tag: 'en', texts, glossary, translate: (sentence) => sentence };

/** A text of the simulation without its backticks: a put as the figure shows it, and the rest in quotation marks. @param {string} text */
export const plainText = (text, [open, close] = '“”') =>
  text.replace(/`put (\S+) ([^`\s]+)`/g, '$1=$2').replace(/`([^`]*)`/g, `${open}$1${close}`);

/** The browser's first language that is here is that of the page. */
export const LANGUAGES = ['en', 'de'];

/** @type {Record<string, { stage: () => Promise<typeof import('./de/stage.js')>, live: () => Promise<typeof import('./de/live.js')> }>} */
const TRANSLATIONS = { de: { stage: () => import('./de/stage.js'), live: () => import('./de/live.js') } };

/** The language of the text around an element. @param {Element} element */
export const languageOf = (element) => element.closest('[lang]')?.getAttribute('lang') ?? 'en';

/** @param {string} tag such as `de-CH` @returns {Promise<Language>} English if there is no translation */
export async function loadLanguage(tag) {
  const name = tag.split('-')[0].toLowerCase();
  if (!Object.hasOwn(TRANSLATIONS, name)) return ENGLISH;
  const { stage, live } = TRANSLATIONS[name];
  const [own, translation, find] = await Promise.all([stage(), live(), import('./phrases.js')]);
  const kinds = { ...translation.kinds, ...translation.narration };
  const fromKind = (/** @type {import('./phrases.js').Source | undefined} */ source) => {
    const text = source && find.translateKind(source, kinds, translation.phrases['# and #'].replaceAll('#', ''));
    // The names of processes are English: `acceptor 2`.
    const names = /\b(?:client|acceptor|leader|replica|participant)(?= \d)/g;
    return text && plainText(text, own.texts.quotes).replace(names, (word) => translation.phrases[word]);
  };
  return {
    tag: name,
    texts: { ...texts, ...own.texts },
    glossary: Object.values(own.glossary),
    translate: (text, source) =>
      Array.isArray(source)
        ? (find.translateClaims(source, translation) ?? find.translatePhrases(text, translation.phrases))
        : (fromKind(source) ?? translation.sentences[text] ?? find.translatePhrases(text, translation.phrases)),
  };
}
