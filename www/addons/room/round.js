// A round on the projector: how many of each team have decided, and then what Raft does and why.

import { html, nothing } from 'lit-html';
import { joinSentences } from '../../core/model/punctuation.js';
import { rulesTexts } from '../../views/why/texts.js';
import { screenTexts } from './texts/screen.js';
import { barTemplate, ruleTemplate, verdictOf } from './verdict.js';

/** @typedef {import('./protocol.js').Decision} Decision */
/** @typedef {import('./connection.js').Connection} Connection */

/**
 * @param {Connection} connection
 * @param {{ tag: string }} language
 */
export function roundTemplate(connection, { tag }) {
  const { round } = connection.room ?? {};
  if (!round) return nothing;
  const { decisions } = round;
  return html`<section class="round is-${round.phase} ${decisions.length > 4 ? 'is-crowded' : ''}">
    ${round.phase === 'open' ? progress(connection, decisions, tag) : outcomes(decisions, tag)}
  </section>`;
}

/**
 * It does not tell how a team leans, or the others would copy.
 *
 * @param {Connection} connection
 * @param {Decision[]} decisions
 * @param {string} tag of a language
 */
function progress(connection, decisions, tag) {
  const texts = screenTexts(tag).round;
  const row = (/** @type {Decision} */ { node, isSkipped }) => {
    const { size = 0, decided = 0 } = connection.tally?.teams[node] ?? {};
    // If this fails, the round is over or the banner tells of the lost room server.
    const skip = () => connection.send({ do: 'skip', node }).catch(() => {});
    const canSkip = connection.hello?.role === 'presenter' && !isSkipped && decided < size;
    return html`<li>
      <b>${node}</b>
      <span>${rulesTexts(tag).words.of({ some: decided, all: size })}</span>
      <small>${isSkipped ? texts.skipped : texts.decided}</small>
      ${barTemplate(decided, size)}
      ${
        canSkip
          ? html`<button type="button" aria-label=${texts.skipNode({ node })} @click=${skip}>${texts.skip}</button>`
          : nothing
      }
    </li>`;
  };
  const [{ kind }] = decisions;
  return html`<h2>${decisions.every((other) => other.kind === kind) ? texts.asks[kind] : texts.decide}</h2>
    <ul class="round-teams">
      ${decisions.map(row)}
    </ul>`;
}

/**
 * How many have said what the node does, and how many have decided.
 *
 * @param {Decision} decision
 */
function agreement({ outcome }) {
  const { yes = 0, no = 0, raft = false } = outcome ?? {};
  return { same: raft ? yes : no, all: yes + no, raft };
}

/**
 * There is room for one rule: that of a node which breaks it, or of the team that erred most, or of a no.
 *
 * @param {Decision[]} decisions
 * @param {string} tag of a language
 */
function outcomes(decisions, tag) {
  const texts = screenTexts(tag).round;
  const rows = decisions.map((decision) => {
    const { same, all, raft } = agreement(decision);
    const verdict = verdictOf(decision, tag);
    const interest = (verdict?.deviates ? 2 : 0) + (all - same) / (all || 1) + (raft ? 0 : 0.01);
    return { ...decision, same, all, raft, verdict, interest };
  });
  const { kind, verdict } = rows.reduce((best, row) => (row.interest > best.interest ? row : best));
  return html`<h2>${verdict?.deviates ? texts.whatHappens : texts.whatRaftDoes}</h2>
    <ul class="round-outcomes">
      ${rows.map(
        ({ node, kind, raft, same, all }) =>
          html`<li>
            <b>${texts.does[kind]({ node, yes: raft })}</b>${barTemplate(same, all)}
            <span>${all > 0 ? texts.agree({ some: same, all }) : texts.nobody}</span>
          </li>`,
      )}
    </ul>
    ${
      verdict &&
      html`<div class="round-why">
        <div><b>${verdict.sentence}</b> ${joinSentences(verdict.notes, tag)}</div>
        ${ruleTemplate(kind, verdict.last, tag)}
      </div>`
    }`;
}
