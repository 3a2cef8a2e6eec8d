// The scenes of a recorded story as cards, each with a small picture of its end.

import { html, nothing, svg } from 'lit-html';
import { epochClass } from '../../core/model/epoch-colors.js';
import { findPartitions } from '../../core/model/partitions.js';
import { icon } from '../../core/widgets/icons.js';

/** @typedef {import('../../views/stage/frame.js').FrameNode} FrameNode */

// Lengths in the units of a thumbnail's view box.
const WIDTH = 200;
const HEIGHT = 76;
/** The lower edge of the first row. */
const FLOOR = HEIGHT - 5;
const ROW_HEIGHT = 9;
const WALL_GAP = 12;
/** Only the newest entries are shown. */
const ROWS = 4;

/**
 * A disc for a node, with a crown if it leads.
 *
 * @param {FrameNode} node
 * @param {number} x its center
 */
function drawHead({ isUp, isDeposed, mark, epoch }, x) {
  const isCandidate = isUp && mark === 'seeking';
  const isLeader = isUp && mark === 'crown';
  const crown = svg`<path class=${isDeposed ? 'deposed' : nothing} d="M${x - 6} 12l-2-8 5 3 3-5 3 5 5-3-2 8z" />`;
  return svg`<g class=${isUp ? epochClass(epoch) : 'down'}>
    <circle class=${isCandidate ? 'claimed' : nothing} cx=${x} cy="22" r="9" />
    ${isLeader ? crown : nothing}
  </g>`;
}

/**
 * One node: its head, and its entries, which are solid if they are committed and dashed otherwise.
 *
 * @param {FrameNode} node
 * @param {{ left: number, width: number, firstRow: number }} column `firstRow` is the lowest index that is shown
 */
function drawColumn(node, { left, width, firstRow }) {
  const topOfRow = (/** @type {number} */ index) => FLOOR - ROW_HEIGHT * (index - firstRow + 1);
  const drawEntry = (/** @type {import('../../views/stage/frame.js').Entry} */ { index, epoch, isCommitted }) =>
    svg`<rect class="${epochClass(epoch)} ${isCommitted ? '' : 'claimed'}"
      x=${left + 4} y=${topOfRow(index) + 1} width=${width - 8} height=${ROW_HEIGHT - 2} rx="2" />`;
  return [drawHead(node, left + width / 2), node.entries.filter(({ index }) => index >= firstRow).map(drawEntry)];
}

/**
 * The marks of the stage without their words. The nodes of a partition stand together, between walls.
 *
 * @param {import('../../views/stage/frame.js').Frame} frame
 */
function thumbnail({ nodes, cuts }) {
  const ids = nodes.map(({ id }) => id);
  const partitions = findPartitions(ids, new Set(cuts));
  const groups = partitions.length > 1 ? partitions : [ids];
  const width = (WIDTH - (groups.length - 1) * WALL_GAP) / nodes.length;
  const lastIndex = Math.max(...nodes.map(({ last }) => last));
  const firstRow = Math.max(1, lastIndex - ROWS + 1);
  const columns = nodes.map((node) => {
    const columnsBefore = groups.flat().indexOf(node.id);
    const wallsBefore = groups.findIndex((group) => group.includes(node.id));
    const left = columnsBefore * width + wallsBefore * WALL_GAP;
    return drawColumn(node, { left, width, firstRow });
  });
  const walls = groups.slice(1).map(([first], i) => {
    const x = groups.flat().indexOf(first) * width + (i + 0.5) * WALL_GAP;
    return svg`<path class="wall" d="M${x - 2} 4${'l4 9l-4 9'.repeat(4)}" />`;
  });
  return html`<svg class="thumbnail" viewBox="0 0 ${WIDTH} ${HEIGHT}" aria-hidden="true">${columns}${walls}</svg>`;
}

/**
 * The most serious thing that is wrong with a scene, if anything is.
 *
 * @param {import('./draft.js').Draft} draft
 * @param {number} at the index of the scene
 * @param {import('./captions.js').Words} words
 */
function problemOf(draft, at, words) {
  if (draft.played[at].refusal) return words.cannotPlay;
  if (draft.hasUnfitQuestion(at)) return words.checkQuestion;
  return draft.isOutdated(at) ? words.checkCaption : undefined;
}

/**
 * @param {import('./draft.js').Draft} draft
 * @param {import('./captions.js').Words} words
 * @param {Record<'choose' | 'remove', (at: number) => unknown>} handlers
 */
export function sceneCards(draft, words, { choose, remove }) {
  const card = (/** @type {import('./draft.js').Played} */ { label, frames, refusal }, /** @type {number} */ at) => {
    const problem = problemOf(draft, at, words);
    const question = draft.story.scenes[at].question?.text;
    const name = words.remove({ number: at + 1 });
    return html`<li>
      <button type="button" class="card" aria-current=${at === draft.current} @click=${() => choose(at)}>
        <strong>${at + 1} ${label}</strong>
        ${refusal ? nothing : thumbnail(frames[frames.length - 1])}
        ${problem ? html`<span class="problem">${problem}</span>` : nothing}
        <span>${draft.captionOf(at)}</span>
        ${question ? html`<em>${question}</em>` : nothing}
      </button>
      ${
        at > 0
          ? html`<button type="button" class="remove" title=${name} aria-label=${name} @click=${() => remove(at)}>
              ${icon('close')}
            </button>`
          : nothing
      }
    </li>`;
  };
  return html`${draft.played.map(card)}
    <li class="next">${words.nextScene({ number: draft.played.length + 1 })}</li>`;
}
