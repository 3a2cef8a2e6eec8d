// Makes a story of any run, such as one of the Lab, so that it can be a part of a lecture.
//
// The stage tells a run without sentences in scenes of its own. This writes those scenes into the script, as `say`
// lines between its steps. No step moves, so the story is the same run.

import { STORABLE } from '../../core/model/storable.js';
import { localVocabulary } from '../../core/model/vocabulary.js';
import { WITHOUT_MOMENT, editScenario } from '../../core/session/edit-scenario.js';
import { Session } from '../../core/session/session.js';
import { cleanText } from '../recorder/story-file.js';
import { viewAt } from '../../views/story/seek.js';
import { englishCaption } from '../../views/story/words.js';
import { editorTexts } from './texts/editor.js';

/** What comes after so many scenes is one more. */
const MAX_SCENES = 40;

/** @typedef {Pick<import('../../core/model/types.js').ScriptLine, 'text' | 'wait'>} Line */

/** @param {Line[]} lines */
const textsOf = (lines) => lines.map(({ text }) => text);

/**
 * The line keeps its wait, and its place in the list.
 *
 * @param {import('../../core/model/types.js').ScriptLine} line
 * @returns {Line}
 */
const withoutAction = ({ text, wait, action }) => ({ text: text.slice(0, -action.length).trim(), wait });

/**
 * @param {import('../../core/session/wasm.js').Wasm} wasm
 * @param {Session} current whose run stays as it is
 * @param {string} [tag] of the language for its title. The captions are English, which the stage translates.
 * @returns {Promise<string | undefined>} a scenario file with a title and scenes; undefined if nothing has happened in
 *   the run
 * @throws {Error} with a sentence
 */
export async function tellRun(wasm, current, tag = 'en') {
  const words = editorTexts(tag);
  const saved = current.script();
  const isChanged = current.view.timeline.undo !== undefined;
  const written = new Set(current.scenario.lines);
  const session = new Session(wasm, {});
  try {
    const error = await session.open(saved);
    if (error !== undefined) throw new Error(error);
    const { title, scenes, lines: all } = session.outline;
    const write = (/** @type {string[] | undefined} */ script = undefined) =>
      editScenario(wasm, saved, {
        ...WITHOUT_MOMENT,
        title: title || words.myRun({ protocol: localVocabulary(session.vocabulary, tag).title }),
        ...(script && { script: script.join('\n') }),
      });

    if (!isChanged && scenes.length > 0) return write();
    // After a step of the user, the rest of a script no longer fits.
    if (!isChanged) await session.travel('scene');
    const { steps, now } = session.view;
    if (steps === 0) return undefined;
    const { next } = session.scriptPosition;
    const played = all.slice(0, next);
    /** @param {(typeof all)[number]} line */
    const isByUser = ({ text, wait, action }) => wait === 'at' && action !== '' && !written.has(text);
    // After a step of the user, a target can be missing, which would be an error in the new story.
    const firstChange = played.findIndex(isByUser);
    const kept = played.map((line, at) =>
      line.kind === 'point' && firstChange >= 0 && at > firstChange ? withoutAction(line) : line,
    );
    /** @type {Line[]} */
    const lines = [...kept, { text: `at ${now}us#${steps}`, wait: 'at' }];

    // The lines up to the first step of the user after the last sentence have their scenes already.
    const lastSay = scenes.filter(({ line }) => line < next).at(-1)?.line ?? -1;
    const byUser = played.findIndex((line, at) => at > lastSay && isByUser(line));
    const start = lastSay < 0 ? 0 : byUser;
    if (start < 0) return write(textsOf(lines));
    /** @type {string[] | undefined} */
    const told = session.query((core) => tellLines(core, lines, start));
    return write([...textsOf(lines.slice(0, start)), ...(told ?? [])]);
  } finally {
    session.close();
  }
}

/**
 * @param {import('../../core/session/wasm.js').Core} core which has played the lines
 * @param {Line[]} lines
 * @param {number} start the first line that needs a scene
 */
function tellLines(core, lines, start) {
  const end = core.view(undefined).steps;
  // Finds the last step before that line.
  let low = 0;
  let high = start > 0 ? end : 0;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    viewAt(core, middle);
    if (core.script_position().next > start) high = middle - 1;
    else low = middle;
  }
  viewAt(core, low);
  /** @type {import('../../core/model/types.js').Scene['memory'] | undefined} */
  let memory;
  const told = [];
  let next = start;
  for (let count = 0; count < MAX_SCENES; count += 1) {
    const scene = core.cut_past(end, memory);
    const view = core.view(undefined);
    const say = `say "${cleanText(englishCaption(scene.narration.saying, view).sentence)}"`;
    if (scene.to >= end) return [...told, say, ...textsOf(lines.slice(next))];
    ({ memory } = scene);
    const position = Math.max(next, core.script_position().next);
    // A scene can end while a line waits, but not in the middle of one such as `settle`.
    const wait = lines[position]?.wait ? [`at ${view.now}us#${scene.to}`] : [];
    if (position > next || wait.length > 0) told.push(say, ...textsOf(lines.slice(next, position)), ...wait);
    next = position;
  }
  return [...told, `say "${STORABLE.restOfRun}"`, ...textsOf(lines.slice(next))];
}
