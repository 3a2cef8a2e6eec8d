// What the symbols mean: first the marks that a beginner meets, and folded away the others. They are drawn as in the
// ring and on the stage; roles and messages have sentences of the protocol.

import { html, render } from 'lit-html';
import { timerName } from '../../../core/model/protocol-words.js';
import { frameMessage, frameOf } from '../../stage/frame.js';
import { basicMarks, legendPicture } from '../../stage/legend.js';
import { drawSnapshot } from '../../stage/log-shapes.js';
import { drawClient, drawCount, drawHead, drawTimer } from '../../stage/shapes.js';
import { createSvg } from '../../../core/widgets/svg.js';
import { vocabularyOf } from '../model/local-words.js';
import { messageMark } from '../ring/figures.js';
import { legendTexts } from '../texts/legend.js';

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
 */
export function drawLegend(host, app) {
  const { tag } = app.language;
  const texts = legendTexts(tag);
  const vocabulary = vocabularyOf(app);
  const basics = basicMarks(app.session.vocabulary, frameOf(app.session.view), tag);
  const otherRoles = vocabulary.roles.filter(({ name }) => !basics.some(({ role }) => role === name));
  const entry = (/** @type {unknown} */ term, /** @type {string} */ meaning) =>
    html`<div>
      <dt>${term}</dt>
      <dd>${meaning}</dd>
    </div>`;
  const messages = vocabulary.messages.map((kind) =>
    entry(html`${messagePicture(kind, tag)} ${kind.label}`, withDiscs(kind.sentence)),
  );
  render(
    html`<dl class="legend-basics">${basics.map((item) => entry([legendPicture(item), item.name], item.meaning))}</dl>
      <details>
        <summary>${texts.more}</summary>
        <p>${vocabulary.sentence}</p>
        <dl class="legend-figures">
          ${otherRoles.map((role) => entry(html`${headPicture(role.mark)} ${role.label}`, role.sentence))}
          ${marks(vocabulary, tag).map(({ figure, name, meaning }) => entry(html`${figure} ${name}`, meaning))}
        </dl>
      </details>
      <details>
        <summary>${texts.messages}</summary>
        <dl class="legend-figures">${messages}</dl>
      </details>
      <details>
        <summary>${texts.inLab}</summary>
        <dl class="definitions">${symbols(vocabulary, tag).map(({ name, meaning }) => entry(name, meaning))}</dl>
      </details>`,
    host,
  );
}

/**
 * Symbols that all protocols share, except those that this protocol does not use.
 *
 * @param {Vocabulary} vocabulary
 * @param {string} tag
 * @returns {{ name: string, meaning: string }[]}
 */
function symbols({ epoch, committed, next, matched, ...vocabulary }, tag) {
  const hasEpochs = epoch !== '';
  const hasMembership = vocabulary.membership_labels.length > 0;
  const texts = legendTexts(tag).symbols;
  const entries = [
    hasEpochs && { ...texts.vote, meaning: texts.vote.meaning({ epoch }) },
    hasMembership && texts.outlines,
    texts.disk,
    texts.isolated,
    texts.cut,
    texts.partition,
    texts.held,
    texts.lost,
    { ...texts.committed, meaning: texts.committed.meaning({ committed }) },
    texts.applied,
    texts.unflushed,
    hasMembership && texts.members,
    next !== '' && { ...texts.progress, meaning: texts.progress.meaning({ next, matched }) },
    texts.differs,
    texts.broken,
  ];
  return entries.filter((entry) => entry !== false);
}

/**
 * A protocol calls the two signs of a reply + and −, which the discs show as ✓ and ✗.
 *
 * @param {string} sentence
 */
const withDiscs = (sentence) => sentence.replace(/([(（])\+(?=[)）])/g, '$1✓').replace(/([(（])−(?=[)）])/g, '$1✗');

const PEN = { epochWord: '' };
const VOTES = { voters: ['a', 'b', 'c'], granted: ['a'], refused: ['c'], needed: 2 };

/**
 * The marks of the stage that are neither basic ones, nor roles, nor messages.
 *
 * @param {Vocabulary} vocabulary
 * @param {string} tag
 * @returns {{ figure: SVGElement, name: string, meaning: string }[]}
 */
function marks({ main_timer: timer = '', roles, admin_commands: commands }, tag) {
  const has = (/** @type {string} */ mark) => roles.some((role) => role.mark === mark);
  const texts = legendTexts(tag).marks;
  const hasSnapshots = commands.some(({ verb }) => verb === 'compact');
  const refusal = messageMark({ kind: 'no', text: '', isLost: false }, 'plain', tag);
  const entries = [
    { ...texts.no, figure: picture('', refusal.shapes, 46) },
    { ...texts.paused, figure: headPicture('plain', 'plain', { isPaused: true }) },
    has('crown') && { ...texts.deposed, figure: headPicture('crown', 'deposed', { isDeposed: true }) },
    timer !== '' && {
      ...texts.timer,
      name: texts.timer.name({ name: timerName(timer, tag) }),
      figure: picture('', drawTimer(6, 0.7), 18),
    },
    has('seeking') && { ...texts.votes, figure: picture('', drawCount(VOTES, 0, 13), 13) },
    { ...texts.client, figure: picture('', drawClient([''], 0, PEN), 9) },
    hasSnapshots && { ...texts.snapshot, figure: picture('', drawSnapshot([], 12, 8, PEN), 14, 4) },
  ];
  return entries.filter((entry) => entry !== false);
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

/**
 * @param {MessageWord} kind
 * @param {string} tag
 */
function messagePicture({ shape, reply }, tag) {
  const message = frameMessage(
    /** @type {import('../../../core/model/types.js').MessageCard} */ ({ shape, reply, label: '' }),
  );
  return picture('', messageMark(message, 'plain', tag).shapes, 46);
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
