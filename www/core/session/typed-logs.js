// Logs as a text with a line per server, such as `n1: 1 1 2`. `read_logs` parses it; see src/scenario/typed_logs/.

import { editScenario } from './edit-scenario.js';
import { STORABLE } from '../model/storable.js';

/** @import { View } from '../model/types.js' */
/** @import { Session } from './session.js' */
/** @import { Wasm } from './wasm.js' */

/**
 * `remark` is set if the text has no current entry to show.
 *
 * @typedef {{ text: string, remark?: 'empty' | 'notRaft' | 'snapshot' | 'tooLong' }} CurrentLogs
 */

/** Nobody edits a longer log by hand. */
export const MAX_ENTRIES = 100;
const EXAMPLE = ['n1: 1 1 2 4', 'n2: 1 1 2', 'n3: 1 1 3 3'].join('\n');

/**
 * The terms in each server's log. A view has only a window of the logs, so this reads one window after another.
 *
 * @param {Session} session whose logs all begin at index 1
 */
function readTerms(session) {
  const logs = session.view.nodes.map(() => /** @type {number[]} */ ([]));
  let first = 1;
  while (first <= session.view.last_slot) {
    /** @type {View | undefined} */
    const view = session.query((core) => core.view(first));
    view?.nodes.forEach(({ node }, at) => {
      for (const { index, epoch } of node.slots) logs[at][index - 1] = epoch.number;
    });
    const next = Math.max(...logs.map(({ length }) => length)) + 1;
    // The session answers no query while it travels, or after a panic.
    if (next === first) return undefined;
    first = next;
  }
  return logs;
}

/**
 * A lone `12` could also mean `1 2`, so it becomes `t12`.
 *
 * @param {number[]} terms
 */
const writeLog = (terms) => (terms.length === 1 && terms[0] > 9 ? `t${terms[0]}` : terms.join(' '));

/**
 * The logs of the current moment, or an example if they can't be written in full.
 *
 * @param {Session} session
 * @returns {CurrentLogs}
 */
export function writeCurrentLogs(session) {
  const { nodes, last_slot: lastSlot } = session.view;
  if (session.vocabulary.protocol !== 'raft') return { text: EXAMPLE, remark: 'notRaft' };
  if (nodes.some(({ node }) => node.first_slot > 1)) return { text: EXAMPLE, remark: 'snapshot' };
  const logs = lastSlot <= MAX_ENTRIES ? readTerms(session) : undefined;
  if (!logs) return { text: EXAMPLE, remark: 'tooLong' };

  const text = nodes.map(({ id }, at) => `${id}: ${writeLog(logs[at])}`).join('\n');
  return lastSlot === 0 ? { text, remark: 'empty' } : { text };
}

/**
 * Gives the scenario a first scene in which nothing happens, so that links, figures and lectures begin with the logs
 * as they were typed.
 *
 * @param {Wasm} wasm
 * @param {string} scenario from `read_logs`
 */
export const withOpeningScene = (wasm, scenario) =>
  editScenario(wasm, scenario, { title: STORABLE.givenLogsTitle, script: `say "${STORABLE.givenLogsCaption}"\n` });

/**
 * The settings that give the servers their first state, unless they belong to a story. The user has typed these, and
 * cannot get them back from a list of stories.
 *
 * @param {Session} session
 */
export function typedSettings(session) {
  const script = session.outline.story ? '' : session.script();
  if (!script) return [];
  const entries = session.wasm.scenario_entries(script);
  return entries.filter(([name]) => name.startsWith('given.')).map(([name, value]) => [name, value]);
}

/** @param {Session} session */
export const hasTypedLogs = (session) => typedSettings(session).length > 0;
