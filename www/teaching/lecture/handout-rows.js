// Arranges a handout on paper: the scenes of a story in rows, and rows and slides in groups that share a page.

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

/**
 * Groups the blocks of a handout, which are its rows and slides. The browser never splits a group between pages.
 *
 * A page that ends early would often hold just the one block that the page before had no room for. So the last two
 * blocks before each deliberate break and before the end stay together, like the last two lines of a paragraph. A
 * single block between two breaks `isAlone` on its page, and can be drawn larger. This works for any paper size.
 *
 * @template {{ startsPage?: boolean }} Block
 * @param {Block[]} blocks
 * @returns {{ blocks: Block[], isAlone: boolean }[]}
 */
export function groupBlocks(blocks) {
  /** @type {{ blocks: Block[], isAlone: boolean }[]} */
  const groups = [];
  for (const [at, block] of blocks.entries()) {
    const isLast = at === blocks.length - 1;
    const precedesBreak = blocks[at + 1]?.startsPage ?? false;
    const previous = block.startsPage ? undefined : groups.at(-1);
    if (previous && (precedesBreak || isLast)) previous.blocks.push(block);
    else groups.push({ blocks: [block], isAlone: precedesBreak });
  }
  return groups;
}
