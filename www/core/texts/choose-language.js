// Which language a reader gets. It needs no words, so the first paint can ask.

import { LANGUAGES } from '#languages';

/**
 * The language and the script that a tag implies: `zh-TW` is written in `Hant`, and `zh` in `Hans`.
 *
 * @param {string} tag
 * @returns {Partial<Pick<Intl.Locale, 'language' | 'script'>>} nothing if it is no tag
 */
function writingOf(tag) {
  try {
    return new Intl.Locale(tag.replaceAll('_', '-')).maximize();
  } catch {
    return {};
  }
}

/**
 * The first of the wanted languages that exists, or else English.
 *
 * @param {readonly string[]} wanted tags, such as `en-GB`
 */
export function chooseLanguage(wanted) {
  const skipped = new Set();
  for (const tag of wanted) {
    // Browsers add `zh` after `zh-TW` by themselves, so that is no wish for Simplified Chinese.
    if (skipped.has(tag)) continue;

    const { language, script } = writingOf(tag);
    const fitting = LANGUAGES.filter((own) => writingOf(own).language === language && writingOf(own).script === script);
    if (fitting.length > 0) return fitting.includes(tag) ? tag : fitting[0];
    skipped.add(language);
  }
  return 'en';
}
