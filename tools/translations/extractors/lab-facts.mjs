// What only the Lab shows of the simulation's English: the values of fields, and why a guarantee is not checked.
// www/views/lab/model/local-facts.js looks it up.
import { findInRust, plainMessages } from '../rust-words.mjs';

/** @import { Message } from '../po-files.mjs' */

const NUMBERS = ['first', 'second', 'third'];

/**
 * The fields whose value has words around its numbers, such as `7 (term 2)`.
 *
 * @param {string} group
 * @param {string} glob
 * @returns {Message[]}
 */
function fieldsIn(group, glob) {
  const calls = new Set(findInRust([glob], /Fact::new\(("[^"]+", format!\("[^"]+")/g));
  return [...calls].map((call) => {
    const [, name, , template] = call.split('"');
    let count = 0;
    const english = template.replace(/\{\w*\}/g, () => `{${NUMBERS[count++]}}`);
    const note = `The value of the field "${name}" in the inspector.`;
    return { key: `${group}.${name}`, english, values: NUMBERS.slice(0, count), note };
  });
}

/** Why a protocol, or Raft with some options, doesn't promise linearizability. */
function findReasons() {
  const declaration = /((?:fn why_not_linearizable[^]*?\n {4}\}|const WHY_NOT_LINEARIZABLE.*))/g;
  const declarations = findInRust(['src/raft/mod.rs', 'src/protocols/**/*.rs'], declaration);
  return [...declarations.join().matchAll(/Some\("([^"]+)"\)/g)].map(([, reason]) => reason);
}

/**
 * Every sentence that a gap can have, unless it names a key.
 *
 * @param {string[]} reasons
 */
function findGaps(reasons) {
  const files = ['src/check/client_checker.rs', 'src/raft/verify/invariants/mod.rs'];
  const templates = findInRust(files, /let text = (?:format!\()?"([^"]* is not checked[^"]*)"/g);
  const [changed] = findInRust(files, /let when = .* else \{ "([^"]+)"/g);
  return templates.flatMap((template) =>
    ['', changed].flatMap((when) => reasons.map((why) => template.replace('{when}', when).replace('{why}', why))),
  );
}

/** @returns {Message[]} */
export function extract() {
  const reasons = findReasons();
  return [
    ...fieldsIn('raft', 'src/raft/show/*.rs'),
    ...fieldsIn('any', 'src/sim/payload.rs'),
    ...plainMessages('word', ['none', 'held'], 'The whole value of a field: no vote or entry, or a valid lease.'),
    ...plainMessages('note', reasons, 'Why the answers need not be linearizable. It follows a colon.'),
    ...plainMessages('note', findGaps(reasons), 'Stands below a guarantee.'),
  ];
}
