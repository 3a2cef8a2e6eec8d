// The chart of a history file as an SVG file that needs no style sheet, with the verdict above and the reasons below.

import { oneLine, showControls } from '../../core/model/control-characters.js';
import { plainText } from '../../core/texts/plain-text.js';
import { describeWindow } from './history-window.js';
import { copyStyles } from '../../views/stage/export.js';
import { textWidth } from '../../views/stage/text.js';
import { createSvg } from '../../core/widgets/svg.js';
import { breakLines } from '../../views/diagram/diagram-file.js';

const MARGIN = 20;
const MIN_WIDTH = 900;

/**
 * @param {HTMLElement} root contains the chart and the verdict, and gives the colors
 * @param {string} name of the history file
 * @param {import('./history-window.js').FileReport} report
 * @param {import('../../core/model/request-chart.js').RequestChart} chart
 */
export function historyPicture(root, name, report, chart) {
  const figure = /** @type {SVGSVGElement} */ (root.querySelector('.history svg'));
  const colorOf = (/** @type {string} */ selector) => getComputedStyle(root.querySelector(selector) ?? root).color;
  const { fontFamily, color, backgroundColor } = getComputedStyle(root);
  const left = MARGIN + 8 + Math.max(0, ...chart.lanes.map(({ label }) => textWidth(label, 14)));
  const width = Math.ceil(Math.max(MIN_WIDTH, left + chart.width + MARGIN));
  const content = createSvg('g', { 'font-family': fontFamily, fill: color });
  let y = MARGIN - 8;
  const write = (/** @type {string} */ text, size = 15, style = {}) => {
    // Other programs may choose a wider font.
    for (const line of breakLines(oneLine(text), 0.92 * width, size)) {
      content.append(createSvg('text', { x: MARGIN, y: (y += 1.4 * size), 'font-size': size, ...style }, line));
    }
    y += 4;
  };
  write(`${name}: ${report.sentence}`, 20, { 'font-weight': 700, fill: colorOf('.judgement') });
  const copy = /** @type {SVGSVGElement} */ (figure.cloneNode(true));
  copyStyles(figure, copy);
  y += 8;
  content.append(createSvg('g', { transform: `translate(${left} ${y})` }, ...copy.children));
  for (const { label, y: top } of chart.lanes) {
    content.append(createSvg('text', { x: MARGIN, y: y + top + 40, 'font-size': 14, 'font-weight': 600 }, label));
  }
  y += chart.height + 4;
  write(describeWindow(report), 13, { fill: colorOf('.window') });
  if (report.isConflict) {
    for (const text of [report.heading ?? '', ...report.requests.map(({ text }) => text)]) write(text);
    write(report.why ?? '', 15, { 'font-weight': 700 });
  }
  for (const note of report.notes) write(plainText(note));
  const height = Math.ceil(y + MARGIN);
  const picture = createSvg(
    'svg',
    { role: 'img', width, height, viewBox: `0 0 ${width} ${height}` },
    createSvg('title', {}, `${name}: ${report.sentence}`),
    createSvg('rect', { width, height, fill: backgroundColor }),
    content,
  );
  return { text: showControls(new XMLSerializer().serializeToString(picture)), width, height };
}
