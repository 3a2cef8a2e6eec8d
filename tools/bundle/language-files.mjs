// Writes to www/pkg/ all that has to name each language, so that no source does.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { sentenceChecksum } from '../../www/core/texts/former-sentences.js';
import { LANGUAGES, TRANSLATIONS } from '../shared/languages.mjs';
import { readFormerSentences, readStoryTexts } from './story-texts.mjs';

/**
 * The sentences of all stories in one module, because a live stage can open any story.
 *
 * @param {Record<string, string>[]} stories
 */
export const sentencesModule = (stories) =>
  `/** @type {Record<string, string>} */\nexport const sentences = ${JSON.stringify(Object.assign({}, ...stories))};\n`;

/**
 * See www/core/texts/former-sentences.js.
 *
 * @param {string} tag
 * @param {Record<string, string>} former
 * @param {Record<string, string>[]} stories
 */
function formerChecksumsModule(tag, former, stories) {
  // One story may have dropped a sentence that another still has. That one is no sign of an earlier release.
  const isCurrent = (/** @type {string} */ english) => stories.some((story) => Object.hasOwn(story, english));
  const checksums = Object.keys(former)
    .filter((english) => !isCurrent(english))
    .map(sentenceChecksum);
  return `import { FormerSentences } from '../core/texts/former-sentences.js';
export const formerSentences = new FormerSentences([${checksums}], () => import('./former-${tag}.js'));
`;
}

/**
 * See www/shell/embed/recorded-language.js.
 *
 * @param {string} tag
 */
const recordedModule = (tag) => `import { recordedLanguage } from '../shell/embed/recorded-language.js';
import { labels } from '../core/texts/${tag}/labels.js';
export const load = recordedLanguage({ tag: '${tag}', labels });
`;

const recordedLoaders = `/** @type {Record<string, () => Promise<{ load: import('../shell/embed/recorded-language.js').LoadLanguage }>>} */
export const recordedLanguages = { ${TRANSLATIONS.map((tag) => `'${tag}': () => import('./recorded-${tag}.js')`).join(', ')} };
`;

/**
 * index.html has the header, the hero section and the words of its recording in every language, and these rules show
 * one. A hero shows only once something follows it: if the browser painted a part of it while reading index.html, the
 * rest would shift that part.
 *
 * @param {string} tag
 */
const heroStyles = (
  tag,
) => `[data-front-page][data-view='stage'][lang='${tag}'] .stage-page .hero[lang='${tag}']:nth-last-child(n + 2) { display: block; }
:root:not([lang='${tag}']) body.playground :is(.if-${tag}, .site-header[lang='${tag}']) { display: none; }
`;

/** @param {string} from the page's sources */
export async function writeLanguageFiles(from) {
  await mkdir(join(from, 'pkg'), { recursive: true });
  const write = (/** @type {string} */ name, /** @type {string} */ text) => writeFile(join(from, 'pkg', name), text);
  await write('languages.js', `export const LANGUAGES = ${JSON.stringify(LANGUAGES)};\n`);
  await write('hero-languages.css', LANGUAGES.map(heroStyles).join(''));
  await write('recorded-languages.js', recordedLoaders);
  for (const tag of TRANSLATIONS) {
    const stories = Object.values(await readStoryTexts(from, tag));
    const former = await readFormerSentences(from, tag);
    await write(`sentences-${tag}.js`, sentencesModule(stories));
    await write(`former-${tag}.js`, sentencesModule([former]));
    await write(`former-checksums-${tag}.js`, formerChecksumsModule(tag, former, stories));
    await write(`recorded-${tag}.js`, recordedModule(tag));
  }
}
