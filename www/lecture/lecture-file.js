// A lecture: several stories in order, with a title page and an end. It is a TOML file.
//
//   format = 1
//   title = "Raft in ten minutes"
//   subtitle = "How servers keep data when some of them fail"
//   end = "Questions?"
//
//   [[part]]
//   scenario = "election"     # a shipped scenario; or `text`, a whole scenario file
//   title = "Who leads?"      # in place of the title of the scenario
//   skip = [2, 5]             # these scenes are not shown: what happens in them belongs to the scene before
//   say = { 3 = "Now n2 asks for votes." }
//   note = { 3 = "Ask the audience: how many does it need?" }

import { TomlError, parse, stringify } from 'smol-toml';
import { NOTE, SAY, sceneNames } from '../story/scenes.js';
import { FORMATS, NEWER, isNewer } from '../model/formats.js';
import { sceneIds } from '../model/scene-ids.js';

/**
 * A story in a lecture. It knows the scenes by their IDs, such as 3 or "2a"; see model/scene-ids.js.
 *
 * @typedef {object} Part
 * @property {string} [scenario] the name of a shipped scenario
 * @property {string} [text] a scenario file, if it is not a shipped one
 * @property {string} [title] in place of that of the scenario
 * @property {(number | string)[]} [skip] scenes that are left out
 * @property {Record<string, string>} [say] other sentences, by scene
 * @property {Record<string, string>} [note] notes for the presenter, by scene, in place of those of the scenario
 */

/**
 * @typedef {object} LectureFile
 * @property {string} title
 * @property {string} subtitle
 * @property {string} end the text of the last page
 * @property {Part[]} part
 */

export const MAX_PARTS = 50;
const MAX_WARNINGS = 5;
/** How many characters of the file a warning quotes. */
const SHOWN_LENGTH = 80;
const SCENE_ID = /^\d+[a-z]?$/;

/** Whether a newer version has written this lecture. @param {string | null | undefined} text */
export function isNewerLecture(text) {
  try {
    return isNewer('lecture', parse(text ?? '').format);
  } catch {
    return false;
  }
}

/**
 * A name that the lecture ignores.
 *
 * @typedef {{ sentence: string, typed: string, names?: string[] }} UnknownName `names` are those that it may stand for
 */

/**
 * @param {string} text
 * @param {UnknownName[]} [unknown] gets the keys that a lecture does not have
 * @returns {LectureFile}
 * @throws {Error} with a sentence that says what is wrong
 */
export function parseLecture(text, unknown = []) {
  /** @type {Record<string, unknown>} */
  let table;
  try {
    table = parse(text);
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const reason = error.message.split('\n')[0].replace(/^Invalid TOML document: /, '');
    throw new Error(`This lecture cannot be read, in line ${error.line}: ${reason}.`, { cause: error });
  }
  const file = readKeys(table, ['format', 'title', 'subtitle', 'end', 'part'], 'this lecture', unknown);
  const format = typeof file.format === 'object' ? NaN : Number(file.format ?? 1);
  if (isNewer('lecture', format)) throw new Error(NEWER.lecture);
  if (!Number.isInteger(format) || format < 1)
    throw new Error(`\`format\` must be the number of a version. Write format = ${FORMATS.lecture}.`);
  const parts = [file.part ?? []].flat();
  if (parts.length === 0)
    throw new Error('This lecture has no part. Write [[part]] and scenario = "election" below it.');
  if (parts.length > MAX_PARTS) throw new Error(`This lecture has ${parts.length} parts, the maximum is ${MAX_PARTS}.`);
  return {
    title: readText(file.title, '`title`'),
    subtitle: readText(file.subtitle, '`subtitle`'),
    end: readText(file.end, '`end`'),
    part: parts.map((part, at) => readPart(Object(part), `part ${at + 1}`, unknown)),
  };
}

/**
 * The values of the known keys of a table, in any letter case.
 *
 * @param {Record<string, unknown>} table
 * @param {string[]} names
 * @param {string} place
 * @param {UnknownName[]} unknown
 */
