// Finds the English that the Rust source declares with the macros of src/protocol/sentence.rs.
import { isString, readRustFiles, textOf, tokensOf } from './rust-source.mjs';

const MACROS = ['sentence', 'refusal', 'reason', 'claim', 'violation', 'notice', 'fact'];

/** @typedef {'sentence' | 'refusal' | 'reason' | 'claim' | 'violation' | 'notice' | 'fact'} Macro */

/**
 * What all declarations of a kind say together.
 *
 * @typedef {object} Kind
 * @property {string[]} values their names, with `why` if the sentence can have a reason
 * @property {string[]} sources the files that declare it
 * @property {string} english each distinct template on a line of its own. Brackets stand for wording that Rust computes.
 */

/**
 * The tokens from `start` to the next `separator` outside brackets, or to the end of the enclosing brackets.
 *
 * @param {string[]} tokens
 * @param {number} start
 * @param {string} [separator]
 */
function readUntil(tokens, start, separator) {
  let depth = 0;
  let end = start;
  for (; end < tokens.length; end++) {
    if ('([{'.includes(tokens[end])) depth++;
    if (')]}'.includes(tokens[end])) depth--;
    if (depth < 0 || (depth === 0 && tokens[end] === separator)) break;
  }
  return tokens.slice(start, end);
}

/** Splits a list at its commas. @param {string[]} tokens */
function splitList(tokens) {
  const items = [];
  for (let start = 0; start < tokens.length; start += items[items.length - 1].length + 1) {
    items.push(readUntil(tokens, start, ','));
  }
  return items;
}

/**
 * The texts that an expression can result in, without those that it compares with or passes to a function.
 *
 * @param {string[]} expression
 */
function choicesOf(expression) {
  const literals = expression.filter((token, at) => {
    const isBranch = ['{', '=>'].includes(expression[at - 1]) && !['=>', '|'].includes(expression[at + 1]);
    const isWording = at === 0 || expression[at - 3] === 'format' || expression.includes('verb');
    return isString(token) && (isBranch || isWording);
  });
  const choices = literals.map((literal) => textOf(literal).replace(/\{[^}]*\}/g, '…'));
  if (expression[0] === 'if' && choices.length === 1) choices.push(expression.includes('new') ? '' : '…');
  return [...new Set(choices)];
}

/**
 * Shows a translator what fills a `{}`: `[is|are]`, or else the name of the variable or function, as in `[entries]`.
 *
 * @param {string[]} expression
 * @param {string[]} before the tokens of its function so far, which may define a variable
 */
function describeHole(expression, before) {
  const definition = before.findLastIndex((token, at) => token === expression[0] && before[at - 1] === 'let');
  const isInScope = definition >= 0 && definition + readUntil(before, definition).length === before.length;
  const isVariable = expression.length === 1 && isInScope && before[definition + 1] === '=';
  const choices = choicesOf(isVariable ? readUntil(before, definition + 2, ';') : expression);
  if (choices.length > 0) return `[${choices.join('|')}]`;

  const [, name] = /^[&*]?([\w.]+)/.exec(expression.join('')) ?? [];
  if (!name || ['if', 'match'].includes(expression[0])) return '[…]';
  return `[${name.replace(/\.(to_string|clone)$/, '')}]`;
}

/**
 * @param {string} code of a Rust file
 * @returns {Generator<{ macro: string, kind: string, values: string[], template: string }>}
 */
export function* findDeclarations(code) {
  const tokens = tokensOf(code);
  for (const [at, macro] of tokens.entries()) {
    const isCall = MACROS.includes(macro) && tokens[at + 1] === '!';
    if (!isCall) continue;

    // `"kind"(name, name = expression), "template", expression, expression`
    const [[kind, , ...declared], [literal], ...wording] = splitList(readUntil(tokens, at + 3));
    const before = tokens.slice(tokens.lastIndexOf('fn', at) + 1, at);
    const template = textOf(literal).replaceAll('{}', () => describeHole(wording.shift() ?? [], before));
    const values = splitList(readUntil(declared, 0)).map(([name]) => name);
    if (template.includes('{why}')) values.push('why');
    yield { macro, kind: textOf(kind), values, template };
  }
}

/** @returns {Record<Macro, Map<string, Kind>>} the kinds of each macro, in the order of the source */
export function scanSentences() {
  /** @type {Record<string, Map<string, Kind>>} */
  const found = Object.fromEntries(MACROS.map((macro) => [macro, new Map()]));

  for (const { file, code } of readRustFiles('src/**/*.rs')) {
    // Most files have none, and splitting them into tokens would take most of the time.
    if (!MACROS.some((macro) => code.includes(`${macro}!`))) continue;
    for (const { macro, kind, values, template } of findDeclarations(code)) {
      const known = found[macro].get(kind);
      found[macro].set(kind, {
        values: [...new Set([...(known?.values ?? []), ...values])],
        sources: [...new Set([...(known?.sources ?? []), file])],
        english: [...new Set([...(known?.english.split('\n') ?? []), template])].join('\n'),
      });
    }
  }
  return found;
}
