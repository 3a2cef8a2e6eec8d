// Prints the size of each file of the page. Fails if the files that the page loads at once are over the budget.
//
//   node tools/sizes.mjs [folder]
//
// It starts at index.html and follows each quoted file name. Files in an `import()` or an `import.meta.resolve()` load
// later, and do not count.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { extname, join, posix } from 'node:path';
import { gzipSync } from 'node:zlib';

/** The limit and the goal for the first story with its simulation, in bytes with gzip. */
const BUDGET = 268_000;
const GOAL = 150_000;
const FILE_NAMES = /(\bimport\(|\bresolve\()?["'`(]((?:\.{0,2}\/)?[\w./-]+\.\w+)["'`)]/g;

const folder = process.argv[2] ?? 'dist';

/** Files that the page loads at once, and later. */
const atOnce = new Set();
const later = new Set();
/** @type {string[]} */
const queue = [];

/** Adds a file with all files that it loads at once. @param {string} name @param {Set<string>} found */
function visit(name, found) {
  if (atOnce.has(name) || found.has(name)) return;
  found.add(name);
  if (!['.html', '.js', '.css'].includes(extname(name))) return;
  const text = readFileSync(join(folder, name), 'utf8');
  for (const [, lazyImport, quoted] of text.matchAll(FILE_NAMES)) {
    const other = posix.join(posix.dirname(name), quoted);
    const path = join(folder, other);
    if (other.startsWith('..') || extname(other) === '.map' || !existsSync(path) || !statSync(path).isFile()) continue;
    if (lazyImport) queue.push(other);
    else visit(other, found);
  }
}

/** @param {string} name @param {number} size @param {number} zipped */
const printLine = (name, size, zipped) =>
  console.log(`${name.padEnd(36)} ${String(size).padStart(9)} bytes ${String(zipped).padStart(9)} gzip`);

/** @param {Set<string>} names @param {string} title @returns {number} the total size with gzip */
function printFiles(names, title) {
  let [total, totalZipped] = [0, 0];
  for (const name of names) {
    const bytes = readFileSync(join(folder, name));
    const zipped = gzipSync(bytes, { level: 9 }).length;
    total += bytes.length;
    totalZipped += zipped;
    printLine(name, bytes.length, zipped);
  }
  printLine(`${title}, ${names.size} files`, total, totalZipped);
  return totalZipped;
}

/** @param {string} message */
function fail(message) {
  console.error(`sizes: ${message}`);
  process.exitCode = 1;
}

if (!existsSync(join(folder, 'index.html'))) {
  fail(`there is no ${join(folder, 'index.html')}: run ./build.sh build first.`);
} else {
  visit('index.html', atOnce);
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) visit(name, later);
  const size = printFiles(atOnce, 'at once');
  printFiles(later, 'later');
  console.log(`goal ${GOAL}, limit ${BUDGET}, at once`);
  if (size > BUDGET) fail(`the page has ${size} bytes with gzip, the limit is ${BUDGET}.`);
  else if (![...atOnce].some((name) => name.endsWith('.wasm'))) fail('no wasm was found, so the count is too small.');
}
