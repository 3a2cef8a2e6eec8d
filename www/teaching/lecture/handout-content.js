// Plays the stories of a lecture out of sight, and collects what its handout can show of each scene.

import { errorMessage } from '../../core/model/errors.js';
import { shownPosition } from '../../core/model/scene-ids.js';
import { startSlicing } from '../../core/session/long-run.js';
import { Session } from '../../core/session/session.js';
import { basicMarks } from '../../views/stage/legend.js';
import { hiddenFor } from '../../views/stage/verdicts.js';
import { knownTotal } from '../../views/story/buttons.js';
import { Scenes } from '../../views/story/scenes.js';
import { drawStill } from './handout-picture.js';

/** @import { PollQuestion as Question } from '../../core/model/types.js' */
/** @import { Language } from '../../core/texts/languages.js' */
/** @import { LoadedPart } from './lecture.js' */

/**
 * @typedef {object} HandoutScene
 * @property {string} number as on the projector, such as `5` or `5a`
 * @property {string} caption translated
 * @property {string[]} notes
 * @property {Question[]} questions those that follow it, in the order in which the lecture asks them
 * @property {string} picture an SVG element as text
 * @property {string} pictureWithoutClues the same for a handout without answers
 */

/**
 * @typedef {object} HandoutStory
 * @property {HandoutScene[]} scenes
 * @property {import('../../views/stage/legend.js').LegendItem[]} [legend] for its protocol, unless it has no scenes
 * @property {string} [error] why further scenes are missing
 * @property {boolean} [isShortened] whether the run has more scenes than a handout shows
 */

/** A run without captions is cut into scenes for as long as something happens, which can be forever. */
const MAX_UNTOLD_SCENES = 40;

/**
 * Plays each story in a session of its own, so the lecture on screen keeps its place. It works in slices.
 *
 * @param {LoadedPart[]} parts
 * @param {import('../../core/session/wasm.js').Wasm} wasm
 * @param {Language} language
 * @param {() => Promise<void> | void} [awaitTurn] can put off the next scene
 * @returns {AsyncGenerator<HandoutStory>} one for each part. That of a slide has no scenes.
 */
export async function* playStories(parts, wasm, language, awaitTurn = () => {}) {
  const session = new Session(wasm, {});
  const context = { session, scenes: new Scenes(session), language, awaitTurn };
  try {
    for (const part of parts) {
      if (part.slide) {
        yield { scenes: [] };
        continue;
      }
      // One broken story must not cost the lecturer the rest of the handout.
      yield await playStory(part, context).catch((error) => ({ scenes: [], error: errorMessage(error) }));
    }
  } finally {
    session.close();
  }
}

/**
 * @param {LoadedPart} part
 * @param {{ session: Session, scenes: Scenes, language: Language, awaitTurn: () => Promise<void> | void }} context
 * @returns {Promise<HandoutStory>}
 */
async function playStory(part, { session, scenes, language, awaitTurn }) {
  let error = part.error ?? (await session.open(part.text));
  if (error !== undefined) return { scenes: [], error };
  scenes.resetIfOutdated();

  const yieldIfDue = startSlicing();
  const isTold = scenes.total !== undefined;
  const count = scenes.total ?? MAX_UNTOLD_SCENES;
  /** @type {HandoutScene[]} */
  const played = [];
  /** @type {HandoutStory['legend']} */
  let legend;
  while (played.length < count && error === undefined) {
    await awaitTurn();
    error = await scenes.next();
    // A scene in which the script fails is still shown, whereas any other error leaves the run at the scene before.
    if (scenes.number === played.length) break;
    played.push(await describeCurrentScene(part, scenes, session.vocabulary.epoch, language));
    const [frame] = scenes.current?.frames ?? [];
    legend ??= basicMarks(session.vocabulary, frame, language.tag);
    const hasEnded = scenes.isOver || scenes.current?.ending === 'calm';
    if (hasEnded && !scenes.upcoming) return { scenes: played, legend, error };
    await yieldIfDue();
  }
  return { scenes: played, legend, error, isShortened: !isTold && error === undefined };
}

/**
 * @param {LoadedPart} part
 * @param {Scenes} scenes
 * @param {string} epochWord `term` in Raft
 * @param {Language} language
 * @returns {Promise<HandoutScene>}
 */
async function describeCurrentScene(part, scenes, epochWord, language) {
  const ofStory = await scenes.question();
  await scenes.prepareFrames();
  const { number, earlier } = scenes;
  const scene = /** @type {NonNullable<Scenes['current']>} */ (scenes.current);
  const own = (part.questions ?? []).filter(({ after }) => after === number);
  const questions = ofStory ? [...own, ofStory] : own;

  const how = { earlier, epochWord, tag: language.tag };
  const picture = drawStill(scene.frames, { ...how, hidden: 'nothing' });
  const hidden = hiddenFor(questions, { asksLater: number < part.last_asking_scene });
  const pictureWithoutClues = hidden === 'nothing' ? picture : drawStill(scene.frames, { ...how, hidden });

  const caption = language.translate(scene.sentence, scene.event);
  const { label } = shownPosition(scenes.names, number, knownTotal(scenes));
  return { number: label, caption, notes: scene.notes, questions, picture, pictureWithoutClues };
}
