// Says by which rule of Figure 2 a node has decided, for phones and for the projector.

import { html } from 'lit-html';
import { joinItems, joinSentences } from '../../core/model/punctuation.js';
import { light } from '../../views/why/figure-2.js';
import { values } from '../../views/why/panel.js';
import { readReport } from '../../views/why/report.js';
import { rulesTexts } from '../../views/why/texts.js';
import { teamTexts } from './texts/team.js';

/** @typedef {import('./protocol.js').Decision} Decision */

/**
 * The rules of each decision in the order of their checks, with the sections that Figure 2 cites.
 *
 * @type {Record<string, Record<string, string[]>>}
 */
export const CHECKS = {
  vote: { newerTerm: ['§5.1'], voteTerm: ['§5.1'], vote: ['§5.2', '§5.4'] },
  append: { appendTerm: ['§5.1'], previousEntry: ['§5.3'] },
  commit: { accepted: ['§5.3'], commit: ['§5.3', '§5.4'] },
};

/**
 * The last check that the node has reached is the one that decides. `deviates` says that an option or an injected bug
 * has made the node break a rule, so that its decision is not Raft's.
 *
 * @param {Decision} decision
 * @param {string} tag of a language
 */
export function verdictOf({ kind, outcome }, tag) {
  const texts = rulesTexts(tag);
  const { newTerm } = teamTexts(tag);
  const report = readReport(outcome?.rules);
  if (!report) return undefined;
  const { outcomes } = light(report, tag);
  const checks = Object.keys(CHECKS[kind]).flatMap((rule) =>
    outcomes.has(rule) ? { rule, ...outcomes.get(rule) } : [],
  );
  const last = checks[checks.length - 1];
  const deviates = checks.some((check) => check.deviates);
  // The phone still shows the vote of the old term.
  const hasForgotten = last.rule === 'vote' && outcomes.has('newerTerm');
  const notes = [hasForgotten && newTerm, deviates && texts.deviates, report.hasBug && !deviates && texts.notes.bug];
  const beyond = (last.notes ?? []).map((note) => note && texts.notes[note]);
  const allNotes = [...notes, ...beyond].flatMap((note) => note || []);
  return { checks, last, deviates, sentence: last.sentence ?? '', notes: allNotes };
}

/**
 * A rule, with its values once it was applied.
 *
 * @param {string} kind
 * @param {{ rule: string, lines?: string[] }} check
 * @param {string} tag of a language
 */
export function ruleTemplate(kind, { rule, lines = [] }, tag) {
  const { newTerm, source } = teamTexts(tag);
  /** @type {Record<string, string>} */
  const rules = rulesTexts(tag).rules;
  const text = rule === 'newerTerm' ? joinSentences([rules[rule], newTerm], tag) : rules[rule];
  return html`<div class="verdict-rule">
    <div>
      ${text}
      <cite>${source({ sections: joinItems(CHECKS[kind][rule], tag) })}</cite>
    </div>
    ${lines.map((line) => html`<div class="verdict-values">${values(line)}</div>`)}
  </div>`;
}

/**
 * A bar that is filled to this share.
 *
 * @param {number} some
 * @param {number} all
 */
export const barTemplate = (some, all) =>
  html`<span class="verdict-bar" aria-hidden="true"><i .style=${`width: ${(100 * some) / (all || 1)}%`}></i></span>`;
