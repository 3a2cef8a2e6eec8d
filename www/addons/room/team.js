// The phone of a team's member: what its node knows, the message that arrives, and the two things that it can do.

import { html, nothing } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { commandText } from '../../core/model/commands.js';
import { epochClass } from '../../core/model/epoch-colors.js';
import { roleName } from '../../core/model/protocol-words.js';
import { joinSentences } from '../../core/model/punctuation.js';
import { rulesTexts } from '../../views/why/texts.js';
import { teamTexts } from './texts/team.js';
import { CHECKS, ruleTemplate, verdictOf } from './verdict.js';

/** @typedef {import('./protocol.js').Card} Card */
/** @typedef {import('./protocol.js').Decision} Decision */
/** @typedef {import('./protocol.js').LogEntry} LogEntry */
/** @typedef {import('./protocol.js').Question} Question */
/** @typedef {import('./protocol.js').Team} Team */
/** @typedef {import('./connection.js').Connection} Connection */

const MESSAGES = { vote: 'RequestVote', append: 'AppendEntries', commit: 'success = true' };
/** A cross and a tick. */
const MARKS = ['M8 8l8 8m0-8l-8 8', 'M7 12.5l3.5 3.5L17 8.5'];

/**
 * @param {Connection} connection
 * @param {{ tag: string }} language
 */
export function teamTemplate(connection, { tag }) {
  const team = connection.you?.team;
  if (!team) return nothing;
  const texts = teamTexts(tag);
  const { question, decidesFor: node = team.node } = team;
  const { round } = connection.room ?? {};
  const decision = round?.id === team.round ? round?.decisions.find((one) => one.node === node) : undefined;
  return html`<section class="team stage-marks ${question ? '' : 'is-alone'}">
    ${headingTemplate(team, node, tag)}
    <div class="team-sky">${question && messageTemplate(question, tag)} ${nodeTemplate(team, node, tag)}</div>
    <div class="team-key team-quiet">
      <span class="committed">${texts.committed}</span> <span>${texts.notKnownToBeCommitted}</span>
    </div>
    ${
      question &&
      (decision?.outcome
        ? outcomeTemplate(team, decision, tag)
        : choiceTemplate(connection, team, question, decision, tag))
    }
  </section>`;
}

/**
 * Which node the user plays, and what is happening to it.
 *
 * @param {Team} team
 * @param {string} node the team's own node, or the one for which it stands in
 * @param {string} tag of a language
 */
function headingTemplate({ node: ownNode, card, question }, node, tag) {
  const texts = teamTexts(tag);
  const identity = node === ownNode ? texts.youAre({ node }) : texts.standsIn({ own: ownNode, node });
  const situation = question
    ? texts.arrives[question.kind]({ from: question.from, count: question.count })
    : texts.idle({ role: card.role });
  return html`<h2 aria-live="polite" aria-atomic="true"><span>${identity}</span> <span>${situation}</span></h2>`;
}

/**
 * The state of the node, with its log above its commitIndex as on the stage.
 *
 * @param {Team} team
 * @param {string} node
 * @param {string} tag of a language
 */
function nodeTemplate({ card, question }, node, tag) {
  const texts = teamTexts(tag);
  const { role, votedFor, currentTerm: term } = card;
  const roleText = role === 'crashed' || role === 'paused' ? texts[role] : roleName(role, tag);
  const vote = votedFor ? texts.voted({ node: votedFor, term }) : texts.noVote({ term });
  const showsVote = role !== 'leader' || question?.kind === 'vote';
  // Only a leader has a matchIndex.
  const hasMatchIndex = node in card.matchIndex;
  const emptyLog = html`<div class="team-quiet">${texts.emptyLog}</div>`;
  return html`<div class="team-column is-${role}">
    ${disc(node, term, tag)}
    <div class="team-quiet">${roleText}</div>
    ${showsVote ? html`<div>${vote}</div>` : nothing}
    ${hasMatchIndex ? card.voters.map((_, group) => matchIndexTemplate(card, group, question, tag)) : nothing}
    <div class="team-log">${card.log.length > 0 ? logRows(card, tag) : emptyLog}</div>
    <div>commitIndex <b>${card.commitIndex}</b></div>
  </div>`;
}

/**
 * The log, with the newest entry on top. A card has only some of the entries, and a gap stands for those that it leaves
 * out. A team must decide by what its node knows, so unlike on the stage, no entry above its commitIndex is solid.
 *
 * @param {Card} card
 * @param {string} tag of a language
 */
function logRows({ log, commitIndex }, tag) {
  const rows = [];
  let previousIndex = 0;
  for (const entry of log) {
    // A snapshot already stands for everything before it.
    const followsGap = entry.text !== 'snapshot' && entry.index > previousIndex + 1;
    if (followsGap) rows.push(html`<div class="team-gap">⋯</div>`);
    const box = entryTemplate({ ...entry, isCommitted: entry.index <= commitIndex }, tag);
    rows.push(html`<div class="team-row"><b>${entry.index}</b>${box}</div>`);
    previousIndex = entry.index;
  }
  return rows.reverse();
}

/**
 * @param {string} node
 * @param {number} term
 * @param {string} tag of a language
 */
const disc = (node, term, tag) =>
  html`<div class="team-disc ${epochClass({ number: term })}"><b>${node}</b> ${teamTexts(tag).term({ term })}</div>`;

/**
 * @param {string} text of a `LogEntry`
 * @param {string} tag of a language
 */
function entryText(text, tag) {
  if (text === 'noop') return teamTexts(tag).noOp;
  return text === 'snapshot' ? teamTexts(tag).snapshot : commandText(text);
}

