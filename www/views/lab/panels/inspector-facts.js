// The facts that the inspector shows about a server, a message, a link or a client.

import { html, nothing } from 'lit-html';
import { contentText } from '../../../core/model/commands.js';
import { epochClass } from '../../../core/model/epoch-colors.js';
import { formatDuration, formatMoment } from '../../../core/model/format.js';
import { jointTallies, nextSlotToCommit } from '../../../core/model/membership.js';
import { localName } from '../../../core/model/names.js';
import { labelText, messageKindName, roleName, timerName } from '../../../core/model/protocol-words.js';
import { joinItems, joinNames } from '../../../core/model/punctuation.js';
import { displayName, nodeProblem, nodeProblems, tracksCommits } from '../../../core/model/selectors.js';
import { factName, peerStateName } from '../../../core/model/vocabulary.js';
import { fieldValue } from '../model/local-facts.js';
import { vocabularyOf } from '../model/local-words.js';
import { stateTexts } from '../texts/state.js';

/** @typedef {import('../../../core/session/app.js').App} App */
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
 * @param {App} app
 * @returns {[string, string][]}
 */
const factRows = (facts, { language: { tag } }) =>
  facts.map((fact) => [factName(fact.name, tag), fieldValue(fact, tag)]);

/** @param {import('../../../core/model/types.js').Epoch | undefined} epoch */
export const epochBadge = (epoch) =>
  epoch ? html`<span class="epoch-badge ${epochClass(epoch)}">${epoch.text}</span>` : nothing;

/**
 * @param {ClientCard} client
 * @param {View} view
 * @param {string} tag
 * @returns {Description}
 */
export function describeClient({ id, running, last, leader, queued, answered }, view, tag) {
  const texts = stateTexts(tag).client;
  return {
    title: localName(id, tag),
    state: running ? texts.waiting : texts.idle,
    facts: factList([
      [texts.request, running && texts.numbered({ command: contentText(running), number: running.seq })],
      [texts.sentTo, running && (running.to ? displayName(view, running.to, tag) : texts.notSent)],
      [texts.attempts, running?.attempts],
      [texts.retry, running && formatMoment(running.retry)],
      [texts.lastAnswer, last && `${contentText(last)} → ${labelText(last.answer, tag, last.phrase)}`],
      [texts.leader, leader && displayName(view, leader, tag)],
      [texts.queue, queued],
      [texts.answered, answered],
    ]),
  };
}

/**
 * @param {string} from
 * @param {string} to
 * @param {View} view
 * @param {string} tag
 * @returns {Description}
 */
export function describeLink(from, to, view, tag) {
  const texts = stateTexts(tag).link;
  const directions = [
    [from, to],
    [to, from],
  ].map(([a, b]) => {
    const link = view.links.find((each) => each.from === a && each.to === b);
    const { latency, loss, duplication, reordering } = link ?? view.network;
    const quality = texts.quality({ latency, loss, duplication, reordering });
    return { name: `${displayName(view, a, tag)} → ${displayName(view, b, tag)}`, isCut: link?.cut ?? false, quality };
  });
  const cutCount = directions.filter(({ isCut }) => isCut).length;
  return {
    title: `${displayName(view, from, tag)} – ${displayName(view, to, tag)}`,
    state: [texts.open, texts.cutOneWay, texts.cut][cutCount],
    facts: factList(directions.map(({ name, isCut, quality }) => [name, isCut ? texts.cut : quality])),
  };
}

/**
 * @param {MessageCard} message
 * @param {boolean} isInFlight
 * @param {Fact[]} contents
 * @param {App} app
 * @returns {Description}
 */
export function describeMessage(message, isInFlight, contents, app) {
  const { view, vocabulary } = app.session;
  const { tag } = app.language;
  const texts = stateTexts(tag).message;
  const isLost = message.lost !== undefined;
  /** @type {string} */
  let state = texts.inFlight;
  if (isLost) state = texts.lost;
  else if (!isInFlight) state = texts.arrived;
  else if (message.held) state = texts.held;
  const fields = contents.filter(({ name }) => name !== vocabulary.epoch);
  const end = isLost || isInFlight ? formatMoment(message.lost ?? message.arrives) : undefined;
  return {
    title: messageKindName(message.kind, tag),
    state,
    facts: html`${factList([
        [texts.from, displayName(view, message.from, tag)],
        [texts.to, displayName(view, message.to, tag)],
        [texts.sentAt, formatMoment(message.sent)],
        [isLost ? texts.lostAt : texts.arrivesAt, end],
        [texts.id, message.id],
      ])}
      <p>${texts.contents}</p>
      ${factList([[vocabularyOf(app).epoch, message.epoch?.text], ...factRows(fields, app)])}`,
  };
}

/**
 * The facts that every protocol has, without those that the node lists among its own.
 *
 * @param {NodeCard} card
 * @param {App} app
 * @returns {[string, unknown][]}
 */
