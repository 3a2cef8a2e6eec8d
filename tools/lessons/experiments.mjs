// Fills each `<figure data-experiment="NAME"></figure>` of a lesson with sliders and a first picture of real runs,
// which also serves on paper and without JavaScript. The other results go into a script next to the lesson.
import { build } from 'esbuild';
import { join } from 'node:path';
import { scenarioFormat } from '../../www/core/model/scenario-format.js';
import { encodeLink } from '../../www/core/session/share-link.js';
import { DOWN_SHARES } from '../../www/teaching/course/experiments/cluster-size.js';
import { experiments, textsOfExperiment } from '../../www/teaching/course/experiments/list.js';
import {
  SHORT_TIMEOUTS,
  SIZES,
  SLOW_COUNTS,
  SLOW_LATENCIES,
  TIMEOUTS,
} from '../../www/teaching/course/experiments/setups.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { loadResults } from './experiments-runs.mjs';
import { loadSimulation } from '../shared/simulation.mjs';
import { TARGET } from '../shared/styles.mjs';
import { inlineCatalogs } from '../translations/esbuild-plugin.mjs';

const FIGURE = /<figure data-experiment="(.*?)"><\/figure>/g;

/**
 * The height of each picture, the stops of its sliders, and where they start.
 *
 * @type {Record<string, { height: number, stops: unknown[][], start: number[] }>}
 */
export const LAYOUTS = {
  timeouts: { height: 276, stops: [TIMEOUTS.ranges], start: [4] },
  'short-timeouts': { height: 276, stops: [SHORT_TIMEOUTS.ranges], start: [7] },
  'cluster-size': { height: 386, stops: [SIZES, DOWN_SHARES], start: [2, 3] },
  latency: { height: 288, stops: [SLOW_COUNTS, SLOW_LATENCIES], start: [2, 4] },
};

/**
 * @typedef {object} Place
 * @property {string} wasm the package of the workers, which runs the experiments
 * @property {string} tag of the lesson's language
 * @property {string} folder into which the lesson is written
 * @property {string} root the way from there to the root of the built page
 */

/**
 * @param {string} outfile
 * @param {unknown} results
 * @param {string} tag
 * @param {string} formatLine
 */
function writeScript(outfile, results, tag, formatLine) {
  const values = [results, tag, formatLine].map((value) => JSON.stringify(value));
  const contents = `import { connectSliders } from './figure.js';
connectSliders(document.currentScript.parentElement, ${values.join(', ')});`;
  const stdin = { contents, resolveDir: 'www/teaching/course/experiments' };
  return build({ stdin, outfile, bundle: true, minify: true, target: TARGET, plugins: [inlineCatalogs(tag)] });
}

/**
 * @param {string} name
 * @param {Place} place
 */
async function makeFigure(name, { wasm, tag, folder, root }) {
  if (!Object.hasOwn(LAYOUTS, name)) {
    throw new Error(`Unknown experiment "${name}": expected one of ${Object.keys(LAYOUTS).join(', ')}.`);
  }
  const { height, stops, start } = LAYOUTS[name];
  const words = textsOfExperiment(name, tag);
  const results = await loadResults(name, wasm);
  // A reader may keep a link, which must open the same run in later releases.
  const formatLine = `format = ${scenarioFormat(await loadSimulation(wasm))}\n`;
  await writeScript(join(folder, `experiment-${name}.js`), results, tag, formatLine);

  const { marks, values, result, scenario } = experiments[name](results, start, tag);
  const hash = await encodeLink(formatLine + scenario);
  const labels = Object.values(words.sliders);
  const legend = Object.entries(words.legend).map(([kind, text]) => `<span class="${kind}">${text}</span>`);
  // A browser that restored a slider's position would leave the picture behind, hence no autocomplete.
  const sliders = stops.map(
    ({ length }, at) => `<label><span>${labels[at]}</span> <b aria-hidden="true">${values[at]}</b>
<input type="range" max="${length - 1}" value="${start[at]}" aria-valuetext="${values[at]}" autocomplete="off" disabled /></label>`,
  );
  return `<figure class="experiment" data-experiment="${name}" data-error="${escapeXml(words.error)}">
<p class="keys" aria-hidden="true">${legend.join(' ')}</p>
<svg class="picture" height="${height}" role="img" aria-label="${escapeXml(words.picture)}">${marks.join('')}</svg>
<div class="sliders">${sliders.join('')}</div>
<p class="outcome" aria-live="polite">${result}</p>
<figcaption>${words.setup.replace(/(?<=\d)\s(?=m?s\b|%)/g, '\u00a0')} <a href="${root}?picture=columns&amp;lang=${tag}${hash}">${words.open}</a></figcaption>
</figure>`;
}

/**
 * Runs all experiments at the same time, so that the lessons, which are made one after the other, find them cached.
 *
 * @param {string} wasm the package of the workers
 */
export const prepareExperiments = (wasm) => Promise.all(Object.keys(LAYOUTS).map((name) => loadResults(name, wasm)));

/**
 * @param {string} html the page of a lesson
 * @param {Place} place
 */
export async function addExperiments(html, place) {
  const names = [...html.matchAll(FIGURE)].map(([, name]) => name);
  if (names.length === 0) return html;
  const figures = await Promise.all(names.map((name) => makeFigure(name, place)));
  return html
    .replace(FIGURE, (_, name) => figures[names.indexOf(name)])
    .replace('</body>', `  <script src="${place.root}sliders.js"></script>\n  $&`);
}
