// The facts that the inspector shows about a server, a message, a link or a client.

import { html, nothing } from 'lit-html';
import { contentText } from '../../../core/model/commands.js';
import { epochClass } from '../../../core/model/epoch-colors.js';
import { formatCount, formatDuration, formatMoment } from '../../../core/model/format.js';
import { jointTallies, nextSlotToCommit } from '../../../core/model/membership.js';
import { clientName, rewordValue } from '../../../core/model/names.js';
import { displayName, nodeProblem, nodeProblems, tracksCommits } from '../../../core/model/selectors.js';

/** @typedef {import('../../../core/session/session.js').Session} Session */
/** @typedef {import('../../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {import('../../../core/model/types.js').ClientCard} ClientCard */
/** @typedef {import('../../../core/model/types.js').MessageCard} MessageCard */
/** @typedef {import('../../../core/model/types.js').Fact} Fact */
/** @typedef {import('../../../core/model/types.js').Peer} Peer */
/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/types.js').Vocabulary} Vocabulary */

/** @typedef {{ title: string, state: unknown, facts: unknown }} Description */

/** @param {[name: string, value: unknown][]} rows those without a value are left out */
const factList = (rows) =>
  html`<dl class="facts">
    ${rows
      .filter(([, value]) => value !== undefined && value !== '')
      .map(
        ([name, value]) =>
          html`<div>
            <dt>${name}</dt>
            <dd>${value}</dd>
          </div>`,
      )}
  </dl>`;

/**
 * @param {Fact[]} facts
 * @returns {[string, string][]}
 */
const factRows = (facts) => facts.map(({ name, value }) => [name, rewordValue(value)]);

/** @param {import('../../../core/model/types.js').Epoch | undefined} epoch */
export const epochBadge = (epoch) =>
  epoch ? html`<span class="epoch-badge ${epochClass(epoch)}">${epoch.text}</span>` : nothing;

/**
 * @param {ClientCard} client
 * @param {View} view
 * @returns {Description}
 */
export function describeClient({ id, running, last, leader, queued, answered }, view) {
  return {
    title: clientName(id),
    state: running ? 'waiting' : 'idle',
    facts: factList([
      ['request', running && `${contentText(running)} (number ${running.seq})`],
      ['sent to', running && (running.to ? displayName(view, running.to) : 'not sent yet')],
      ['attempts', running?.attempts],
      ['tries again at', running && formatMoment(running.retry)],
      ['last answer', last && `${contentText(last)} → ${last.answer}`],
      ['believed leader', leader && displayName(view, leader)],
      ['queue', queued],
      ['answered', answered],
    ]),
  };
}

/**
 * @param {string} from
 * @param {string} to
 * @param {View} view
 * @returns {Description}
 */
export function describeLink(from, to, view) {
  const directions = [
    [from, to],
    [to, from],
  ].map(([a, b]) => {
    const link = view.links.find((each) => each.from === a && each.to === b);
    const { latency, loss, duplication, reordering } = link ?? view.network;
    const quality = `${latency}, loses ${loss}, duplicates ${duplication}, reorders ${reordering}`;
    return { name: `${displayName(view, a)} → ${displayName(view, b)}`, isCut: link?.cut ?? false, quality };
  });
  const cutCount = directions.filter(({ isCut }) => isCut).length;
  return {
    title: `${displayName(view, from)} – ${displayName(view, to)}`,
    state: ['open', 'cut one way', 'cut'][cutCount],
    facts: factList(directions.map(({ name, isCut, quality }) => [name, isCut ? 'cut' : quality])),
  };
}

/**
 * @param {MessageCard} message
 * @param {boolean} isInFlight
 * @param {Fact[]} contents
 * @param {Session} session
 * @returns {Description}
 */
export function describeMessage(message, isInFlight, contents, { view, vocabulary }) {
  const isLost = message.lost !== undefined;
  let state = 'in flight';
  if (isLost) state = 'lost';
  else if (!isInFlight) state = 'arrived';
  else if (message.held) state = 'waits for a paused server';
  return {
    title: message.kind,
    state,
    facts: html`${factList([
        ['from', displayName(view, message.from)],
        ['to', displayName(view, message.to)],
        ['sent', formatMoment(message.sent)],
        [isLost ? 'lost' : 'arrives', isLost || isInFlight ? formatMoment(message.lost ?? message.arrives) : undefined],
        ['id', message.id],
      ])}
      <p>Contents:</p>
      ${factList([
        [vocabulary.epoch, message.epoch?.text],
        ...factRows(contents.filter(({ name }) => name !== vocabulary.epoch)),
      ])}`,
  };
}

