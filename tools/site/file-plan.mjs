// Predicts the names of the built files from the sources, so that a conflict shows before minutes of compiling.
// www/test/output-directory.test.js and tests/e2e/site.spec.js compare the prediction with a build.
import { posix } from 'node:path';
import { readLessons } from '../lessons/lesson-files.mjs';
import { pageOf } from '../manual/manual.mjs';
import { LANGUAGES, TRANSLATIONS } from '../shared/languages.mjs';
import { listSourceFiles } from '../shared/source-files.mjs';

/**
 * The file that a source map or a compressed copy belongs to. Any other name stays as it is.
 *
 * @param {string} name
 */
export const originalOf = (name) => name.replace(/\.(map|br|gz)$/, '');

/** @param {string[]} names */
const anyOf = (names) => `(${names.join('|')})`;

/**
 * @param {string} folder
 * @returns {Promise<string>} a pattern for its TOML files, without their extension
 */
async function anyNameIn(folder) {
  const files = await listSourceFiles(folder, '.toml');
  return anyOf(files.map((file) => posix.basename(file, '.toml')));
}

/** The pages and pictures of the manual. */
async function listManualFiles() {
  const list = async (/** @type {string} */ extension) =>
    (await listSourceFiles('docs', extension)).map((path) => `docs/${path}`);
  const sources = ['README.md', 'CHANGELOG.md', ...(await list('.md'))];
  return [...sources.map(pageOf), ...(await list('.svg'))];
}

/**
 * What the hosted site and dist/ consist of. The plan leaves out the chunks: their names end in a hash of their
 * content, so nobody else has such a file.
 *
 * @returns {Promise<import('../shared/output-directory.mjs').Plan>}
 */
export async function planSite() {
  const language = anyOf(LANGUAGES);
  const edition = `(${anyOf(TRANSLATIONS)}/)?`;
  const story = await anyNameIn('www/scenarios');
  const scene = '[0-9]+[a-z]*';
  const bug = await anyNameIn('src/host/bug_runs');
  const lecture = await anyNameIn('www/teaching/lecture/lectures');
  const lesson = anyOf((await readLessons()).map(({ name }) => name));

  // Regular expressions in which a dot is only a dot.
  const patterns = [
    '(index|frame|test|404).html',
    '(style|late|site|overview|picture|lab|plots|break|learn|handout|test).css',
    '(main|first-paint|worker|theme|footer|gallery|test|raft-playground|frame|frame-error|sim).js',
    `(learn|sliders|(practice|results)(-${language})?).js`,
    '(latest-view|package-files|open-story|register-worker|service-worker).js',
    'reload-offer.(js|css)',
    'pack-[0-9a-f]{16}.json',
    '(raft|fast)(.js|_bg.wasm)',
    `(first-screen|front|offers)-${language}.json`,
    'LICENSES.txt|_headers|raft-playground.zip',
    'cluster/(index.html|cluster.js|cluster.css)',
    'docs/manual.(js|css)',
    ...(await listManualFiles()),
    `learn/${edition}(${lesson}|index|glossary|practice).html`,
    `learn/${edition}(questions.json|experiment-[a-z-]+.js)`,
    `learn/exercises/${language}/[a-z-]+-[0-9].json`,
    `lectures/${lecture}.toml`,
    'minimal/(index.html|style.css|main.js|draw.js)',
    `pictures/${story}-${scene}(-asked)?.svg`,
    'room/((index|screen|steer).html|(phone|screen|steer).js|room-(phone|screen|steer).css)',
    `room/stories-${language}/(${story}|${lecture}).json`,
    `s/${story}(-${scene})?.(html|json|png)`,
    `scenarios/(index.json|${story}.toml|bug/${bug}.toml)`,
    `search/((docs|${language}).json|search.js|search.css)`,
    `(stories|teach)/${edition}index.html`,
  ];
  const planned = new RegExp(`^${anyOf(patterns).replaceAll('.', '\\.')}$`);
  return {
    folders: [
      'chunks',
      'cluster',
      'docs',
      'learn',
      'lectures',
      'minimal',
      'pictures',
      'room',
      's',
      'scenarios',
      'search',
      'stories',
      'teach',
    ],
    hasFile: (name) => planned.test(originalOf(name)),
  };
}
