// The guarantees, their violations and the gaps in their checks, from the Rust source.
import { readableName } from '../../../www/core/model/format.js';
import { phraseMessages } from '../rust-phrases.mjs';
import { scanSentences } from '../rust-sentences.mjs';
import { findInRust } from '../rust-words.mjs';

/** @import { Message } from '../po-files.mjs' */

const GUARANTEE_FILES = ['src/check/*.rs', 'src/**/invariants.rs', 'src/**/invariants/*.rs'];
/** The name is a string, or a constant such as `NO_PANIC`. Liveness has no fixed statement. */
const GUARANTEE = /\b(?:Invariant|CheckInfo) \{\s*name: ((?:"[\w-]+"|[A-Z_]+),\s*sentence(?:: "[^"]+")?),/g;

const GAP_FILES = ['src/check/*.rs', 'src/drive/fault_run.rs'];
/** A gap's sentence, which stands either just before its cause or just after it. */
const GAP = /("[^"]* checked[^"]*"[^"]*?gaps\.add\(\w+, Gap::\w+|Gap::\w+, [^"\n]*"[^"]*")/g;

const VIOLATION_NOTE = `What has broken a guarantee, without final punctuation. Write "server" for "node".
{error} is "exists" or "missing" if the outcome is an error about its key. {word} is English: "view" or "epoch".`;

/** `NO_PANIC` as `no-panic`. @param {string} constant */
const valueOf = (constant) => constant.toLowerCase().replaceAll('_', '-');

/** @returns {Message[]} */
const guarantees = () =>
  findInRust(GUARANTEE_FILES, GUARANTEE).flatMap((fields) => {
    const [, declared, statement] = /^"?([\w-]+)"?,\s*sentence(?:: "(.+)")?/.exec(fields) ?? [];
    const name = valueOf(declared);
    const messages = [
      { key: `name.${name}`, english: readableName(name), note: 'The name of a guarantee.' },
      { key: `statement.${name}`, english: statement, note: 'What the guarantee says. Write "server" for "node".' },
    ];
    return messages.filter(({ english }) => english).map((message) => ({ ...message, values: [] }));
  });

/** @returns {Message[]} */
function gaps() {
  const sentences = findInRust(GAP_FILES, GAP).map((code) => {
    const [, cause] = /Gap::(\w+)/.exec(code) ?? [];
    const [, literal] = /"([^"]*)"/.exec(code) ?? [];
    return [valueOf(cause), literal.replace(/\\\n\s*/g, '')];
  });
  const notPromised = phraseMessages('DETAILS', 'detail').find(({ key }) => key === 'detail.unchecked');
  return [['not-promised', `${notPromised?.english}`], ...sentences].map(([cause, english]) => ({
    key: `gap.${cause}`,
    english: english.replace(/\{\w+\}/g, '…'),
    values: ['guarantee'],
    note: 'Why a guarantee is not fully checked. A translation has only its name, {guarantee}, and no details.',
  }));
}

/** @returns {Message[]} */
const violations = () =>
  [...scanSentences().violation].map(([kind, found]) => ({ ...found, key: `kind.${kind}`, note: VIOLATION_NOTE }));

export function extract() {
  // Raft and Multi-Paxos share a guarantee, which says the same for both.
  const messages = [...guarantees(), ...gaps(), ...violations()];
  return [...new Map(messages.map((message) => [message.key, message])).values()];
}
