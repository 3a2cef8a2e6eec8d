// Prints the size of each file of the page, and fails if a part is above its limit: what a first visit needs for each
// of its steps, the two wasm packages, a lesson, the page of stories, or the page of a room's participant.
//
//   node tools/sizes.mjs [folder]
//
// It starts at index.html and follows each quoted file name. Files in an `import()` and the style sheets of scripts
// load later, and do not count.
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { extname, join, posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { LECTURES } from '../www/core/model/lectures.js';
import { FIRST_STORY } from '../www/views/story/recording.js';
import { TRANSLATIONS, translationOf } from './shared/languages.mjs';
import { filesOfLesson, lessonSizes } from './lessons/lesson-sizes.mjs';

/**
 * All limits of the built page, in bytes with gzip. They catch accidents, such as a large import, and are no reason to
 * bend code. When one gets tight, check with benches/load.mjs that a first visit is no slower, and set it a tenth above
 * the size.
 */
const LIMITS = {
  'until the front page moves': 19_600,
  'until the three buttons answer': 108_000,
  'until the first story moves': 110_000,
  'until any other first action': 945_000,
  'until the last scene on a phone': 197_000,
  'the largest lesson with its figures': 162_000,
  'the page of stories': 27_300,
  'the package of the page': 783_000,
  'the package of the workers': 2_348_000,
};
/** A phone fetches the translations of a lecture and of each story in it. The longest shipped one has this many. */
const STORIES = 10;
/** The first paint would wait for these files. The recording needs nothing else. */
const BLOCKING = /<(?:link rel="stylesheet" href|script src)="\.\/(.*?)"/g;
const FILE_NAMES = /(\bimport\()?["'`(]((?:\.{0,2}\/)?[\w./-]+\.\w+)["'`)]/g;

const folder = process.argv[2] ?? 'dist';

/** Files that the page loads at once, and later. */
const atOnce = new Set();
const later = new Set();
/** @type {string[]} */
const queue = [];

/**
 * Adds a file with all files that it loads at once.
 *
 * @param {string} name
 * @param {Set<string>} found
 */
function visit(name, found) {
  if (atOnce.has(name) || found.has(name)) return;
  found.add(name);
  if (!['.html', '.js', '.css'].includes(extname(name))) return;
  const text = readFileSync(join(folder, name), 'utf8');
  for (const [, lazyImport, quoted] of text.matchAll(FILE_NAMES)) {
    const other = posix.join(posix.dirname(name), quoted);
    const path = join(folder, other);
    if (other.startsWith('..') || extname(other) === '.map' || !existsSync(path) || !statSync(path).isFile()) continue;
    if (lazyImport || (name.endsWith('.js') && other.endsWith('.css'))) queue.push(other);
    else visit(other, found);
  }
}

/**
 * @param {string[]} names
 * @returns {number} their size with gzip
 */
function printFiles(names) {
  let total = 0;
  for (const name of names) {
    const bytes = readFileSync(join(folder, name));
    const zipped = gzipSync(bytes, { level: 9 }).length;
    total += zipped;
    console.log(`${name.padEnd(36)} ${String(bytes.length).padStart(9)} bytes ${String(zipped).padStart(9)} gzip`);
  }
  return total;
}

/**
 * A phone loads one translation, so a further language must not count. Neither do former sentences, which only a room
 * with the stories of an earlier release loads.
 *
 * @param {Set<string>} files
 * @param {string} tag
 */
function inLanguage(files, tag) {
  const sizeOf = (/** @type {string} */ name) => statSync(join(folder, name)).size;
  const texts = readdirSync(join(folder, `room/stories-${tag}`)).map((name) => `room/stories-${tag}/${name}`);
  texts.sort((a, b) => sizeOf(b) - sizeOf(a));
  const isLecture = (/** @type {string} */ name) => Object.hasOwn(LECTURES, posix.basename(name, '.json'));
  const lectures = texts.filter(isLecture).slice(0, 1);
  const stories = texts.filter((name) => !isLecture(name)).slice(0, STORIES);
  const scripts = [...files].filter(
    (name) => (translationOf(name) ?? tag) === tag && !name.startsWith('room/chunks/former.'),
  );
  return [...scripts, ...lectures, ...stories];
}

/** @param {string} message */
function fail(message) {
  console.error(`sizes: ${message}`);
  process.exitCode = 1;
}

/**
 * @param {keyof typeof LIMITS} goal
 * @param {number} size
 */
function check(goal, size) {
  console.log(`${goal}: ${size} bytes with gzip, limit ${LIMITS[goal]}`);
  if (size > LIMITS[goal]) fail(`${goal}: ${size} bytes with gzip. The limit is ${LIMITS[goal]}.`);
}

if (!existsSync(join(folder, 'index.html'))) {
  fail(`${join(folder, 'index.html')} is missing: run ./build.sh build first.`);
} else {
  const page = readFileSync(join(folder, 'index.html'), 'utf8');
  const firstPaint = ['index.html', ...[...page.matchAll(BLOCKING)].map(([, name]) => name)];
  visit('main.js', atOnce);
  const player = [...atOnce].filter((name) => !firstPaint.includes(name));
  visit('index.html', atOnce);
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) visit(name, later);
  const simulation = [...atOnce].filter((name) => !firstPaint.includes(name) && !player.includes(name));
  /** @type {Set<string>} */
  const loaded = new Set();
  for (const name of later) if (name.startsWith(`chunks/${FIRST_STORY}-`)) visit(name, loaded);
  const story = [...loaded];
  if (!page.includes('data-tracks') || story.length === 0) fail('no recording was found, so the count is too small.');
  if (!simulation.some((name) => name.endsWith('.wasm'))) fail('no wasm was found, so the count is too small.');
  const first = printFiles(firstPaint);
  check('until the front page moves', first);
  const second = first + printFiles(player);
  check('until the three buttons answer', second);
  check('until the first story moves', second + printFiles(story));
  check('until any other first action', second + printFiles(simulation));
  check('the package of the page', printFiles(['raft_bg.wasm']));
  check('the package of the workers', printFiles(['fast_bg.wasm']));
  console.log(`later: ${printFiles([...later])} bytes with gzip`);
  // All that a phone can load, with the teams.
  /** @type {Set<string>} */
  const phone = new Set();
  queue.splice(0, Infinity, 'room/index.html');
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) visit(name, phone);
  check('until the last scene on a phone', Math.max(...TRANSLATIONS.map((tag) => printFiles(inLanguage(phone, tag)))));
  if (![...phone].some((name) => name.startsWith('room/chunks/team-')))
    fail('no teams were found, so the count is too small.');
  const lessons = lessonSizes(folder);
  for (const [lesson, size] of lessons)
    console.log(`${lesson.padEnd(36)} ${String(size).padStart(9)} gzip with its figures`);
  check('the largest lesson with its figures', lessons[0][1]);
  const galleries = ['', ...TRANSLATIONS].map((tag) => filesOfLesson(folder, posix.join('stories', tag, 'index.html')));
  check('the page of stories', Math.max(...galleries.map((files) => printFiles([...files.keys()]))));
}
