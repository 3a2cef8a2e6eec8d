// The end of a scene as a picture for a handout. Unlike a picture file, it leaves its caption and styles to the page.

import { animate } from '../../views/stage/animation.js';
import { keptAnswers } from '../../views/stage/kept-answers.js';
import { layoutScene } from '../../views/stage/layout.js';
import { drawPicture } from '../../views/stage/picture.js';
import { drawMarks, element } from '../../views/stage/to-svg.js';
import { animationEvidence, hidesVerdicts } from '../../views/stage/verdicts.js';

/** @import { Frame } from '../../views/stage/frame.js' */

/**
 * The layout keeps text at 12 pixels or more. Two pictures share the width of a page, so in a larger room that text
 * would print at less than 6 points.
 */
const ROOM = { width: 480, height: 310, top: 4, bottom: 4 };

/**
 * @param {Frame[]} frames of the scene
 * @param {object} how
 * @param {{ frames: Frame[] }[]} how.earlier the scenes before it
 * @param {string} how.epochWord `term` in Raft
 * @param {string} how.tag of a language
 * @param {import('../../views/stage/verdicts.js').Hidden} how.hidden
 * @returns {string} an SVG element, in which all texts are escaped
 */
export function drawStill(frames, { earlier, epochWord, tag, hidden }) {
  const look = { keptAnswers: keptAnswers(frames, earlier) };
  const animation = animationEvidence(animate(frames, look), hidden);
  const layout = layoutScene(frames, animation, { ...ROOM, hasQuestion: hidesVerdicts(hidden) });
  const options = { ...look, epochWord, tag, isStill: true };
  const picture = drawPicture(animation, animation.duration, layout, options);
  const attributes = { class: 'stage-marks', viewBox: `0 0 ${ROOM.width} ${ROOM.height}`, 'aria-hidden': 'true' };
  return element('svg', attributes, drawMarks(picture));
}
