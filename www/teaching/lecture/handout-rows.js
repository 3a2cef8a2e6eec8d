// Arranges the scenes of a story on paper. A row is never split between pages.

/** @import { HandoutScene } from './handout-content.js' */

/**
 * One or two scenes. Only the last one can have questions.
 *
 * @typedef {object} Row
 * @property {HandoutScene[]} scenes
 * @property {boolean} startsPage
 * @property {boolean} mayShowTitle whether the title of the story can no longer give an answer away
 */

const SCENES_PER_ROW = 2;

/**
 * The scene after a question shows its answer, so a handout without answers continues on the next page. As on the
 * projector, the title waits until the last question is past.
 *
 * @param {HandoutScene[]} scenes
 * @param {{ hasAnswers: boolean }} options
 * @returns {Row[]}
 */
export function arrangeRows(scenes, { hasAnswers }) {
  const asks = (/** @type {HandoutScene | undefined} */ scene) => Boolean(scene?.questions.length);

  /** @type {Row[]} */
  const rows = [];
  for (const [at, scene] of scenes.entries()) {
    const row = rows.at(-1);
    const followsQuestion = asks(scenes[at - 1]);
    if (row && row.scenes.length < SCENES_PER_ROW && !followsQuestion) {
      row.scenes.push(scene);
      continue;
    }
    const hasQuestionAhead = scenes.slice(at).some(asks);
    rows.push({
      scenes: [scene],
      startsPage: followsQuestion && !hasAnswers,
      mayShowTitle: hasAnswers || !hasQuestionAhead,
    });
  }
  return rows;
}
