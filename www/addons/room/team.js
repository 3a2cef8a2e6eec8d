// The phone of a team's member: what its node knows, the message that arrives, and the two things that it can do.

import { html, nothing } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { commandText } from '../../core/model/commands.js';
import { epochClass } from '../../core/model/epoch-colors.js';
import { teamTexts } from './texts/team.js';
import { CHECKS, ruleTemplate, verdictOf } from './verdict.js';

/** @typedef {import('./protocol.js').Card} Card */
/** @typedef {import('./protocol.js').Decision} Decision */
/** @typedef {import('./protocol.js').LogEntry} LogEntry */
/** @typedef {import('./protocol.js').Question} Question */
/** @typedef {import('./protocol.js').Team} Team */
/** @typedef {import('./connection.js').Connection} Connection */
/** @typedef {import('./texts/team.js').TeamTexts} TeamTexts */

const MESSAGES = { vote: 'RequestVote', append: 'AppendEntries', commit: 'success = true' };
/** A cross and a tick. */
const MARKS = ['M8 8l8 8m0-8l-8 8', 'M7 12.5l3.5 3.5L17 8.5'];

/**
 * @param {Connection} connection
 * @param {{ tag: string }} language
 */
export function teamTemplate(connection, language) {
  const team = connection.you?.team;
  if (!team) return nothing;
  const texts = teamTexts(language.tag);
  const { question, decidesFor: node = team.node } = team;
  const { round } = connection.room ?? {};
  const decision = round?.id === team.round ? round?.decisions.find((one) => one.node === node) : undefined;
  return html`<section class="team stage-marks ${question ? '' : 'is-alone'}">
    ${headingTemplate(team, node, texts)}
    <div class="team-sky">${question && messageTemplate(question, texts)} ${nodeTemplate(team, node, texts)}</div>
    <div class="team-key team-quiet">
      <span class="committed">${texts.committed}</span> <span>${texts.notKnownToBeCommitted}</span>
    </div>
    ${
      question &&
      (decision?.outcome
        ? outcomeTemplate(team, decision, texts)
        : choiceTemplate(connection, team, question, decision, texts))
    }
  </section>`;
}

/**
 * Which node the user plays, and what is happening to it.
 *
 * @param {Team} team
 * @param {string} node the team's own node, or the one for which it stands in
 * @param {TeamTexts} texts
 */
function headingTemplate({ node: ownNode, card, question }, node, texts) {
  const identity = node === ownNode ? texts.youAre(node) : texts.standsIn(ownNode, node);
  const situation = question
    ? texts.arrives[question.kind](question.from, question.count)
    : (texts.idle[card.role] ?? texts.waits);
  return html`<h2 aria-live="polite" aria-atomic="true"><span>${identity}</span> <span>${situation}</span></h2>`;
}

/**
 * The state of the node, with its log above its commitIndex as on the stage.
 *
 * @param {Team} team
 * @param {string} node
 * @param {TeamTexts} texts
 */
function nodeTemplate({ card, question }, node, texts) {
  const showsVote = card.role !== 'leader' || question?.kind === 'vote';
  // Only a leader has a matchIndex.
  const hasMatchIndex = node in card.matchIndex;
  const emptyLog = html`<div class="team-quiet">${texts.emptyLog}</div>`;
  return html`<div class="team-column is-${card.role}">
    ${disc(node, card.currentTerm, texts)}
    <div class="team-quiet">${texts.roles[card.role] ?? card.role}</div>
    ${showsVote ? html`<div>${texts.voted(card.votedFor, card.currentTerm)}</div>` : nothing}
    ${hasMatchIndex ? card.voters.map((_, group) => matchIndexTemplate(card, group, question, texts)) : nothing}
    <div class="team-log">${card.log.length > 0 ? logRows(card, texts) : emptyLog}</div>
    <div>commitIndex <b>${card.commitIndex}</b></div>
  </div>`;
}

/**
 * The log, with the newest entry on top. A card has only some of the entries, and a gap stands for those that it leaves
 * out. A team must decide by what its node knows, so unlike on the stage, no entry above its commitIndex is solid.
 *
 * @param {Card} card
 * @param {TeamTexts} texts
 */
function logRows({ log, commitIndex }, texts) {
  const rows = [];
  let previousIndex = 0;
  for (const entry of log) {
    // A snapshot already stands for everything before it.
    const followsGap = entry.text !== 'snapshot' && entry.index > previousIndex + 1;
    if (followsGap) rows.push(html`<div class="team-gap">⋯</div>`);
    const box = entryTemplate({ ...entry, isCommitted: entry.index <= commitIndex }, texts);
    rows.push(html`<div class="team-row"><b>${entry.index}</b>${box}</div>`);
    previousIndex = entry.index;
  }
  return rows.reverse();
}

