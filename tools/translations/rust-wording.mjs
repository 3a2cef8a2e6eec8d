// Finds the English that Rust puts into a claim outside its template, in helper functions and in tables.
import { isString, readRustFiles, textOf, tokensOf, withoutComments } from './rust-source.mjs';

/** rustfmt gives each alternative of a long pattern a line of its own. */
const NEXT_ALTERNATIVE = /\n\s*\| /g;
/** A string literal such as `"one-vote"`. */
const NAME = /^"[\w-]+"$/;

/** @param {string} line */
const indentationOf = (line) => line.search(/\S/);

/** @type {(file: string, anchors: string[]) => string} */
const placeOf = (file, anchors) => [file, ...anchors].join(' > ');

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
 * @param {string[]} anchors whole words in the first line of a block, and then in that of a block inside it
 * @returns {string[]} the lines of the innermost block
 * @throws {Error} if the code has moved, because readers would silently get English
 */
export function readBlock(file, ...anchors) {
  const [{ code }] = readRustFiles(file);
  let lines = withoutComments(code).replace(NEXT_ALTERNATIVE, ' | ').split('\n');
  for (const anchor of anchors) {
    const pattern = new RegExp(RegExp.escape(anchor) + (/\w$/.test(anchor) ? '\\b' : ''));
    const start = lines.findIndex((line) => pattern.test(line));
    if (start < 0) throw new Error(`${placeOf(file, anchors)}: there is no \`${anchor}\``);
    lines = blockAt(lines, start);
  }
  return lines;
}

/**
 * The blocks that start in lines with this pattern.
 *
 * @param {RegExp} pattern
 * @param {string} file
 * @param {string[]} anchors see `readBlock`
 * @throws {Error} if there is none
 */
export function findBlocks(pattern, file, ...anchors) {
  const lines = readBlock(file, ...anchors);
  const blocks = lines.flatMap((line, at) => (pattern.test(line) ? [blockAt(lines, at)] : []));
  if (blocks.length === 0) throw new Error(`${placeOf(file, anchors)}: no line matches ${pattern}`);
  return blocks;
}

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
 * @throws {Error} if there is none
 */
export function wordingIn(file, ...anchors) {
  const phrases = stringsIn(readBlock(file, ...anchors)).filter((text) => text.includes(' ') && /[a-z]/.test(text));
  if (phrases.length === 0) throw new Error(`${placeOf(file, anchors)}: there is no string of several words`);
  return [...new Set(phrases)].join('\n');
}

/**
 * The pairs `("name", "text")` of a table or a match.
 *
 * @param {string[]} lines
 * @returns {[name: string, text: string][]}
 * @throws {Error} if a name has no string literal as its text
 */
export function pairsIn(lines) {
  const tokens = tokensOf(lines.join('\n'));
  return tokens.flatMap((name, at) => {
    const startsPair = tokens[at - 1] === '(' && NAME.test(name) && tokens[at + 1] === ',';
    if (!startsPair) return [];

    const text = tokens[at + 2];
    if (!isString(text)) throw new Error(`the text after ${name} is no string literal`);
    return [[textOf(name), textOf(text)]];
  });
}
