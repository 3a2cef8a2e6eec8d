// A row for each server: its role, its epoch, what it knows to be committed, and its store. Values that differ are
// marked.

import { html, nothing, render } from 'lit-html';
import { localName } from '../../../core/model/names.js';
import { commitWord } from '../../../core/model/protocol-words.js';
import { findOutliers, tracksCommits } from '../../../core/model/selectors.js';
import { roleOrProblem, vocabularyOf } from '../model/local-words.js';
import { stateTexts } from '../texts/state.js';
import { epochBadge } from './inspector-facts.js';
import { resizeButtons } from './resize-buttons.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').NodeCard} NodeCard */

/** Stands for a missing key in comparisons. No value is equal to it. */
const MISSING = '\u0000';

export class ServersPanel {
  #host;
  #app;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  render() {
    const { session, selection } = this.#app;
    const { view } = session;
    const { tag } = this.#app.language;
    const texts = stateTexts(tag);
    const vocabulary = vocabularyOf(this.#app);
    const committed = view.commit_words ? commitWord(view.commit_words.index, tag) : vocabulary.committed;
    const servers = view.nodes;
    const hasEpochs = servers.some(({ node }) => node.epoch);
    const hasCommits = servers.some(tracksCommits);
    const outliers = findStoreOutliers(servers);
    const row = (/** @type {NodeCard} */ card) => {
      const { id, name, node } = card;
      const isSelected = selection?.kind === 'node' && selection.id === id;
      const select = () => this.#app.select(isSelected ? undefined : { kind: 'node', id });
      // The button is there for the keyboard: its click reaches the row.
      return html`<tr class=${card.up ? '' : 'down'} @click=${select}>
        <th scope="row"><button type="button" aria-pressed=${isSelected}>${localName(name, tag)}</button></th>
        <td>${roleOrProblem(card, tag)}</td>
        ${hasEpochs ? html`<td>${epochBadge(node.epoch)}</td>` : nothing}
        ${hasCommits ? html`<td>${tracksCommits(card) ? node.committed : nothing}</td>` : nothing}
        <td class="store">${storeText(card, outliers, tag)}</td>
      </tr>`;
    };
    render(
      html`<div class="scroll">
          <table class="plain servers">
            <thead>
              <tr>
                <th scope="col"><span class="visually-hidden">${texts.server}</span></th>
                <th scope="col">${texts.servers.role}</th>
                ${hasEpochs ? html`<th scope="col">${vocabulary.epoch}</th>` : nothing}
                ${hasCommits ? html`<th scope="col">${committed}</th>` : nothing}
                <th scope="col">${texts.servers.store}</th>
              </tr>
            </thead>
            <tbody>
              ${servers.map(row)}
            </tbody>
          </table>
        </div>
        ${resizeButtons(this.#app)}`,
      this.#host,
    );
  }
}

/**
 * For each key, the values that differ from the most frequent one.
 *
 * @param {NodeCard[]} nodes
 */
function findStoreOutliers(nodes) {
  // A crashed server has lost its store, which is no disagreement.
  const stores = nodes.flatMap(({ up, node }) => (up && node.store ? [new Map(node.store)] : []));
  const keys = new Set(stores.flatMap((store) => [...store.keys()]));
  return new Map([...keys].map((key) => [key, findOutliers(stores.map((store) => store.get(key) ?? MISSING))]));
}

/**
 * @param {NodeCard} card
 * @param {Map<string, Set<string>>} outliers
 * @param {string} tag
 */
function storeText({ up, node: { store } }, outliers, tag) {
  const texts = stateTexts(tag).servers;
  if (!store?.length) return html`<span class="muted">${store ? texts.emptyStore : texts.noStore}</span>`;
  const differs = html`<b title=${texts.differs}> ≠</b>`;
  const pairs = store.map(([key, value]) => [`${key}=${value}`, up && outliers.get(key)?.has(value) ? differs : '']);
  return pairs.map((pair, at) => [at > 0 ? ', ' : '', pair]);
}
