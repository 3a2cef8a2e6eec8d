// Draws the chart of core/model/request-chart.js, for the panel "History" and for the dialog "Check a history".

import { html, nothing, svg } from 'lit-html';
import { BAR } from '../../core/model/request-chart.js';

/** @typedef {import('../../core/model/request-chart.js').Bar} Bar */
/** @typedef {import('../../core/model/request-chart.js').RequestChart} RequestChart */

/** The height of the times below the chart. */
const TIMES_HEIGHT = 22;

/** @param {number} length in sixteenths of the font size */
const em = (length) => `${length / 16}em`;

/**
 * The names of the clients stay in view while the bars scroll. Without `onKey`, the arrow keys scroll.
 *
 * @param {RequestChart} chart
 * @param {unknown[]} bars
 * @param {{ label: string, now?: number, onKey?: (event: KeyboardEvent) => void }} options
 */
export function chartTemplate(chart, bars, { label, now, onKey }) {
  const height = chart.height + (chart.times.length > 0 ? TIMES_HEIGHT : 1);
  return html`<div class="history">
    <ul class="lanes" aria-hidden="true">
      ${chart.lanes.map((lane) => html`<li .style="height: ${em(lane.height)}">${lane.label}</li>`)}
    </ul>
    <div class="scroll" role="group" aria-label=${label} tabindex=${onKey ? nothing : 0} @keydown=${onKey}>
      <svg viewBox="0 0 ${chart.width} ${height}" .style="width: ${em(chart.width)}; height: ${em(height)}">
        <g aria-hidden="true">${chartBackground(chart, now)}</g>
        ${bars}
      </svg>
    </div>
  </div>`;
}

/** @param {Bar} bar */
export const barClasses = ({ kind, isOpen }) => `bar ${kind} ${isOpen ? 'open' : ''}`;

/** @param {Bar} bar */
export function barShapes({ x, y, width, isOpen, kind, label, description, effect, place }) {
  const bottom = y + BAR.height;
  const outline = isOpen
    ? `M ${x + width} ${y} H ${x} V ${bottom} H ${x + width}`
    : `M ${x} ${y} H ${x + width} V ${bottom} H ${x} Z`;
  return svg`<title>${description}</title>
    <path d=${outline} />
    <text x=${x + 9} y=${y + 18}>${label}</text>
    ${
      effect
        ? svg`<line class="effect" x1=${effect.x} x2=${effect.x} y1=${y - 5} y2=${bottom} />
            <rect class="effect" x=${effect.x - radius(effect)} y=${y - 20.5} width=${2 * radius(effect)} height="19" rx="9.5" />
            <text class="effect" x=${effect.x} y=${y - 6.5}>${effect.number}</text>`
        : nothing
    }
    ${kind === 'contradiction' ? svg`<text class="cross" x=${x + 2} y=${y - 5}>✗</text>` : nothing}
    ${place ? svg`<text class="place" x=${x + 20} y=${y - 6}>${place}</text>` : nothing}`;
}

/**
 * Half the width of the disc that holds a number.
 *
 * @param {{ number: number }} effect
 */
const radius = ({ number }) => Math.max(9.5, 2 + 4 * String(number).length);

/**
 * @param {RequestChart} chart
 * @param {number | undefined} now
 */
function chartBackground({ lanes, times, width, height }, now) {
  return svg`${lanes.map((lane) => {
    const bottom = lane.y + lane.height;
    return svg`<line class="lane" x1="0" x2=${width} y1=${bottom} y2=${bottom} />`;
  })}
  ${times.map(
    ({ x, text }) =>
      svg`<line class="tick" x1=${x} x2=${x} y1=${height} y2=${height + 5} />
        <text class="tick" x=${x} y=${height + 18}>${text}</text>`,
  )}
  ${now === undefined ? nothing : svg`<line class="now" x1=${now} x2=${now} y1="0" y2=${height} />`}`;
}
