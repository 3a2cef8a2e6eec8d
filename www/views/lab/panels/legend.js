// What the symbols mean: first the marks that a beginner meets, and folded away the others. They are drawn as in the
// ring and on the stage; roles and messages have sentences of the protocol.

import { html, render } from 'lit-html';
import { reword } from '../../../core/model/names.js';
import { ENGLISH } from '../../../core/texts/languages.js';
import { frameMessage, frameOf } from '../../stage/frame.js';
import { basicMarks, legendPicture } from '../../stage/legend.js';
import { drawSnapshot } from '../../stage/log-shapes.js';
import { drawClient, drawCount, drawHead, drawTimer } from '../../stage/shapes.js';
import { createSvg } from '../../../core/widgets/svg.js';
import { messageMark } from '../ring/figures.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../ring/figures.js').ElementSpec} ElementSpec */
/** @typedef {import('../../../core/model/types.js').MessageWord} MessageWord */
/** @typedef {import('../../../core/model/types.js').Vocabulary} Vocabulary */

export class LegendPanel {
  #host;
  #app;
  #runId = 0;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  render() {
    const { runId } = this.#app.session;
    if (this.#runId !== runId) drawLegend(this.#host, this.#app);
    this.#runId = runId;
  }
}

/**
 * Draws the legend of the protocol that runs. It needs only the styles of dialogs.
 *
 * @param {HTMLElement} host
 * @param {App} app
 * @param {import('../../../core/texts/languages.js').Language} [language] of the basic marks
 */
export function drawLegend(host, { session: { vocabulary, view } }, { tag, translate } = ENGLISH) {
  const basics = basicMarks(vocabulary, frameOf(view), tag);
  const otherRoles = vocabulary.roles.filter((role) => !basics.some(({ name }) => name === translate(role.name)));
  const entry = (/** @type {unknown} */ term, /** @type {string} */ meaning) =>
    html`<div>
      <dt>${term}</dt>
      <dd>${reword(meaning)}</dd>
    </div>`;
  render(
    html`<dl class="legend-basics" lang=${tag}>
        ${basics.map((item) => entry([legendPicture(item), item.name], item.meaning))}
      </dl>
      <details>
        <summary>More roles and marks</summary>
        <p>${reword(vocabulary.sentence)}</p>
        <dl class="legend-figures">
          ${otherRoles.map((role) => entry(html`${headPicture(role.mark)} ${role.name}`, role.sentence))}
          ${marks(vocabulary).map(([figure, name, meaning]) => entry(html`${figure} ${name}`, meaning))}
        </dl>
      </details>
      <details>
        <summary>Messages</summary>
        <dl class="legend-figures">
          ${vocabulary.messages.map((kind) => entry(html`${messagePicture(kind)} ${kind.name}`, withDiscs(kind.sentence)))}
        </dl>
      </details>
      <details>
        <summary>Symbols in the Lab</summary>
        <dl class="definitions">${symbols(vocabulary).map(([symbol, meaning]) => entry(symbol, meaning))}</dl>
      </details>`,
    host,
  );
}

/**
 * Symbols that all protocols share, except those that this protocol does not use.
 *
 * @param {Vocabulary} vocabulary
 * @returns {[symbol: string, meaning: string][]}
 */
function symbols({ epoch, committed, next, matched, ...vocabulary }) {
  const hasEpochs = epoch !== '';
  const hasMembership = vocabulary.membership_labels.length > 0;
  /** @type {[isUsed: boolean, symbol: string, meaning: string][]} */
  const all = [
    [hasEpochs, '✓ with a name', `the server that this server voted for in this ${epoch}`],
    [
      hasMembership,
      'two outlines',
      'the old (dashed) and the new (solid) members during a change; both majorities must agree',
    ],
    [true, 'small disk', 'writes that are not on disk yet'],
    [true, 'dotted circle', 'isolated'],
    [true, 'scissors', 'a cut link; an arrow shows a one-way cut'],
    [true, 'shaded area', 'servers that can reach each other'],
    [true, 'pale message', 'waits for a paused server'],
    [true, 'crossed-out message', 'it was lost here'],
    [true, 'bold line in a log', `the ${committed}: what this server knows to be committed`],
    [true, 'dot in a log cell', 'applied to the store'],
    [true, 'dotted base of a log cell', 'not on disk yet'],
    [hasMembership, 'log cell with a bar', 'a change of members'],
    [next !== '', 'arrow and ring', `the leader’s ${next} and ${matched} for this server`],
    [true, '≠ in a log', 'differs from other servers'],
    [true, 'red', 'contradicts other servers: a guarantee is broken'],
  ];
  return all.flatMap(([isUsed, symbol, meaning]) =>
    isUsed ? [/** @type {[string, string]} */ ([symbol, meaning])] : [],
  );
}

