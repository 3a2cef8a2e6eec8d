// What a reader loads of each lesson who scrolls to its end and steps through all figures, but changes nothing.
// tests/e2e/learn.spec.js compares this count with what a browser really requests.
import { readFileSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { figuresOf } from './lesson-files.mjs';

const LINKED = /<(?:link rel="stylesheet" href|script(?: type="module")? src)="(.*?)"/g;
const IMPORTED = /(?:from|import(\()?) ?"(\.\.?\/.*?\.js)"/g;

/**
 * @param {string} folder of the built page
 * @param {string} page `learn/commit.html`
 * @returns {Map<string, number>} the size of each file
 */
export function filesOfLesson(folder, page) {
  const html = readFileSync(join(folder, page), 'utf8');
  // The figures of a lesson that isn't translated are English.
  const [, tag] = /<main [^>]*lang="(.*?)"/.exec(html) ?? /<html lang="(.*?)"/.exec(html) ?? [];
  // Of what scripts load later, these come without the reader's doing.
  const later = ['view', 'scene-table', ...figuresOf(html).map(({ scenario }) => scenario)];
  // Each script brings its translation, but only single steps need the captions of those.
  const isTranslation = (/** @type {string} */ chunk) => chunk.endsWith(`.${tag}`) && !chunk.includes('.steps.');
  const isLoaded = (/** @type {string} */ chunk) => later.includes(chunk) || isTranslation(chunk);
  const sizes = new Map([[page, 0]]);
  for (const name of sizes.keys()) {
    const text = readFileSync(join(folder, name), 'utf8');
    sizes.set(name, gzipSync(text, { level: 9 }).length);
    const imported = [...text.matchAll(IMPORTED)]
      .filter(([, isLater, file]) => !isLater || isLoaded(posix.basename(file).replace(/-\w+\.js$/, '')))
      .map(([, , file]) => file);
    for (const file of name === page ? [...text.matchAll(LINKED)].map(([, link]) => link) : imported) {
      const path = posix.join(posix.dirname(name), file);
      if (!sizes.has(path)) sizes.set(path, 0);
    }
  }
  return sizes;
}

/**
 * @param {string} folder of the built page
 * @returns {[page: string, size: number][]} the largest first
 */
export function lessonSizes(folder) {
  const pages = readdirSync(join(folder, 'learn'), { recursive: true, encoding: 'utf8' })
    .map((name) => `learn/${name.replaceAll('\\', '/')}`)
    .filter((name) => name.endsWith('.html') && readFileSync(join(folder, name), 'utf8').includes('<raft-playground '));
  const total = (/** @type {string} */ page) => [...filesOfLesson(folder, page).values()].reduce((a, b) => a + b);
  return pages.map((page) => /** @type {[string, number]} */ ([page, total(page)])).sort((a, b) => b[1] - a[1]);
}