/**
 * @param {Omit<LogEntry, 'index'> & { isCommitted?: boolean }} entry
 * @param {string} tag of a language
 */
const entryTemplate = ({ term, text, isCommitted }, tag) =>
  html`<div class="team-entry ${isCommitted ? 'committed' : ''} ${epochClass({ number: term })}">
    <b>${entryText(text, tag)}</b> <span>${teamTexts(tag).term({ term })}</span>
  </div>`;

/**
 * @param {Question} question
 * @param {string} tag of a language
 */
function messageTemplate({ kind, from, term, index, logTerm, entries, count, leaderCommit }, tag) {
  const texts = teamTexts(tag);
  const quiet = (/** @type {string} */ text) => html`<div class="team-quiet">${text}</div>`;
  const named = (/** @type {string} */ words, /** @type {string} */ field) => [
    quiet(words),
    entryTemplate({ term: logTerm, text: `${field} ${index}` }, tag),
  ];
  const fields = {
    vote: () => (index > 0 ? named(texts.lastEntry, 'lastLogIndex') : quiet(texts.emptyLog)),
    append: () => [
      count > entries.length ? quiet(texts.more({ count: count - entries.length })) : nothing,
      [...entries].reverse().map((entry) => entryTemplate(entry, tag)),
      index > 0 ? named(texts.previous, 'prevLogIndex') : [quiet(texts.fromStart), quiet('prevLogIndex 0')],
      quiet(`leaderCommit ${leaderCommit}`),
    ],
    commit: () => [quiet(texts.stored), html`<b>${texts.index({ index })}</b>`],
  };
  return html`<div class="team-message"><b>${MESSAGES[kind]}</b>${disc(from, term, tag)}${fields[kind]()}</div>`;
}

/**
 * What a leader knows of the logs of one group of voters.
 *
 * @param {Card} card
 * @param {number} group
 * @param {Question | undefined} question
 * @param {string} tag of a language
 */
function matchIndexTemplate({ voters, matchIndex }, group, question, tag) {
  const cell = (/** @type {string} */ node) => {
    const news = question?.kind === 'commit' && question.from === node ? ` → ${question.index}` : '';
    return html`<span>${node} <b>${matchIndex[node] ?? 0}${news}</b></span>`;
  };
  const { newVoters, oldVoters } = teamTexts(tag);
  return html`<div>${voters.length > 1 ? [newVoters, oldVoters][group] : 'matchIndex'}</div>
    <div class="team-matches">${voters[group].map(cell)}</div>`;
}

/**
 * @param {Connection} connection
 * @param {Team} team
 * @param {Question} question
 * @param {Decision | undefined} decision
 * @param {string} tag of a language
 */
function choiceTemplate(connection, { round = 0, yes: chosen, card }, { kind }, decision, tag) {
  const texts = teamTexts(tag);
  /**
   * @param {boolean} yes
   * @param {Event} event
   */
  const decide = async (yes, { currentTarget }) => {
    const button = /** @type {HTMLElement} */ (currentTarget);
    const alert = /** @type {Element} */ (button.parentElement?.querySelector('[role=alert]'));
    alert.textContent = '';
    button.setAttribute('aria-busy', 'true');
    await connection.send({ do: 'decide', round, yes }).catch(() => (alert.textContent = texts.notSent));
    button.removeAttribute('aria-busy');
  };
  const button = (/** @type {boolean} */ yes) =>
    html`<button
      type="button"
      aria-pressed=${chosen === yes}
      ?disabled=${decision?.isSkipped}
      @click=${(/** @type {Event} */ event) => decide(yes, event)}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="11" />
        <path d=${MARKS[Number(yes)]} />
      </svg>
      ${texts.choices[kind][yes ? 'yes' : 'no']}
    </button>`;
  let status = '';
  if (decision?.isSkipped) status = texts.youAreSkipped;
  else if (chosen !== undefined) status = texts.canChange;
  const note = kind === 'commit' && card.voters.length > 1 && rulesTexts(tag).notes.joint;
  return html`<div class="team-choices ${chosen === undefined ? '' : 'has-choice'}">
      ${[true, false].map(button)}
      <div role="status">${status}</div>
      ${keyed(`${round} ${chosen}`, html`<div role="alert"></div>`)}
    </div>
    <details class="team-below">
      <summary>${texts.showRule}</summary>
      ${Object.keys(CHECKS[kind]).map((rule) => ruleTemplate(kind, { rule }, tag))} ${note || nothing}
    </details>`;
}

/**
 * @param {Team} team
 * @param {Decision} decision
 * @param {string} tag of a language
 */
function outcomeTemplate({ yes: chosen }, decision, tag) {
  const { kind, outcome: { yes = 0, no = 0, raft = false } = {} } = decision;
  const verdict = verdictOf(decision, tag);
  const texts = teamTexts(tag);
  const agreement = chosen === raft ? texts.agrees : texts.disagrees;
  const votes =
    yes + no > 0 ? texts.teamChose({ ...texts.choices[kind], yesCount: yes, noCount: no }) : texts.nobodyChose;
  // The rule that decides comes first, because a small phone has room for only one.
  const checks = verdict ? [verdict.last, ...verdict.checks.slice(0, -1)] : [];
  return html`<div class="team-outcome" role="alert">
      ${chosen === undefined || verdict?.deviates ? nothing : html`<b>${agreement}</b>`}
      <div>${verdict && joinSentences([verdict.sentence, ...verdict.notes], tag)}</div>
      <div>${votes}</div>
    </div>
    <div class="team-below">${checks.map((check) => ruleTemplate(kind, check, tag))}</div>`;
}