/**
 * A protocol calls the two signs of a reply + and −, which the discs show as ✓ and ✗.
 *
 * @param {string} sentence
 */
const withDiscs = (sentence) => sentence.replace('(+)', '(✓)').replace('(−)', '(✗)');

const PEN = { epochWord: '' };
const VOTES = { voters: ['a', 'b', 'c'], granted: ['a'], refused: ['c'], needed: 2 };

/**
 * The marks of the stage that are neither basic ones, nor roles, nor messages.
 *
 * @param {Vocabulary} vocabulary
 * @returns {[figure: SVGElement, name: string, meaning: string][]}
 */
function marks({ main_timer: timer, roles, admin_commands: commands }) {
  const has = (/** @type {string} */ mark) => roles.some((role) => role.mark === mark);
  /** @type {[isUsed: unknown, ...ReturnType<typeof marks>[number]][]} */
  const all = [
    [
      true,
      picture('', messageMark({ kind: 'no', text: '', isLost: false }, 'plain').shapes, 46),
      'no',
      'A reply that refuses. One with a check mark agrees.',
    ],
    [true, headPicture('plain', 'plain', { isPaused: true }), 'paused', 'It does nothing, and loses nothing.'],
    [
      has('crown'),
      headPicture('crown', 'deposed', { isDeposed: true }),
      'gray crown',
      'It still leads, but cannot reach a majority or has a successor.',
    ],
    [timer, picture('', drawTimer(6, 0.7), 18), `${timer} timer`, 'The dark part is the time that is left.'],
    [
      has('seeking'),
      picture('', drawCount(VOTES, 0, 13), 13),
      'votes',
      'Filled is yes, hollow is no answer yet, dashed is no.',
    ],
    [true, picture('', drawClient([''], 0, PEN), 9), 'client', 'Its box is dashed while it waits for an answer.'],
    [
      commands.some(({ verb }) => verb === 'compact'),
      picture('', drawSnapshot([], 12, 8, PEN), 14, 4),
      'snapshot',
      'It has replaced the first entries.',
    ],
  ];
  return all.flatMap(([isUsed, ...mark]) => (isUsed ? [mark] : []));
}

/**
 * @param {import('../../../core/model/types.js').RoleMark} mark
 * @param {string} [classes]
 * @param {object} [state]
 */
function headPicture(mark, classes = mark, state = {}) {
  const node = { name: '', mark, isUp: true, isPaused: false, isDeposed: false, isBroken: false, ...state };
  return picture(classes, drawHead(node, 7.4, PEN), 25, -3.5);
}

/** @param {MessageWord} kind */
function messagePicture({ shape, reply }) {
  const message = frameMessage(
    /** @type {import('../../../core/model/types.js').MessageCard} */ ({ shape, reply, label: '' }),
  );
  return picture('', messageMark(message, 'plain').shapes, 46);
}

/**
 * @param {string} classes
 * @param {ElementSpec[]} parts
 * @param {number} size of the view box
 * @param {number} [y] of its middle
 */
function picture(classes, parts, size, y = 0) {
  const viewBox = `${-size / 2} ${y - size / 2} ${size} ${size}`;
  const shapes = parts.filter(([tag]) => tag !== 'text').map(([tag, attributes]) => createSvg(tag, attributes));
  const group = createSvg('g', { class: `${classes} epoch-1` }, ...shapes);
  return createSvg('svg', { class: 'stage-marks picture', viewBox, 'aria-hidden': 'true' }, group);
}
