// The simulation's short texts that only the Lab shows. www/views/lab/model/local-facts.js looks them up.
import { phraseMessages } from '../rust-phrases.mjs';
import { scanSentences } from '../rust-sentences.mjs';

/** @import { Message } from '../po-files.mjs' */

const CONFLICT_FILE = 'src/check/linearizability/explanation.rs';
const NOTES = {
  conflict: 'Says why the answers for a key are not linearizable.',
  table: 'A fact about a server, in the table below a violation.',
  why: '{why} is another message of this catalog.',
};

/** @returns {Message[]} */
export function extract() {
  const facts = [...scanSentences().fact].map(([kind, found]) => ({
    ...found,
    key: `fact.${kind}`,
    note: found.sources.includes(CONFLICT_FILE) ? NOTES.conflict : NOTES.table,
  }));
  return [...phraseMessages('DETAILS', 'detail'), ...facts].map((message) =>
    message.values?.includes('why') ? { ...message, note: `${message.note} ${NOTES.why}` } : message,
  );
}