/**
 * @param {NodeCard} card
 * @param {Session} session
 * @param {number} now the virtual time on screen
 * @returns {Description}
 */
export function describeNode(card, { view, vocabulary }, now) {
  const { node } = card;
  const ownNames = new Set(node.facts.map(({ name }) => name));
  /** @type {[string, unknown][]} */
  const neutral = [
    [vocabulary.committed, tracksCommits(card) ? node.committed : undefined],
    [vocabulary.applied, tracksCommits(card) ? node.applied : undefined],
    [`last ${vocabulary.slot}`, node.last_slot],
    ['leader', node.leader && displayName(view, node.leader)],
  ];
  /** @type {[string, unknown][]} */
  const machine = [
    ['clock', card.drift],
    ['not on disk yet', card.unflushed > 0 ? formatCount(card.unflushed, 'write') : undefined],
    ...card.timers.map(
      ({ name, due }) =>
        /** @type {[string, string]} */ ([`${name} timer`, `in ${formatDuration(Math.max(0, due - now))}`]),
    ),
    ['store', node.store?.map(([key, value]) => `${key}=${value}`).join(', ')],
  ];
  // The protocol may have its own name for a neutral fact.
  const rows = [...neutral.filter(([name]) => !ownNames.has(name)), ...factRows(node.facts), ...machine];
  return {
    title: card.name,
    state: html`${card.up ? [node.role, ...nodeProblems(card)].join(', ') : nodeProblem(card)} ${epochBadge(node.epoch)}`,
    facts: html`${node.peers.length > 0 ? peersTable(node.peers, view, vocabulary) : nothing} ${factList(rows)}
    ${tallyTemplate(card, vocabulary)}`,
  };
}

/**
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 */
function tallyTemplate(card, { slot }) {
  const { tally } = card.node;
  const sets = jointTallies(card);
  if (sets.length > 0) {
    const counts = sets.map(
      ({ granted, voters, needed }) => `${granted.length} of ${voters.join(' ')}, needs ${needed}`,
    );
    return html`<p>
      ${tally ? 'Votes' : `Servers with ${slot} ${nextSlotToCommit(card)}`}: ${counts.join('; and ')}.
    </p>`;
  }
  if (!tally) return nothing;
  const list = (/** @type {string[]} */ ids) => (ids.length > 0 ? ids.join(', ') : 'none');
  return html`<p>
    Yes: ${list(tally.granted)}. No: ${list(tally.refused)}. Needed: ${tally.needed} of ${tally.voters.length}.
  </p>`;
}

/**
 * What a leader knows about the other nodes.
 *
 * @param {Peer[]} peers
 * @param {View} view
 * @param {Vocabulary} vocabulary
 */
function peersTable(peers, view, { next, matched }) {
  const hasStates = peers.some(({ state }) => state !== '');
  const hasSnapshots = peers.some(({ snapshot }) => snapshot);
  return html`<div class="scroll" tabindex="0" role="group" aria-label="Peers">
    <table class="plain peers">
      <thead>
        <tr>
          <th scope="col">peer</th>
          ${hasStates ? html`<th scope="col" title="How the leader sends missing entries">state</th>` : nothing}
          <th scope="col">${next}</th>
          <th scope="col">${matched}</th>
          ${hasStates ? html`<th scope="col" title="Messages without a reply yet">in flight</th>` : nothing}
          ${hasSnapshots ? html`<th scope="col">snapshot</th>` : nothing}
        </tr>
      </thead>
      <tbody>
        ${peers.map(
          (peer) =>
            html`<tr>
              <th scope="row">${displayName(view, peer.node)}</th>
              ${hasStates ? html`<td>${peer.state}</td>` : nothing}
              <td>${peer.next}</td>
              <td>${peer.matched}</td>
              ${hasStates ? html`<td>${inFlightTemplate(peer)}</td>` : nothing}
              ${hasSnapshots ? html`<td>${snapshotTemplate(peer)}</td>` : nothing}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/** @param {Peer} peer */
const inFlightTemplate = ({ in_flight: count, bytes }) =>
  count === 0 ? html`<span class="muted">none</span>` : `${count}${bytes > 0 ? `, ${formatCount(bytes, 'byte')}` : ''}`;

/** @param {Peer} peer */
const snapshotTemplate = ({ snapshot }) =>
  snapshot
    ? html`<progress max=${snapshot[1]} value=${snapshot[0]}></progress> ${snapshot[0]} of ${snapshot[1]} bytes`
    : nothing;
