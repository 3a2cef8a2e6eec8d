// A session as one value, and that value as JSON with a version and a checksum. The browser's storage, files and links
// all hold this JSON. shell/startup/saving/whole-session.js takes the value from the page, and puts it back.

import { FORMATS, isNewer } from '../model/formats.js';

/** @typedef {import('./shared-lists.js').Ranges} Ranges */

/**
 * A run, in one of two forms. `tree` has all branches; see src/scenario/saved.rs. `text` is a single branch as a
 * scenario, in which the lines `byHand` are steps of the user.
 *
 * Format 1 had a scenario for each branch. There, `name` is that of the shown one, and `others` has the rest.
 *
 * @typedef {{ tree: SavedTree, text?: undefined }
 *   | { text: string, byHand?: Ranges, name?: string, others?: SavedBranch[], tree?: undefined }} SavedRun
 */
/** @typedef {{ scenarios: string[] }} SavedTree only the simulation reads the rest */
/** @typedef {{ text: string, byHand: Ranges }} BranchText */
/** @typedef {{ name: string, text: string }} SavedBranch */

/**
 * @typedef {object} SavedSession
 * @property {SavedRun} run
 * @property {string} [story] the name of the built-in story that it came from
 * @property {any} [stage] its scenes and the paused picture; see views/story/saved-scenes.js
 * @property {number} [clock] the time on screen, which can lie between two events
 * @property {any} [comparison] see views/lab/model/comparison.js
 * @property {Summary} [summary]
 * @property {string} [scenarioSum] see session-text.js
 */

/**
 * What tells a session from the others in a list, without a replay.
 *
 * @typedef {{ title: string, branches: string[], lastStep?: string }} Summary
 */

/**
 * @param {SavedSession} session
 * @returns {string}
 */
export function serialize(session) {
  const json = JSON.stringify(session);
  return `{"format":${FORMATS.session},"sum":"${checksum(json)}","session":${json}}`;
}

/**
 * @param {string} json
 * @returns {SavedSession | 'damaged' | 'newer'} the session, or why it cannot be read
 */
export function deserialize(json) {
  let content;
  try {
    content = JSON.parse(json);
  } catch {
    return 'damaged';
  }
  if (isNewer('session', content?.format)) return 'newer';
  if (content?.format === 1) return migrateBranches(content);
  const isIntact = content?.session?.run && content.sum === checksum(JSON.stringify(content.session));
  return isIntact && content.format === FORMATS.session ? content.session : 'damaged';
}

/**
 * Reads format 1, which releases up to 0.1.7 wrote.
 *
 * @param {{ sum: unknown, saved: unknown, current: number }} content
 * @returns {SavedSession | 'damaged'}
 */
function migrateBranches({ sum, saved, current }) {
  if (!Array.isArray(saved) || saved.length === 0 || !saved.every(isBranch)) return 'damaged';
  const summed = [current, ...saved.map(({ name, text }) => [name, text])];
  if (!Number.isInteger(current) || sum !== checksum(JSON.stringify(summed))) return 'damaged';
  const shown = saved[current] ?? saved[0];
  return { run: { name: shown.name, text: shown.text, others: saved.filter((branch) => branch !== shown) } };
}

/**
 * @param {any} value
 * @returns {value is SavedBranch}
 */
const isBranch = (value) => typeof value?.name === 'string' && typeof value.text === 'string';

/**
 * FNV-1a in 32 bits.
 *
 * @param {string} text
 */
export function checksum(text) {
  let sum = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) sum = Math.imul(sum ^ text.charCodeAt(at), 0x01000193);
  return (sum >>> 0).toString(16).padStart(8, '0');
}