function readKeys(table, names, place, unknown) {
  /** @type {Record<string, unknown>} */
  const known = {};
  for (const [typed, value] of Object.entries(table)) {
    const name = typed.toLowerCase();
    if (names.includes(name) && (name === typed || !(name in table || name in known))) known[name] = value;
    else if (unknown.length < MAX_WARNINGS) {
      const sentence = `\`${typed.slice(0, SHOWN_LENGTH)}\` in ${place} is ignored: expected ${names.join(', ')}`;
      unknown.push({ sentence, typed, names });
    }
  }
  return known;
}

/** A number or a date counts as its text. @param {unknown} value @param {string} name @returns {string} */
function readText(value = '', name) {
  if (value instanceof Date) return value.toISOString();
  if (typeof value === 'object') throw new Error(`${name} must be a text in quotation marks.`);
  return String(value);
}

/** @param {unknown} scene @returns {string} */
const readScene = (scene) =>
  (typeof scene === 'object' ? '' : String(scene))
    .trim()
    .toLowerCase()
    .replace(/^0+(?=\d)/, '');

/** @param {Record<string, unknown>} table @param {string} name @param {UnknownName[]} unknown @returns {Part} */
function readPart(table, name, unknown) {
  const keys = readKeys(table, ['scenario', 'text', 'title', 'skip', 'say', 'note'], name, unknown);
  const { text, skip = [], say = {}, note = {} } = keys;
  // Shipped scenarios have names such as `leader_crash`.
  const typed =
    typeof keys.scenario === 'string'
      ? keys.scenario
          .normalize('NFKC')
          .trim()
          .replace(/\.(toml)?$/i, '')
      : '';
  const isName =
    (typeof keys.scenario !== 'object' && /^\w+$/.test(String(keys.scenario ?? ''))) ||
    (text === undefined && /^[\w -]+$/.test(typed));
  const scenario = isName ? typed.toLowerCase().replace(/[ -]/g, '_') : '';
  if (!scenario && typeof text !== 'string') {
    const cause = typed ? `: “${typed.slice(0, SHOWN_LENGTH)}” is not a name` : '';
    throw new Error(
      `The ${name} of this lecture names no scenario${cause}. Write, for example: scenario = "election".`,
    );
  }
  if (scenario && text !== undefined) {
    unknown.push({ sentence: `\`text\` in ${name} is ignored, because it names a scenario`, typed: 'text' });
  }
  const skipped = (typeof skip === 'string' ? skip.split(',') : [skip].flat()).map(readScene);
  if (!skipped.every((scene) => SCENE_ID.test(scene.replace(/^-/, '')))) {
    throw new Error(`\`skip\` in ${name} must be a list of scene numbers, such as [2, 5].`);
  }
  return {
    ...(scenario ? { scenario } : { text: String(text) }),
    ...(keys.title === undefined ? {} : { title: readText(keys.title, `\`title\` in ${name}`) }),
    skip: skipped.map((scene) => (/\d$/.test(scene) ? Number(scene) : scene)),
    say: readTexts(say, `\`say in ${name}\``),
    note: readTexts(note, `\`note in ${name}\``),
  };
}

/** @param {unknown} texts @param {string} name @returns {Record<string, string>} */
function readTexts(texts, name) {
  const entries = Object.entries(Object(texts));
  if (typeof texts === 'string' || !entries.every(([scene]) => SCENE_ID.test(readScene(scene)))) {
    throw new Error(`${name} must have scene numbers and texts, such as { 3 = "A new leader." }.`);
  }
  return Object.fromEntries(
    entries.map(([scene, text]) => [readScene(scene), readText(text, `Each value of ${name}`)]),
  );
}

/**
 * The scenes that a part names and its story lacks.
 *
 * @param {string} text of the scenario
 * @param {Part} part
 * @param {string} place
 * @returns {UnknownName[]}
 */
