// A session as the text of a file or a link: the scenario of its shown branch, and a last line with the rest.
//
// That line is a comment, so the CLI, figures, lectures and earlier releases all read the text as a plain scenario.

import { fileTexts } from '../model/texts/files.js';
import { checksum, deserialize, serialize } from './saved-session.js';

/** @typedef {import('./saved-session.js').SavedSession} SavedSession */
/** @typedef {import('./wasm.js').Wasm} Wasm */

const MARK = '# Session: ';
const SESSION_LINE = new RegExp(`^${MARK}(\\{"format".*)`, 'm');
/** These entries describe a scenario, but give it nothing to run. */
const DESCRIPTIONS = ['format', 'title', 'story', 'keywords'];

/**
 * An editor may save the file in another encoding, and TOML forbids DEL in a comment.
 *
 * @param {string} json
 */
const toAscii = (json) =>
  json.replace(/[^ -~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * @param {Wasm} wasm
 * @param {string} scenario of the shown branch
 * @param {SavedSession} session whose run may be that scenario
 */
export function writeSessionText(wasm, scenario, session) {
  const scenarioSum = checksum(JSON.stringify(wasm.scenario_entries(scenario)));
  const run = /** @type {SavedSession['run']} */ ({ ...session.run, text: undefined });
  return `${scenario}\n${MARK}${toAscii(serialize({ ...session, run, scenarioSum }))}\n`;
}

/**
 * The session in a text. If only its scenario can be used, `warning` says why.
 *
 * @param {Wasm} wasm
 * @param {string} text
 * @param {string} tag of a language
 * @returns {{ session: SavedSession, warning?: string } | { error: string, session?: undefined }}
 */
export function readSessionText(wasm, text, tag) {
  const texts = fileTexts(tag).file;
  const scenarioAlone = { run: { text } };
  let entries;
  try {
    entries = wasm.scenario_entries(text);
  } catch {
    // It may be a lecture. Otherwise the attempt to open it tells where its error is.
    return { session: scenarioAlone };
  }
  const names = entries.map(([name]) => name);
  if (hasNothingToRun(names)) return { error: texts.nothingToRun };

  const json = SESSION_LINE.exec(text)?.[1];
  if (json === undefined) return { session: scenarioAlone, warning: lacksScript(names) ? texts.noScript : undefined };
  const session = deserialize(json);
  if (typeof session === 'string') return { session: scenarioAlone, warning: texts.onlyStory[session] };
  const isEdited = session.scenarioSum !== checksum(JSON.stringify(entries));
  if (isEdited) return { session: scenarioAlone, warning: texts.onlyStory.edited };
  return { session: session.run.tree ? session : { ...session, run: { ...session.run, text } } };
}

/**
 * The app writes `format` into every file, and `traffic` into those without a script. A person may write neither.
 *
 * @param {string[]} names of a scenario's entries
 */
const lacksScript = (names) => names.includes('format') && !names.includes('script') && !names.includes('traffic');

/** @param {string[]} names */
function hasNothingToRun(names) {
  const isCutOffRun = names.includes('opens_hash') && lacksScript(names);
  return isCutOffRun || names.every((name) => DESCRIPTIONS.includes(name));
}