function neutralRows(card, app) {
  const { view, vocabulary } = app.session;
  const { tag } = app.language;
  const local = vocabularyOf(app);
  const texts = stateTexts(tag).node;
  const { node } = card;

  const rows = [
    { name: vocabulary.committed, label: local.committed, value: tracksCommits(card) ? node.committed : undefined },
    { name: vocabulary.applied, label: local.applied, value: tracksCommits(card) ? node.applied : undefined },
    { name: `last ${vocabulary.slot}`, label: texts.last({ slot: local.slot }), value: node.last_slot },
    { name: 'leader', label: texts.leader, value: node.leader && displayName(view, node.leader, tag) },
  ];
  const ownNames = new Set(node.facts.map(({ name }) => name));
  return rows.filter(({ name }) => !ownNames.has(name)).map(({ label, value }) => [label, value]);
}

/**
 * @param {NodeCard} card
 * @param {App} app
 * @returns {Description}
 */
export function describeNode(card, app) {
  const { view } = app.session;
  const { tag } = app.language;
  const vocabulary = vocabularyOf(app);
  const texts = stateTexts(tag).node;
  const { node } = card;

  /** @type {(timer: NodeCard['timers'][number]) => [string, string]} */
  const timerRow = ({ name, due }) => [
    texts.timer({ name: timerName(name, tag) }),
    texts.due({ duration: formatDuration(Math.max(0, due - app.player.now)) }),
  ];
  /** @type {[string, unknown][]} */
  const machine = [
    [texts.clock, card.drift],
    [texts.unflushed, card.unflushed > 0 ? texts.writes({ count: card.unflushed }) : undefined],
    ...card.timers.map(timerRow),
    [texts.store, node.store?.map(([key, value]) => `${key}=${value}`).join(', ')],
  ];
  const rows = [...neutralRows(card, app), ...factRows(node.facts, app), ...machine];
  const state = card.up
    ? joinItems([roleName(node.role, tag), ...nodeProblems(card, tag)], tag)
    : nodeProblem(card, tag);
  return {
    title: localName(card.name, tag),
    state: html`${state} ${epochBadge(node.epoch)}`,
    facts: html`${node.peers.length > 0 ? peersTable(node.peers, view, vocabulary, tag) : nothing} ${factList(rows)}
    ${tallyTemplate(card, vocabulary, tag)}`,
  };
}

/**
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 * @param {string} tag
 */
function tallyTemplate(card, { slot }, tag) {
  const texts = stateTexts(tag).node;
  const { tally } = card.node;
  const sets = jointTallies(card);
  if (sets.length > 0) {
    const [first, second] = sets.map(({ granted, voters, needed }) =>
      texts.set({ count: granted.length, servers: voters.join(' '), needed }),
    );
    if (tally) return html`<p>${texts.jointVotes({ first, second })}</p>`;
    return html`<p>${texts.jointCopies({ slot, index: nextSlotToCommit(card), first, second })}</p>`;
  }
  if (!tally) return nothing;
  const { granted, refused, needed, voters } = tally;
  const list = (/** @type {string[]} */ ids) => joinNames(ids, tag) || texts.nobody;
  return html`<p>${texts.tally({ granted: list(granted), refused: list(refused), needed, total: voters.length })}</p>`;
}

/**
 * What a leader knows about the other nodes.
 *
 * @param {Peer[]} peers
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {string} tag
 */
function peersTable(peers, view, { next, matched }, tag) {
  const texts = stateTexts(tag).peers;
  const hasStates = peers.some(({ state }) => state !== '');
  const hasSnapshots = peers.some(({ snapshot }) => snapshot);
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${texts.label}>
    <table class="plain peers">
      <thead>
        <tr>
          <th scope="col">${texts.peer}</th>
          ${hasStates ? html`<th scope="col" title=${texts.stateHint}>${texts.state}</th>` : nothing}
          <th scope="col">${next}</th>
          <th scope="col">${matched}</th>
          ${hasStates ? html`<th scope="col" title=${texts.inFlightHint}>${texts.inFlight}</th>` : nothing}
          ${hasSnapshots ? html`<th scope="col">${texts.snapshot}</th>` : nothing}
        </tr>
      </thead>
      <tbody>
        ${peers.map(
          (peer) =>
            html`<tr>
              <th scope="row">${displayName(view, peer.node, tag)}</th>
              ${hasStates ? html`<td>${peerStateName(peer.state, tag)}</td>` : nothing}
              <td>${peer.next}</td>
              <td>${peer.matched}</td>
              ${hasStates ? html`<td>${inFlightTemplate(peer, tag)}</td>` : nothing}
              ${hasSnapshots ? html`<td>${snapshotTemplate(peer, tag)}</td>` : nothing}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/**
 * @param {Peer} peer
 * @param {string} tag
 */
function inFlightTemplate({ in_flight: count, bytes }, tag) {
  const texts = stateTexts(tag).peers;
  return count === 0 ? html`<span class="muted">${texts.noMessages}</span>` : texts.messages({ count, bytes });
}

/**
 * @param {Peer} peer
 * @param {string} tag
 */
function snapshotTemplate({ snapshot }, tag) {
  if (!snapshot) return nothing;
  const [sent, total] = snapshot;
  return html`<progress max=${total} value=${sent}></progress> ${stateTexts(tag).peers.sent({ sent, total })}`;
}