export function findMissingScenes(text, { skip = [], say = {}, note = {} }, place) {
  const ids = sceneIds(readStory(text).scenes.map(({ name }) => name));
  const known = ids.length === 0 ? 'its story has no scenes' : `its story has the scenes ${ids[0]} to ${ids.at(-1)}`;
  return Object.entries({ skip: skip.map(String), say: Object.keys(say), note: Object.keys(note) }).flatMap(
    ([key, scenes]) => {
      const typed = scenes.filter((scene) => !ids.includes(scene)).join(', ');
      const sentence = `Scene ${typed.slice(0, SHOWN_LENGTH)} of \`${key}\` in ${place} is ignored: ${known}`;
      return typed ? [{ sentence, typed }] : [];
    },
  );
}

/** Whether this file finds all scenes of a scenario as it is written. @param {string} text */
export function isPlainStory(text) {
  try {
    const { script, ...rest } = parse(text, { integersAsBigInt: true });
    const isPlain = (/** @type {string} */ line) => !/^(say|note)\s/i.test(line) || SAY.test(line) || NOTE.test(line);
    const hasPlainKeys = Object.keys(rest).every((key) => key === key.toLowerCase());
    return hasPlainKeys && !Array.isArray(script) && linesOf({ script }).every(isPlain);
  } catch {
    return false;
  }
}

/** The text of a lecture file, without empty values. @param {LectureFile} lecture */
export function writeLecture({ part, ...texts }) {
  const isEmpty = (/** @type {unknown} */ value) => value === undefined || Object.keys(Object(value)).length === 0;
  const withoutEmpty = (/** @type {Part} */ each) =>
    Object.fromEntries(
      Object.entries(each).filter(([, value]) => !isEmpty(typeof value === 'string' ? [value] : value)),
    );
  return stringify({ format: FORMATS.lecture, ...texts, part: part.map(withoutEmpty) });
}

/**
 * The title and the scenes of a scenario, in order.
 *
 * @param {string} text
 * @returns {{ title: string, scenes: { name: string, sentence: string, notes: string[] }[] }}
 */
export function readStory(text) {
  /** @type {{ name: string, sentence: string, notes: string[] }[]} */
  const scenes = [];
  const scenario = parse(text, { integersAsBigInt: true });
  for (const line of linesOf(scenario)) {
    const say = SAY.exec(line);
    const note = NOTE.exec(line);
    if (say) scenes.push({ name: say[1] ?? '', sentence: say[2], notes: [] });
    else if (note) scenes.at(-1)?.notes.push(note[1]);
  }
  return { title: String(scenario.title ?? ''), scenes };
}

/** @param {Record<string, unknown>} scenario */
const linesOf = ({ script }) =>
  String(script ?? '')
    .split('\n')
    .map((line) => line.trim());

/**
 * The scenario of a part, with its own sentences and without the scenes that it skips.
 *
 * @param {string} text of the scenario
 * @param {Part} part
 */
export function applyPart(text, { skip = [], say = {}, note = {} }) {
  if (skip.length + Object.keys(say).length + Object.keys(note).length === 0) return text;
  const scenario = parse(text, { integersAsBigInt: true });
  const ids = sceneIds(sceneNames(linesOf(scenario)));
  const skipped = skip.map(String);
  let scene = '';
  const lines = linesOf(scenario).flatMap((line) => {
    const found = SAY.exec(line);
    if (found) {
      scene = ids.shift() ?? '';
      if (skipped.includes(scene)) return [];
      const [, name = '', sentence] = found;
      const notes = note[scene] ? [`note "${toOneLine(note[scene])}"`] : [];
      return [`say ${name && `${name} `}"${toOneLine(say[scene] ?? sentence)}"`, ...notes];
    }
    return NOTE.test(line) && (note[scene] || skipped.includes(scene)) ? [] : [line];
  });
  return stringify({ ...scenario, script: lines.join('\n') });
}

/** @param {string} text */
const toOneLine = (text) => text.replace(/\s+/g, ' ').trim();
