// What each bug that can be injected does, from the simulation's catalog.

/** @import { Wasm } from '../../../www/core/session/wasm.js' */
/** @import { Message } from '../po-files.mjs' */

/**
 * @param {Wasm} wasm
 * @returns {Message[]}
 */
export const extract = (wasm) =>
  wasm.protocols().flatMap(({ protocol, title }) =>
    wasm.bugs(protocol).map(({ name, sentence }) => ({
      key: name,
      english: sentence,
      values: [],
      note: `What goes wrong with this bug in ${title}. Write "server" for "node".`,
    })),
  );
