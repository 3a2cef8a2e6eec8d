// The translations of a phone in a room. A whole class loads them at once, so a phone gets only what it will show.
import { mkdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { LECTURES } from '../../www/core/model/lectures.js';
import { readBuiltInLecture } from '../shared/built-in-lectures.mjs';
import { TRANSLATIONS } from '../shared/languages.mjs';
import { readTemplate } from '../translations/templates.mjs';
import { readTranslations } from '../translations/translations.mjs';

/**
 * Writes a file for each story and each lecture, which www/addons/room/phone-language.js fetches. Speaker notes are
 * most of a lecture's text, and only the presenter sees them.
 *
 * @param {string} from the page's sources
 * @param {string} to the folder of the room's pages
 */
export async function writePhoneTexts(from, to) {
  const lectures = await Promise.all(Object.keys(LECTURES).map((name) => readBuiltInLecture(from, name)));
  const notes = new Set(lectures.flatMap((lecture) => lecture.notes));
  const shown = readTemplate('stories').filter(({ english }) => !notes.has(english));

  for (const tag of TRANSLATIONS) {
    /** @type {Map<string, Record<string, string>>} */
    const files = new Map();
    for (const { message, text } of readTranslations(tag, 'stories', shown)) {
      const stories = message.sources?.filter((path) => path.endsWith('.toml')) ?? [];
      for (const path of stories) files.getOrInsert(basename(path, '.toml'), {})[message.english] = text;
    }

    const folder = join(to, `stories-${tag}`);
    await mkdir(folder, { recursive: true });
    for (const [name, texts] of files) await writeFile(join(folder, `${name}.json`), JSON.stringify(texts));
  }
}

/**
 * What a phone's modules import, but it never shows: by catalog, how the keys begin. Should one of these messages
 * appear after all, it is English.
 *
 * @type {Record<string, string[] | undefined>}
 */
const NEVER_SHOWN = {
  // It fetches these one by one.
  stories: [''],
  // Its captions have no buttons for terms, and it drops a link that it can't make without a word.
  glossary: [''],
  files: [''],
  // It runs no steps, and the reason for an answer cites no general rule.
  events: ['refusal.'],
  claims: ['mechanism.'],
  violations: ['gap.'],
  'room-server': ['presenter.'],
  // A team sees single rules, and not the whole panel.
  rules: ['sections.', 'places.', 'variables.'],
};

/**
 * @param {string} catalog
 * @param {string} key
 */
export function isShownOnPhone(catalog, key) {
  if (catalog === 'page') return key.startsWith('notLoaded.');
  return !NEVER_SHOWN[catalog]?.some((start) => key.startsWith(start));
}
