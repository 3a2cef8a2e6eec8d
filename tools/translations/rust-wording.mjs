// Finds the English that Rust puts into a claim outside its template, in helper functions and in tables.
import { isString, readRustFiles, textOf, tokensOf, withoutComments } from './rust-source.mjs';

/** @param {string} line */
const indentationOf = (line) => line.search(/\S/);

/**
 * The function, the arm of a match or the statement that starts in a line. rustfmt's indentation tells where it ends.
 *
 * @param {string[]} lines
 * @param {number} start
 */
function blockAt(lines, start) {
  const isNext = (/** @type {string} */ line) =>
    /^\s*[^\s)\]}]/.test(line) && indentationOf(line) <= indentationOf(lines[start]);
  const end = lines.findIndex((line, at) => at > start && isNext(line));
  return lines.slice(start, end < 0 ? undefined : end);
}

/**
 * @param {string} file below the repository
 * @param {string[]} anchors code in the first line of a block, and then in that of a block inside it
 * @returns {string[]} the lines of the innermost block
 * @throws {Error} if the code has moved, because readers would silently get English
 */
export function readBlock(file, ...anchors) {
  const [{ code }] = readRustFiles(file);
  let lines = withoutComments(code).split('\n');
  for (const anchor of anchors) {
    const start = lines.findIndex((line) => line.includes(anchor));
    if (start < 0) throw new Error(`cannot extract the English of ${file}: \`${anchor}\` is no longer there`);
    lines = blockAt(lines, start);
  }
  return lines;
}

/**
 * The blocks that start in lines with this pattern.
 *
 * @param {string[]} lines
 * @param {RegExp} pattern
 */
export const findBlocks = (lines, pattern) =>
  lines.flatMap((line, at) => (pattern.test(line) ? [blockAt(lines, at)] : []));

/**
 * The texts of all string literals.
 *
 * @param {string[]} lines
 */
export const stringsIn = (lines) => tokensOf(lines.join('\n')).filter(isString).map(textOf);

/**
 * The phrases of a block, one per line. A single word is left out, because most are names for programs.
 *
 * @param {string} file
 * @param {string[]} anchors see `readBlock`
 */
export function wordingIn(file, ...anchors) {
  const phrases = stringsIn(readBlock(file, ...anchors)).filter((text) => text.includes(' ') && /[a-z]/.test(text));
  return [...new Set(phrases)].join('\n');
}

/**
 * The pairs `("name", "text")` of a table or a match.
 *
 * @param {string[]} lines
 * @returns {[name: string, text: string][]}
 */
export function pairsIn(lines) {
  const strings = stringsIn(lines);
  return strings.flatMap((name, at) => (at % 2 === 0 ? [[name, strings[at + 1]]] : []));
}
