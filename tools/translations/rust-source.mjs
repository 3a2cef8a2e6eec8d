// Reads the Rust source for the extractors, so that they all agree on what is a test, a comment and a string.
import { globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

const TEST_FILE = /[/_]tests(\/|\.rs$)/;
/** Clippy allows no items after it. */
const TEST_MODULE = /^#\[cfg\(test\)\]\s+(?:pub\S* )?mod \w*tests \{/m;

/** A comment, a raw string, a string, a character, a word or an operator. */
const TOKEN = /\/\/.*|\/\*[^]*?\*\/|\br(#*)"[^]*?"\1|"(?:\\[^]|[^"\\])*"|'(?:\\.|[^'\\])'|\w+|=>|[=!]=|\S/g;

/** The end of a line that is continued, a code point, or another escaped character. */
const ESCAPE = /\\(?:\n\s*|u\{(\w+)\}|(.))/g;
/** @type {Record<string, string | undefined>} */
const CONTROLS = { n: '\n', r: '\r', t: '\t' };

/** @param {string} glob */
function findFiles(glob) {
  const files = globSync(glob, { cwd: ROOT }).map((file) => file.replaceAll('\\', '/'));
  if (files.length === 0) throw new Error(`there is no file ${glob}`);
  return files.filter((file) => !TEST_FILE.test(file));
}

/**
 * @param {string[]} globs or paths, relative to the repository
 * @returns {{ file: string, code: string }[]} without tests, and sorted by their paths
 * @throws {Error} if one of them has no file, because readers would silently get English
 */
export function readRustFiles(...globs) {
  const files = [...new Set(globs.flatMap(findFiles))].sort();
  return files.map((file) => {
    const [code] = readFileSync(resolve(ROOT, file), 'utf8').replaceAll('\r\n', '\n').split(TEST_MODULE);
    return { file, code };
  });
}

/** @param {string} token */
const isComment = (token) => /^\/[/*]/.test(token);

/** @param {string | undefined} token */
export const isString = (token = '') => /^(r#*)?"/.test(token);

/**
 * @param {string} code
 * @param {(comment: string) => boolean} [isWanted] by default, no comment is
 */
export const tokensOf = (code, isWanted = () => false) =>
  (code.match(TOKEN) ?? []).filter((token) => !isComment(token) || isWanted(token));

/** @param {string} code */
export const withoutComments = (code) => code.replace(TOKEN, (token) => (isComment(token) ? '' : token));

/**
 * The text of a string literal.
 *
 * @param {string} literal
 */
export function textOf(literal) {
  const quoted = literal.slice(literal.indexOf('"') + 1, literal.lastIndexOf('"'));
  if (literal.startsWith('r')) return quoted;

  return quoted.replace(ESCAPE, (_, codePoint, character = '') =>
    codePoint ? String.fromCodePoint(parseInt(codePoint, 16)) : (CONTROLS[character] ?? character),
  );
}