/**
 * @param {string} node
 * @param {number} term
 * @param {TeamTexts} texts
 */
const disc = (node, term, texts) =>
  html`<div class="team-disc ${epochClass({ number: term })}"><b>${node}</b> ${texts.term(term)}</div>`;

/**
 * @param {Omit<LogEntry, 'index'> & { isCommitted?: boolean }} entry
 * @param {TeamTexts} texts
 */
const entryTemplate = ({ term, text, isCommitted }, texts) =>
  html`<div class="team-entry ${isCommitted ? 'committed' : ''} ${epochClass({ number: term })}">
    <b>${text === 'noop' ? 'no-op' : commandText(text)}</b> <span>${texts.term(term)}</span>
  </div>`;

/**
 * @param {Question} question
 * @param {TeamTexts} texts
 */
function messageTemplate({ kind, from, term, index, logTerm, entries, count, leaderCommit }, texts) {
  const quiet = (/** @type {string} */ text) => html`<div class="team-quiet">${text}</div>`;
  const named = (/** @type {string} */ words, /** @type {string} */ field) => [
    quiet(words),
    entryTemplate({ term: logTerm, text: `${field} ${index}` }, texts),
  ];
  const fields = {
    vote: () => (index > 0 ? named(texts.lastEntry, 'lastLogIndex') : quiet(texts.emptyLog)),
    append: () => [
      count > entries.length ? quiet(texts.more(count - entries.length)) : nothing,
      [...entries].reverse().map((entry) => entryTemplate(entry, texts)),
      index > 0 ? named(texts.previous, 'prevLogIndex') : [quiet(texts.fromStart), quiet('prevLogIndex 0')],
      quiet(`leaderCommit ${leaderCommit}`),
    ],
    commit: () => [quiet(texts.stored), html`<b>index ${index}</b>`],
  };
  return html`<div class="team-message"><b>${MESSAGES[kind]}</b>${disc(from, term, texts)}${fields[kind]()}</div>`;
}

/**
 * What a leader knows of the logs of one group of voters.
 *
 * @param {Card} card
 * @param {number} group
 * @param {Question | undefined} question
 * @param {TeamTexts} texts
 */
function matchIndexTemplate({ voters, matchIndex }, group, question, texts) {
  const cell = (/** @type {string} */ node) => {
    const news = question?.kind === 'commit' && question.from === node ? ` → ${question.index}` : '';
    return html`<span>${node} <b>${matchIndex[node] ?? 0}${news}</b></span>`;
  };
  return html`<div>matchIndex${voters.length > 1 ? `, ${texts.voters[group]}` : ''}</div>
    <div class="team-matches">${voters[group].map(cell)}</div>`;
}

/**
 * @param {Connection} connection
 * @param {Team} team
 * @param {Question} question
 * @param {Decision | undefined} decision
 * @param {TeamTexts} texts
 */
function choiceTemplate(connection, { round = 0, yes: chosen, card }, { kind }, decision, texts) {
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
      ${texts.choices[kind][Number(yes)]}
    </button>`;
  let status = '';
  if (decision?.isSkipped) status = texts.youAreSkipped;
  else if (chosen !== undefined) status = texts.canChange;
  const note = kind === 'commit' && card.voters.length > 1 && texts.rules.notes.joint;
  return html`<div class="team-choices ${chosen === undefined ? '' : 'has-choice'}">
      ${[true, false].map(button)}
      <div role="status">${status}</div>
      ${keyed(`${round} ${chosen}`, html`<div role="alert"></div>`)}
    </div>
    <details class="team-below">
      <summary>${texts.showRule}</summary>
      ${Object.keys(CHECKS[kind]).map((rule) => ruleTemplate(kind, { rule }, texts))} ${note || nothing}
    </details>`;
}

/**
 * @param {Team} team
 * @param {Decision} decision
 * @param {TeamTexts} texts
 */
function outcomeTemplate({ yes: chosen }, decision, texts) {
  const { kind, outcome: { yes = 0, no = 0, raft = false } = {} } = decision;
  const verdict = verdictOf(decision, texts);
  const [against, inFavor] = texts.choices[kind];
  // The rule that decides comes first, because a small phone has room for only one.
  const checks = verdict ? [verdict.last, ...verdict.checks.slice(0, -1)] : [];
  return html`<div class="team-outcome" role="alert">
      ${chosen === undefined || verdict?.deviates ? nothing : html`<b>${texts.agrees[Number(chosen === raft)]}</b>`}
      <div>${verdict?.sentence} ${verdict?.note}</div>
      <div>${texts.yourTeam}: ${yes + no > 0 ? `${yes} × ${inFavor}, ${no} × ${against}` : texts.nobody}</div>
    </div>
    <div class="team-below">${checks.map((check) => ruleTemplate(kind, check, texts))}</div>`;
}
