// Writes what www/site/search/ searches: a file for each language, and one with the docs, which all languages share.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { editions } from '../lessons/book.mjs';
import { readLessons } from '../lessons/lesson-files.mjs';
import { readManual } from '../manual/manual.mjs';
import { openEdition } from '../site/overview-parts.mjs';
import { courseEntries } from './course-entries.mjs';
import { docsEntries } from './docs-entries.mjs';
import { grammarOf } from './grammar.mjs';
import { storyEntries } from './story-entries.mjs';

/**
 * @param {import('../site/overview-parts.mjs').Sources} sources
 * @param {string} to the folder of the search in the built page
 */
export async function writeSearchIndex(sources, to) {
  await mkdir(to, { recursive: true });
  await writeFile(join(to, 'docs.json'), JSON.stringify(docsEntries(await readManual(join(sources.from, '..')))));
  for (const course of editions) {
    const { tag } = course;
    const lessons = await readLessons(tag);
    const entries = [...courseEntries(course, lessons), ...storyEntries(await openEdition(sources, tag, ''), lessons)];
    await writeFile(join(to, `${tag}.json`), JSON.stringify({ grammar: grammarOf(tag), entries }));
  }
}
