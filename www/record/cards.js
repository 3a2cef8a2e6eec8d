// The scenes of a recorded story as cards, each with a small picture of its end.

import { html, nothing, svg } from 'lit-html';
import { epochClass } from '../model/epoch-colors.js';
import { findPartitions } from '../model/partitions.js';
import { icon } from '../ui/icons.js';

/** The picture is 200 units wide and this high. */
const HEIGHT = 76;
const ROWS = 4;
const ROW = 9;
const CANYON = 12;

/**
 * The marks of the stage without their words.
 *
 * @param {import('../stage/frame.js').Frame} frame
 */
function thumbnail({ nodes, cuts, committed }) {
  const ids = nodes.map(({ id }) => id);
  const found = findPartitions(ids, new Set(cuts));
  const groups = found.length > 1 ? found : [ids];
  const width = (200 - (groups.length - 1) * CANYON) / nodes.length;
  const first = Math.max(1, Math.max(...nodes.map(({ last }) => last)) - ROWS + 1);
  const topOf = (/** @type {number} */ index) => HEIGHT - 5 - ROW * Math.max(0, index - first + 1);
  const column = (
    /** @type {import('../stage/frame.js').FrameNode} */ { id, isUp, isDeposed, mark, epoch, entries },
  ) => {
    const left = groups.flat().indexOf(id) * width + groups.findIndex((group) => group.includes(id)) * CANYON;
    const x = left + width / 2;
    const ground =
      topOf(entries.filter((entry) => entry.isCommitted && entry.index <= committed).at(-1)?.index ?? 0) - 1;
    const rows = entries.filter(({ index }) => index >= first);
    return svg`<rect class="land" x=${left - 0.3} y=${ground} width=${width + 0.6} height=${HEIGHT - ground} />
      <g class=${isUp ? epochClass(epoch) : 'down'}>
        <circle class=${isUp && mark === 'seeking' ? 'claimed' : nothing} cx=${x} cy="22" r="9" />
        ${isUp && mark === 'crown' ? svg`<path class=${isDeposed ? 'deposed' : nothing} d="M${x - 6} 12l-2-8 5 3 3-5 3 5 5-3-2 8z" />` : nothing}
      </g>
      ${rows.map(
        (entry) => svg`<rect class="${epochClass(entry.epoch)} ${entry.isCommitted ? 'settled' : 'claimed'}"
          x=${left + 4} y=${topOf(entry.index) + 1} width=${width - 8} height=${ROW - 2} rx="2" />`,
      )}`;
  };
  return html`<svg class="thumbnail" viewBox="0 0 200 ${HEIGHT}" aria-hidden="true">${nodes.map(column)}</svg>`;
}

/**
 * @param {import('./draft.js').Draft} draft
 * @param {import('./texts.js').Words} words
 * @param {Record<'choose' | 'remove', (at: number) => unknown>} handlers
 */
export function sceneCards(draft, words, { choose, remove }) {
  const card = (/** @type {import('./draft.js').Played} */ { label, frames, refusal }, /** @type {number} */ at) => {
    const problem = refusal
      ? words.cannotPlay
      : draft.hasUnfitQuestion(at)
        ? words.checkQuestion
        : draft.isOutdated(at) && words.checkCaption;
    const question = draft.story.scenes[at].question?.text;
    const name = words.remove(at + 1);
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
    <li class="next">${words.nextScene(draft.played.length + 1)}</li>`;
}
