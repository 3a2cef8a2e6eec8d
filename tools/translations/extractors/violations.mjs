// The names and statements of the guarantees, from the Rust source.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readableName } from '../../../www/core/model/format.js';

/** @import { Message } from '../po-files.mjs' */

const ROOT = join(import.meta.dirname, '../../..');

/** The name is a string, or a constant such as `NO_PANIC`. Liveness has no fixed statement. */
const GUARANTEE = /\b(?:Invariant|CheckInfo) \{\s*name: ("[\w-]+"|[A-Z_]+),\s*sentence(?:: "([^"]+)")?,/g;

/** @param {string} file */
function guaranteesIn(file) {
  const sources = [file.replaceAll('\\', '/')];
  return [...readFileSync(join(ROOT, file), 'utf8').matchAll(GUARANTEE)].flatMap(([, declared, statement]) => {
    const name = declared.toLowerCase().replaceAll('_', '-').replaceAll('"', '');
    const messages = [
      { key: `name.${name}`, english: readableName(name), note: 'The name of a guarantee.' },
      { key: `statement.${name}`, english: statement, note: 'What the guarantee says. Write "server" for "node".' },
    ];
    return messages.filter(({ english }) => english).map((message) => ({ ...message, values: [], sources }));
  });
}

/** @returns {Message[]} */
export function extract() {
  const guarantees = globSync('src/**/*.rs', { cwd: ROOT }).sort().flatMap(guaranteesIn);
  // Raft and Multi-Paxos share a guarantee, which says the same for both.
  return [...new Map(guarantees.map((message) => [message.key, message])).values()];
}
