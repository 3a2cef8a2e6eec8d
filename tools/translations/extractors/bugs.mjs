// What each bug that can be injected does and where it was seen, and the limits of an exploration, from the simulation.

/** @import { Wasm } from '../../../www/core/session/wasm.js' */
/** @import { Message } from '../po-files.mjs' */

/**
 * @param {Wasm} wasm
 * @returns {Message[]}
 */
const bugs = (wasm) =>
  wasm.protocols().flatMap(({ protocol, title }) =>
    wasm.bugs(protocol).map(({ name, sentence }) => ({
      key: name,
      english: sentence,
      values: [],
      note: `What goes wrong with this bug in ${title}. Write "server" for "node".`,
    })),
  );

/** A place without such a word is just a list of products, as in "Scylla, Copycat". */
const PLAIN_WORD = /[ (][a-z]/;

/**
 * @param {Wasm} wasm
 * @returns {Message[]}
 */
function places(wasm) {
  const all = wasm.protocols().flatMap(({ protocol }) => wasm.bugs(protocol));
  return all
    .filter((bug) => PLAIN_WORD.test(bug.seen_in))
    .map((bug) => ({ key: `${bug.name}.seen_in`, english: bug.seen_in, values: [], note: 'It follows "seen in".' }));
}

/**
 * @param {Wasm} wasm
 * @returns {Message[]}
 */
function limits(wasm) {
  const note = 'A limit of an exploration. Its label stands after a field for a number, and before ": 2" in a summary.';
  const messages = wasm.protocols().flatMap(({ protocol, epoch }) =>
    wasm.explore_options(protocol).limits.flatMap(({ name, label, sentence }) => {
      // This limit is worded with the protocol's own name for an epoch.
      const key = `limit.${name === 'epochs' ? epoch : name}`;
      return [
        { key: `${key}.label`, english: label, values: [], note },
        { key: `${key}.sentence`, english: sentence, values: [], note },
      ];
    }),
  );
  return messages.filter(({ key }, at) => messages.findIndex((first) => first.key === key) === at);
}

/** @param {Wasm} wasm */
export const extract = (wasm) => [...bugs(wasm), ...places(wasm), ...limits(wasm)];
