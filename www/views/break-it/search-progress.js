// How far a search has come: in one line, and in figures.

import { html, nothing } from 'lit-html';
import { joinItems, joinSentences, spaceAfter } from '../../core/model/punctuation.js';
import { gapText } from '../../core/texts/violations.js';
import { withCode } from '../../core/widgets/code.js';
import { describeBounds, describeProgress, describeResult, localLimit } from './explore-text.js';
import { breakTexts } from './texts.js';

/** @typedef {import('./search.js').Search} Search */

/** @typedef {{ word: string, rest: string, isDone?: boolean }} Phase */

/**
 * @param {Search} search
 * @returns {Phase[]}
 */
function swarmPhases({ swarm: { status }, isRunning, tag }) {
  const { phase, progress, count } = breakTexts(tag);
  const word = isRunning ? phase.searching : phase.stopped;
  if (!status) return [{ word, rest: progress.noRun }];
  const { seeds, steps, states, found } = status;
  if (!found) {
    const counts = [count.runs({ count: seeds }), count.steps({ count: steps })];
    if (states) counts.push(count.states({ count: states }));
    return [{ word, rest: progress.noFailure({ counts: joinItems(counts, tag) }) }];
  }
  const { seed, from, left } = found;
  return [
    { word: phase.found, rest: seed === undefined ? progress.byExploring : progress.inRun({ seed }), isDone: true },
    found.done
      ? { word: phase.shrunk, rest: progress.shrunk({ from, left }), isDone: true }
      : { word: isRunning ? phase.shrinking : phase.stopped, rest: progress.left({ from, left }) },
  ];
}

/**
 * @param {Search} search
 * @returns {Phase[]}
 */
function explorerPhases({ explorer: { status }, isRunning, subject, tag }) {
  const { phase, progress } = breakTexts(tag);
  if (!status) return [{ word: isRunning ? phase.exploring : phase.stopped, rest: progress.noState }];
  return [{ ...describeResult(status, isRunning, subject?.bounds ?? {}, tag), isDone: status.status === 'found' }];
}

/**
 * The line. Screen readers get only its bold words, because the numbers change ten times a second.
 *
 * @param {Search} search
 */
export function searchProgress(search) {
  if (search.error) return html`<span class="error" role="alert">${withCode(search.error)}</span>`;
  if (!search.subject) return nothing;
  const phases = search.subject.method === 'fuzz' ? swarmPhases(search) : explorerPhases(search);
  const isFull = search.subject.method !== 'fuzz' && !search.isRunning && search.explorer.status?.status === 'full';
  const doubled = 2 * (search.explorer.status?.max_states ?? 0);
  const texts = breakTexts(search.tag).search;
  const button = (/** @type {string} */ label, /** @type {() => void} */ run) =>
    html`<button type="button" @click=${run}>${label}</button>`;
  const unfinishedClass = search.isRunning ? 'running' : '';
  return html`${phases.map(
    ({ word, rest, isDone }) =>
      html`<span class="phase ${isDone ? 'done' : unfinishedClass}"
        ><strong role="status">${word}</strong>${spaceAfter(word)}${rest}</span
      > `,
  )}
  ${search.isStopped ? button(texts.resume, () => search.resume()) : nothing}
  ${isFull ? button(texts.continueUpTo({ states: doubled }), () => search.skip()) : nothing}`;
}

/**
 * The line while the stage shows another run. It leaves out the seed and the steps of a find, which a reader would take
 * for those of that run.
 *
 * @param {Search} search
 */
export function backgroundProgress(search) {
  const texts = breakTexts(search.tag).search;
  if (search.found) return html`<span class="phase done" role="status">${texts.foundAnother}</span>`;
  const isRandomSearch = search.isRunning && search.subject?.method === 'fuzz';
  if (isRandomSearch) return html`<span class="phase running" role="status">${texts.searchingAnother}</span>`;
  return html`<span>${texts.forAnother}</span>${searchProgress(search)}`;
}

/**
 * @param {Search} search
 * @returns {[name: string, value: string][]}
 */
function swarmFigures({ swarm: { status, elapsed }, tag }) {
  if (!status) return [];
  const { seeds, steps, seed, states, depth = 0 } = status;
  const { figures } = breakTexts(tag);
  const rate = elapsed ? Number(((seeds * 1000) / elapsed).toPrecision(2)).toLocaleString(tag) : '–';
  return [
    [figures.runs, seeds.toLocaleString(tag)],
    [figures.rate, rate],
    [figures.steps, steps.toLocaleString(tag)],
    [figures.seed, String(seed)],
    [figures.explored, states === undefined ? '' : figures.exploredValue({ states, depth })],
  ];
}

/**
 * @param {Search} search
 * @returns {[name: string, value: string][]}
 */
function explorerFigures({ explorer, options, subject, tag }) {
  const { status } = explorer;
  if (!status || !subject) return [];
  const { figures } = breakTexts(tag);
  const limits = options.limits.map((limit) => localLimit(limit, options.epoch, tag));
  const gaps = status.found ? [] : status.gaps.map((gap) => gapText(gap, tag) ?? gap.text);
  return [
    [figures.bounds, describeBounds(limits, subject.bounds, tag)],
    ...describeProgress(status, explorer.ratePerSecond(status.states), tag),
    [figures.gaps, joinSentences(gaps, tag)],
  ];
}

/**
 * @param {Search} search
 * @returns {[name: string, value: string][]}
 */
export function searchFigures(search) {
  if (!search.subject) return [];
  return search.subject.method === 'fuzz' ? swarmFigures(search) : explorerFigures(search);
}
