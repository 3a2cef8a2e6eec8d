// The words in two pictures of the site: the example history on the front page, which the history checker words, and
// the stages of the programming lab on the page Teach, which are the headings of its handout.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { EXAMPLE } from '../../../www/addons/history/example-history.js';
import { WINDOW_SIZE } from '../../../www/addons/history/history-window.js';

/** @import { FileReport } from '../../../www/addons/history/history-window.js' */
/** @import { Message } from '../po-files.mjs' */

const HANDOUT = 'templates/lab/README.md';

/** The titles of the programming lab's stages. */
export function readLabStages() {
  const handout = readFileSync(join(import.meta.dirname, '../../..', HANDOUT), 'utf8');
  return [...handout.matchAll(/^## Stage \d+: (.)(.*)/gm)].map(([, first, rest]) => first.toUpperCase() + rest);
}

/**
 * @param {any} wasm the package of the workers
 * @returns {FileReport} with the requests that contradict each other
 */
export function checkExampleHistory(wasm) {
  const history = new wasm.JudgedHistory(EXAMPLE.name, EXAMPLE.text, undefined, 1);
  history.find_conflict();
  const report = history.report(undefined, undefined, WINDOW_SIZE, false);
  if (!report.isConflict) throw new Error(`The checker finds no contradiction in ${EXAMPLE.name}.`);
  return report;
}

/**
 * @param {any} wasm the package of the workers
 * @returns {Message[]}
 */
export function extract(wasm) {
  const requests = checkExampleHistory(wasm).requests.flatMap(({ command, place }, at) => [
    {
      key: `request.${at}.command`,
      english: command,
      note: 'A request in the chart on the front page. Keep it short.',
    },
    { key: `request.${at}.place`, english: place, note: 'Where that request is in its file. Keep it short.' },
  ]);
  const stages = readLabStages().map((english, at) => ({
    key: `stage.${at + 1}`,
    english,
    note: 'A stage of the programming lab, on the page Teach.',
    sources: [HANDOUT],
  }));
  return [...requests, ...stages].map((message) => ({ ...message, values: [] }));
}
