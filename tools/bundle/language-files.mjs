// Writes to www/pkg/ all that has to name each language, so that no source does.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { sentenceChecksum } from '../../www/core/texts/former-sentences.js';
import { LANGUAGES, TRANSLATIONS } from '../shared/languages.mjs';
import { readArchive } from '../translations/archive.mjs';
import { compileMessages } from '../translations/compile.mjs';
import { readTemplate } from '../translations/templates.mjs';

/** @typedef {(name: string, text: string) => Promise<void>} Write */

/**
 * Writes the part of an archive that each reader of its language loads, and the sentences, which load on demand. See
 * www/core/texts/former-sentences.js.
 *
 * @param {string} tag
 * @param {Write} write
 * @returns {Promise<boolean>} whether the language has an archive
 */
async function writeArchive(tag, write) {
  const archive = readArchive(tag);
  if (archive.length === 0) return false;

  const templates = archive.filter(({ message }) => !message.isPlain);
  const sentences = archive
    .filter(({ message }) => message.isPlain)
    .map(({ message, text }) => [message.english, text]);
  // A sentence that a story has again is no sign of an earlier release.
  const current = new Set(readTemplate('stories').map(({ english }) => english));
  const checksums = sentences
    .filter(([english]) => !current.has(english))
    .map(([english]) => sentenceChecksum(english));

  await write(`former.${tag}.js`, `export const sentences = ${JSON.stringify(Object.fromEntries(sentences))};\n`);
  await write(
    `archive.${tag}.js`,
    `// @ts-nocheck
import { FormerSentences } from '../core/texts/former-sentences.js';
export const formerSentences = new FormerSentences([${checksums}], () => import('./former.${tag}.js'));
export const templates = ${compileMessages(templates, tag)};
`,
  );
  return true;
}

/** @param {string[]} tags of the languages that have an archive */
const archivesModule = (tags) => `/**
 * @type {Record<string, undefined | (() => Promise<{
 *   formerSentences: import('../core/texts/former-sentences.js').FormerSentences,
 *   templates: import('../core/texts/compiled-messages.js').CompiledMessages }>)>}
 */
export const archives = { ${tags.map((tag) => `'${tag}': () => import('./archive.${tag}.js')`).join(', ')} };
`;

/** @param {string} from the page's sources */
export async function writeLanguageFiles(from) {
  await mkdir(join(from, 'pkg'), { recursive: true });
  /** @type {Write} */
  const write = (name, text) => writeFile(join(from, 'pkg', name), text);
  await write('languages.js', `export const LANGUAGES = ${JSON.stringify(LANGUAGES)};\n`);

  const archived = [];
  for (const tag of TRANSLATIONS) if (await writeArchive(tag, write)) archived.push(tag);
  await write('archives.js', archivesModule(archived));
}
