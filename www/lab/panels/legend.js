// What the symbols mean. Roles and messages are drawn as in the ring, with sentences of the protocol.

import { html, render } from 'lit-html';
import { createSvg } from '../../ui/svg.js';
import { drawMessage, drawNode } from '../ring/figures.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../ring/figures.js').ElementSpec} ElementSpec */
/** @typedef {import('../../model/types.js').RoleWord} RoleWord */
/** @typedef {import('../../model/types.js').MessageWord} MessageWord */
/** @typedef {import('../../model/types.js').Vocabulary} Vocabulary */

export class LegendPanel {
  #host;
  #app;
  #runId = 0;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  render() {
    const { vocabulary, runId } = this.#app.session;
    if (this.#runId === runId) return;
    this.#runId = runId;
    const entry = (/** @type {unknown} */ term, /** @type {string} */ meaning) =>
      html`<div>
        <dt>${term}</dt>
        <dd>${meaning}</dd>
      </div>`;
    render(
      html`<div class="scroll" tabindex="0" role="group" aria-label="Legend">
        <p>${vocabulary.sentence}</p>
        <dl class="legend-figures">
          ${vocabulary.roles.map((role) => entry(html`${rolePicture(role)} ${role.name}`, role.sentence))}
          ${vocabulary.messages.map((kind) => entry(html`${messagePicture(kind)} ${kind.name}`, kind.sentence))}
        </dl>
        <dl class="definitions">${symbols(vocabulary).map(([symbol, meaning]) => entry(symbol, meaning))}</dl>
      </div>`,
      this.#host,
    );
  }
}

/**
 * Symbols that all protocols share, except those that this protocol does not use.
 *
 * @param {Vocabulary} vocabulary
 * @returns {[symbol: string, meaning: string][]}
 */
function symbols({ epoch, main_timer: timer, committed, next, matched, ...vocabulary }) {
  const hasEpochs = epoch !== '';
  const hasMembership = vocabulary.membership_labels.length > 0;
  /** @type {[isUsed: boolean, symbol: string, meaning: string][]} */
  const all = [
    [hasEpochs, 'color', `the ${epoch}, in the ring and everywhere else`],
    [true, 'hollow message', 'a reply: + is yes, − is no'],
    [timer !== undefined, 'arc around a node', `time left on the ${timer} timer`],
    [hasEpochs, '✓ with a name', `the node that this node voted for in this ${epoch}`],
    [hasEpochs, 'small circles', 'votes: filled is yes, crossed is no, hollow is open'],
    [hasMembership, 'two outlines', 'members before (dashed) and after (solid) a change; both majorities must agree'],
    [true, 'small disk', 'writes that are not on disk yet'],
    [true, 'gray with a cross', 'crashed'],
    [true, 'hatched', 'paused'],
    [true, 'dotted circle', 'isolated'],
    [true, 'scissors', 'a cut link; an arrow shows a one-way cut'],
    [true, 'shaded area', 'nodes that can reach each other'],
    [true, 'dashed message', 'waits for a paused node'],
    [true, 'red cross', 'a message was lost here'],
    [true, 'dashed log cell', 'this node does not know whether it is committed'],
    [true, 'bold line in a log', `the ${committed}`],
    [true, 'dot in a log cell', 'applied to the store'],
    [true, 'dotted base of a log cell', 'not on disk yet'],
    [vocabulary.admin_commands.length > 0, 'folded block', 'entries in a snapshot'],
    [hasMembership, 'log cell with a bar', 'a change of members'],
    [next !== '', 'arrow and ring', `the leader’s ${next} and ${matched} for this node`],
    [true, 'red frame with ≠', 'differs from other nodes'],
    [true, 'red frame with ✗', 'contradicts other nodes: a guarantee is broken'],
  ];
  return all.flatMap(([isUsed, symbol, meaning]) =>
    isUsed ? [/** @type {[string, string]} */ ([symbol, meaning])] : [],
  );
}

/** @param {RoleWord} role */
function rolePicture({ mark }) {
  const face = {
    ...{ id: '', name: '', role: '', mark, epoch: '', value: '', hasValue: false, votedFor: '', drift: '' },
    ...{ isUp: true, isPaused: false, isIsolated: false, isContradicting: false, hasTimer: false },
    ...{ tallies: [], writes: 0 },
  };
  return picture(`node ${mark} epoch-0`, drawNode(face, { r: 34 }, true, ''), 120);
}

/** @param {MessageWord} kind */
function messagePicture({ shape, reply }) {
  const sign = reply ? /** @type {const} */ ('plus') : undefined;
  const message = { shape, sign, label: '', kind: '', isLost: false };
  return picture(`message ${reply ? 'reply' : ''} epoch-0`, drawMessage(message, 18, false), 68);
}

/** @param {string} classes @param {ElementSpec[]} parts @param {number} size of the view box */
function picture(classes, parts, size) {
  const viewBox = `${-size / 2} ${-size / 2} ${size} ${size}`;
  const isVisible = (/** @type {ElementSpec} */ [, attributes]) =>
    attributes.class !== 'hit-area' && attributes.class !== 'full-label';
  const shapes = parts.filter(isVisible).map(([tag, attributes]) => createSvg(tag, attributes));
  const group = createSvg('g', { class: classes }, ...shapes);
  return createSvg('svg', { class: 'ring picture', viewBox, 'aria-hidden': 'true' }, group);
}
