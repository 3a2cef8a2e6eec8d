// How far a search has come: in one line, and in figures.

import { html, nothing } from 'lit-html';
import { formatCount } from '../../core/model/format.js';
import { withCode } from '../../core/widgets/code.js';
import { describeBounds, describeProgress, describeResult } from './explore-text.js';

/** @typedef {import('./search.js').Search} Search */

/** @typedef {{ word: string, rest: string, isDone?: boolean }} Phase */

/**
 * @param {Search} search
 * @returns {Phase[]}
 */
function swarmPhases({ swarm: { status }, isRunning }) {
  const word = isRunning ? 'Searching:' : 'Stopped:';
  if (!status) return [{ word, rest: 'no run yet' }];
  const { seeds, steps, states, found } = status;
  if (!found) {
    const counts = [formatCount(seeds, 'run'), formatCount(steps, 'step'), states && formatCount(states, 'state')];
    return [{ word, rest: `no failure in ${counts.filter(Boolean).join(', ')}` }];
  }
  const source = found.seed === undefined ? 'by exploring all schedules' : `in run ${found.seed}`;
  return [
    { word: 'Found', rest: source, isDone: true },
    found.done
      ? {
          word: 'Shrunk',
          rest: `from ${found.from.toLocaleString('en')} to ${formatCount(found.left, 'step')}`,
          isDone: true,
        }
      : {
          word: isRunning ? 'Shrinking:' : 'Stopped:',
          rest: `${found.left.toLocaleString('en')} of ${formatCount(found.from, 'step')} left`,
        },
  ];
}

/**
 * @param {Search} search
 * @returns {Phase[]}
 */
function explorerPhases({ explorer: { status }, isRunning, subject }) {
  if (!status) return [{ word: isRunning ? 'Exploring:' : 'Stopped:', rest: 'no state yet' }];
  return [{ ...describeResult(status, isRunning, subject?.bounds ?? {}), isDone: status.status === 'found' }];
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
  const doubled = (2 * (search.explorer.status?.max_states ?? 0)).toLocaleString('en');
  const button = (/** @type {string} */ label, /** @type {() => void} */ run) =>
    html`<button type="button" @click=${run}>${label}</button>`;
  const unfinishedClass = search.isRunning ? 'running' : '';
  return html`${phases.map(
    ({ word, rest, isDone }) =>
      html`<span class="phase ${isDone ? 'done' : unfinishedClass}"
        ><strong role="status">${word}</strong> ${rest}</span
      > `,
  )}
  ${search.isStopped ? button('Resume', () => search.resume()) : nothing}
  ${isFull ? button(`Continue up to ${doubled}`, () => search.skip()) : nothing}`;
}

/**
 * The line while the stage shows another run. It leaves out the seed and the steps of a find, which a reader would take
 * for those of that run.
 *
 * @param {Search} search
 */
export function backgroundProgress(search) {
  if (search.found) return html`<span class="phase done" role="status">The search has found another run.</span>`;
  const isRandomSearch = search.isRunning && search.subject?.method === 'fuzz';
  if (isRandomSearch) return html`<span class="phase running" role="status">Searching for another run…</span>`;
  return html`<span>Search for another run:</span>${searchProgress(search)}`;
}

/**
 * @param {Search} search
 * @returns {[name: string, value: string][]}
 */
function swarmFigures({ swarm: { status, elapsed } }) {
  if (!status) return [];
  const { seeds, steps, seed, states, depth = 0 } = status;
  const rate = elapsed ? Number(((seeds * 1000) / elapsed).toPrecision(2)).toLocaleString('en') : '–';
  const explored = `${formatCount(states ?? 0, 'state')}, up to ${formatCount(depth, 'step')}`;
  return [
    ['runs', seeds.toLocaleString('en')],
    ['per second', rate],
    ['steps', steps.toLocaleString('en')],
    ['run number', String(seed)],
    ['explored', states === undefined ? '' : explored],
  ];
}

/**
 * @param {Search} search
 * @returns {[name: string, value: string][]}
 */
function explorerFigures({ explorer, options, subject }) {
  const { status } = explorer;
  if (!status || !subject) return [];
  return [
    ['bounds', describeBounds(options.limits, subject.bounds)],
    ...describeProgress(status, explorer.ratePerSecond(status.states)),
    ['not checked', status.found ? '' : status.gaps.map(({ text }) => text).join(' ')],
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
