// What a folded section says about its content, in a few words. The panels themselves load only when they unfold.

import { formatCount } from '../../../core/model/format.js';
import { cutDirections, findPartitions, listCuts } from '../../../core/model/partitions.js';
import { findLeader, findLogDifferences } from '../../../core/model/selectors.js';
import { guaranteeRows } from './guarantees.js';

/** @typedef {import('../../../core/session/session.js').Session} Session */

/** @param {Session} session */
export function servers({ view }) {
  const leader = findLeader(view);
  const crashed = view.nodes.filter(({ up }) => !up).length;
  return [leader ? `${leader.name} leads` : 'no leader', ...(crashed > 0 ? [`${crashed} crashed`] : [])].join(', ');
}

/** @param {Session} session */
export function logs({ view, vocabulary }) {
  const differing = [...findLogDifferences(view.nodes).keys()];
  if (differing.length > 0) return `differ at ${vocabulary.slot} ${Math.min(...differing)}`;
  return view.last_slot > 0 ? `up to ${vocabulary.slot} ${view.last_slot}` : 'empty';
}

/** @param {Session} session */
export function guarantees(session) {
  const rows = guaranteeRows(session.invariants(), session.gaps());
  const worst = rows[0]?.state;
  if (worst === undefined || worst === 'holds') return `✓ all ${rows.length} hold`;
  return `${worst === 'broken' ? '✗' : '?'} ${rows.filter(({ state }) => state === worst).length} ${worst}`;
}

/** @param {Session} session */
export const events = ({ view }) => formatCount(view.steps, 'event');

/** @param {Session} session */
export const script = ({ scenario: { lines } }) => (lines.length > 0 ? formatCount(lines.length, 'line') : 'none');

/** @param {Session} session */
export const requests = ({ view }) => `${view.clients.filter(({ running }) => running).length || 'none'} waiting`;

/** @param {Session} session */
export function history({ view }) {
  const answers = view.clients.reduce((sum, { answered }) => sum + answered, 0);
  return formatCount(answers, 'answer');
}

/** @param {Session} session */
export const cluster = ({ view, vocabulary }) => `${vocabulary.title}, ${formatCount(view.nodes.length, 'server')}`;

/** @param {Session} session */
export function network({ view }) {
  const ids = view.nodes.map(({ id }) => id);
  const cuts = cutDirections(view.links);
  const sides = findPartitions(ids, cuts);
  if (sides.length > 0) return `split: ${sides.map((side) => side.join(' ')).join(' | ')}`;
  return cuts.size > 0 ? `${formatCount(listCuts(ids, cuts).length, 'link')} cut` : view.network.latency;
}

/** @param {string} value of an option */
export const readableValue = (value) => ({ true: 'on', false: 'off' })[value] ?? value;

/**
 * Whether all servers have the default.
 *
 * @param {import('../../../core/model/types.js').OptionCard} option
 */
export const isDefault = ({ value, default: defaultValue, node_values: own }) => value === defaultValue && !own;

/** The group of options that change many others at once. */
export const PRESETS = 'all';

/** @param {Session} session */
export function options(session) {
  const changed = session.options().filter((option) => option.group !== PRESETS && !isDefault(option));
  if (changed.length === 0) return 'defaults';
  const [{ label, value, node_values: own }] = changed;
  return changed.length === 1 && !own ? `${label} ${readableValue(value)}` : `${changed.length} changed`;
}

/** @param {Session} session */
export function members({ view }) {
  const { quorums } = (findLeader(view) ?? view.nodes.find(({ up }) => up) ?? view.nodes[0]).node;
  return quorums.length > 1 ? 'changing' : formatCount(quorums[0]?.length ?? 0, 'voter');
}

/** @param {Session} session */
export const bugs = ({ activeBugs }) => activeBugs.join(', ') || 'none';
