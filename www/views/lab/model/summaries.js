// What a folded section says about its content, in a few words. The panels themselves load only when they unfold.

import { localName } from '../../../core/model/names.js';
import { cutDirections, findPartitions, listCuts } from '../../../core/model/partitions.js';
import { joinItems } from '../../../core/model/punctuation.js';
import { findLeader, findLogDifferences } from '../../../core/model/selectors.js';
import { choiceName, localOption } from '../../../core/model/vocabulary.js';
import { readReport } from '../../why/report.js';
import { labTexts } from '../texts/lab.js';
import { guaranteeRows } from './guarantees.js';
import { PRESETS } from '../../../core/session/restart.js';
import { vocabularyOf } from './local-words.js';

/** @import { App } from '../../../core/session/app.js' */

/** @param {App} app */
const textsOf = ({ language }) => labTexts(language.tag).summary;

/** @param {App} app */
export function servers(app) {
  const { view } = app.session;
  const { tag } = app.language;
  const texts = textsOf(app);
  const leader = findLeader(view);
  const facts = [leader ? texts.leads({ name: localName(leader.name, tag) }) : texts.noLeader];
  const crashed = view.nodes.filter(({ up }) => !up).length;
  if (crashed > 0) facts.push(texts.crashed({ count: crashed }));
  return joinItems(facts, tag);
}

/** @param {App} app */
export function logs(app) {
  const { view } = app.session;
  const { slot } = vocabularyOf(app);
  const texts = textsOf(app);
  const differing = [...findLogDifferences(view.nodes).keys()];
  if (differing.length > 0) return texts.logsDiffer({ slot, index: Math.min(...differing) });
  return view.last_slot > 0 ? texts.logsEnd({ slot, index: view.last_slot }) : texts.logsEmpty;
}

/** @param {App} app */
export function guarantees(app) {
  const rows = guaranteeRows(app.session.invariants(), app.session.gaps());
  const worst = rows[0]?.state ?? 'intact';
  return textsOf(app).guarantees[worst]({ count: rows.filter(({ state }) => state === worst).length });
}

/** @param {App} app */
export const events = (app) => textsOf(app).events({ count: app.session.view.steps });

/** @param {App} app */
export const script = (app) => textsOf(app).script({ count: app.session.scenario.lines.length });

/** @param {App} app */
export const plots = (app) => textsOf(app).plots;

/** @param {App} app */
export function requests(app) {
  const waiting = app.session.view.clients.filter(({ running }) => running);
  return textsOf(app).requests({ count: waiting.length });
}

/** @param {App} app */
export function history(app) {
  const count = app.session.view.clients.reduce((sum, { answered }) => sum + answered, 0);
  return textsOf(app).answers({ count });
}

/** @param {App} app */
export const cluster = (app) =>
  textsOf(app).cluster({ protocol: vocabularyOf(app).title, count: app.session.view.nodes.length });

/** @param {App} app */
export function network(app) {
  const { view } = app.session;
  const ids = view.nodes.map(({ id }) => id);
  const cuts = cutDirections(view.links);
  const sides = findPartitions(ids, cuts);
  if (sides.length > 0) return textsOf(app).split({ sides: sides.map((side) => side.join(' ')).join(' | ') });
  return cuts.size > 0 ? textsOf(app).cuts({ count: listCuts(ids, cuts).length }) : view.network.latency;
}

/**
 * @param {string} value of an option
 * @param {string} tag
 */
export function readableValue(value, tag) {
  const { on, off } = labTexts(tag).switch;
  return { true: on, false: off }[value] ?? choiceName(value, tag);
}

/**
 * Whether all servers have the default.
 *
 * @param {import('../../../core/model/types.js').OptionCard} option
 */
export const isDefault = ({ value, default: defaultValue, node_values: own }) => value === defaultValue && !own;

/** @param {App} app */
export function options(app) {
  const { session } = app;
  const { tag } = app.language;
  const changed = session.options().filter((option) => option.group !== PRESETS && !isDefault(option));
  if (changed.length === 0) return textsOf(app).defaults;
  const { label, value, node_values: own } = localOption(changed[0], session.vocabulary.protocol, tag);
  const isOneValue = changed.length === 1 && !own;
  return isOneValue ? `${label} ${readableValue(value, tag)}` : textsOf(app).changed({ count: changed.length });
}

/** @param {App} app */
export function members(app) {
  const { view } = app.session;
  const { quorums } = (findLeader(view) ?? view.nodes.find(({ up }) => up) ?? view.nodes[0]).node;
  return quorums.length > 1 ? textsOf(app).changing : textsOf(app).voters({ count: quorums[0]?.length ?? 0 });
}

/** @param {App} app */
export const bugs = (app) => joinItems(app.session.activeBugs, app.language.tag) || textsOf(app).noBugs;

/** @param {App} app */
export function rules(app) {
  const report = readReport(app.session.view.rules);
  return report ? textsOf(app).fired({ node: report.node }) : textsOf(app).figure2;
}
