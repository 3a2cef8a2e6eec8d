// The logs of all nodes: a row for each node, a cell for each slot. The legend explains the symbols.
//
// The panel shows as many slots as fit, and follows the end until the user scrolls.

import { html, nothing, render } from 'lit-html';
import { epochClass } from '../../../core/model/epoch-colors.js';
import { localName, rewordValue } from '../../../core/model/names.js';
import { roleName } from '../../../core/model/protocol-words.js';
import { joinItems } from '../../../core/model/punctuation.js';
import { contradictionOf, findLeader, findLogDifferences, firstVisibleSlot } from '../../../core/model/selectors.js';
import { frameEntry } from '../../stage/frame.js';
import { icon } from '../../../core/widgets/icons.js';
import { localWords } from '../../stage/words.js';
import { roleOrProblem, vocabularyOf } from '../model/local-words.js';
import { lengthOf } from '../../../core/model/text-length.js';
import { stateTexts } from '../texts/state.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {import('../../../core/model/types.js').Peer} Peer */
/** @typedef {import('../../../core/model/types.js').Slot} Slot */

/** A view contains at most this many slots. */
const MAX_SLOTS = 24;
/** With more nodes, each row is one line high. */
const MAX_TALL_ROWS = 6;

export class LogPanel {
  #host;
  #app;
  /** The slot that the user scrolled to; undefined follows the end. @type {number | undefined} */
  #from;
  /** How many slots fit. */
  #slotCount = 8;
  /** In pixels: the panel, the column of names, and a slot. */
  #widths = { panel: 0, names: 0, slot: 0 };
  #isObserved = false;
  #runId = 0;
  /** The time of the violation that was scrolled into view. */
  #shownViolation = -1;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return stateTexts(this.#tag).log;
  }

  render() {
    const { session } = this.#app;
    const { view } = session;
    const vocabulary = vocabularyOf(this.#app);
    if (this.#runId !== session.runId) {
      this.#runId = session.runId;
      this.#from = undefined;
    }
    this.#scrollToViolation();
    const first = firstVisibleSlot(view.last_slot, this.#slotCount, this.#from);
    const end = firstVisibleSlot(view.last_slot, this.#slotCount, undefined);
    if (first >= end) this.#from = undefined;
    const slots = Array.from({ length: this.#slotCount }, (_, offset) => first + offset);
    const differences = findLogDifferences(view.nodes);
    const leader = findLeader(view);
    const isTall = view.nodes.length <= MAX_TALL_ROWS;
    render(
      html`<table class="logs stage-marks ${isTall ? 'tall' : 'compact'}">
          <caption class="visually-hidden">
            ${this.#texts.caption({ epoch: vocabulary.epoch, slot: vocabulary.slot })}
          </caption>
          <thead>
            <tr>
              <th scope="col">${vocabulary.slot}</th>
              ${slots.map((slot) => html`<th scope="col" class=${differences.has(slot) ? 'differs' : ''}>${slot}</th>`)}
            </tr>
          </thead>
          <tbody>
            ${view.nodes.map((card) => {
              const peer = leader?.node.peers.find((each) => each.node === card.id);
              return html`<tr class=${card.up ? `row-${card.node.mark}` : 'down'}>
                ${this.#nameCell(card, card === leader, first)} ${this.#snapshotCell(card, first, peer)}
                ${slots
                  .filter((slot) => slot >= card.node.first_slot)
                  .map((slot) => this.#slotCell(card, slot, first, peer, differences.get(slot)))}
              </tr>`;
            })}
          </tbody>
        </table>
        ${this.#footer(first, end)}`,
      this.#host,
    );
    if (!this.#isObserved) this.#observeSizes();
    session.showSlotsFrom(this.#from === undefined ? undefined : first);
  }

  /** Shows the slots that contradict each other, once. */
  #scrollToViolation() {
    const { at = -1, claims = [] } = this.#app.session.view.violation ?? {};
    if (this.#shownViolation === at) return;
    this.#shownViolation = at;
    const slots = claims.flatMap(({ slot }) => slot ?? []);
    if (slots.length > 0) this.#from = Math.min(...slots);
  }

  /**
   * @param {NodeCard} card
   * @param {boolean} isLeader
   * @param {number} first
   */
  #nameCell(card, isLeader, first) {
    const { session, selection } = this.#app;
    const { id, node } = card;
    const name = localName(card.name, this.#tag);
    const isSelected = selection?.kind === 'node' && selection.id === id;
    const isContradicting = contradictionOf(session.view, id) !== '';
    const isVoter = node.mark !== 'passive' && node.mark !== 'absent';
    return html`<th scope="row" class=${node.committed < first ? 'commit-line' : ''}>
      <button
        type="button"
        class="name ${isContradicting ? 'contradiction' : ''}"
        aria-pressed=${isSelected}
        title=${this.#texts.server({ name, role: roleOrProblem(card, this.#tag) })}
        @click=${() => this.#app.select(isSelected ? undefined : { kind: 'node', id })}
      >
        ${name}<span class=${isLeader ? '' : 'invisible'}>${icon('leader')}</span>
      </button>
      ${isVoter ? nothing : html`<span class="role-note">${roleName(node.role, this.#tag)}</span>`}
    </th>`;
  }

  /**
   * The slots that a snapshot has replaced, as one block.
   *
   * @param {NodeCard} card
   * @param {number} first the first visible slot
   * @param {Peer | undefined} peer
   */
  #snapshotCell(card, first, peer) {
    const { node } = card;
    const last = node.first_slot - 1;
    const columns = Math.min(last, first + this.#slotCount - 1) - first + 1;
    if (columns < 1) return nothing;
    const vocabulary = vocabularyOf(this.#app);
    const { snapshot } = node;
    const range = last > 1 ? `1–${last}` : '1';
    const texts = this.#texts;
    const name = localName(card.name, this.#tag);
    const details = snapshot
      ? [`${vocabulary.epoch} ${snapshot.epoch.text}`, texts.bytes({ count: snapshot.bytes })]
      : [];
    const title = joinItems([texts.snapshotRange({ name, slot: vocabulary.slot, range }), ...details], this.#tag);
    const marker = (/** @type {'next' | 'matched'} */ kind) => {
      const slot = peer?.[kind] ?? 0;
      if (slot < first || slot >= first + columns) return nothing;
      const left = (100 * (slot - first + 0.5)) / columns;
      return html`<i class="marker ${kind}" .style="left: ${left}%" title=${this.#markerTitle(kind, name)}></i>`;
    };
    return html`<td
      class="snapshot-cell ${node.committed === first + columns - 1 ? 'commit-line' : ''}"
      colspan=${columns}
    >
      <div class="snapshot ${epochClass(snapshot?.epoch)}" title=${title}>
        <b>${range}</b>
        ${columns > 1 ? html`<span class="text">${texts.inSnapshot}</span>` : html`<br /><span class="text">${texts.snapshot}</span>`}
      </div>
      ${marker('next')} ${marker('matched')}
    </td>`;
  }

  /**
   * @param {NodeCard} card
   * @param {number} index
   * @param {number} first the first visible slot
   * @param {Peer | undefined} peer
   * @param {Set<string> | undefined} outliers the digests that differ from the majority
   */
  #slotCell(card, index, first, peer, outliers) {
    const { id, node } = card;
    const name = localName(card.name, this.#tag);
    const { view } = this.#app.session;
    const texts = this.#texts;
    const slot = node.slots.find((each) => each.index === index);
    const contradiction = contradictionOf(view, id, index);
    const classes = [node.committed === index && 'commit-line', contradiction && 'contradiction'];
    const marker = (/** @type {'next' | 'matched'} */ kind) =>
      peer?.[kind] === index ? html`<i class="marker ${kind}" title=${this.#markerTitle(kind, name)}></i>` : nothing;
    const markers = html`${marker('next')} ${marker('matched')}`;
    if (!slot) {
      if (index < node.last_slot) classes.push('gap');
      const endsBefore = index === first && first > 1 && node.last_slot < first;
      const title = contradiction ? texts.contradiction({ fact: rewordValue(contradiction) }) : nothing;
      return html`<td class=${classes.filter(Boolean).join(' ')} title=${title}>
        ${endsBefore ? this.#logEnd(name, node.last_slot) : nothing}${markers}
      </td>`;
    }
    const differs = outliers?.has(slot.digest) ?? false;
    const isRefused = slot.committed && view.refused?.includes(index);
    const isBallot = this.#app.session.vocabulary.epoch === 'ballot';
    const number = slot.epoch.text;
    const epoch = isBallot ? texts.ballot({ number }) : `${vocabularyOf(this.#app).epoch} ${number}`;
    const [line1, line2 = isRefused ? texts.refused : epoch] = slotLines(slot, this.#tag);
    const explain = () => {
      this.#app.select({ kind: 'node', id });
      this.#app.show('causes', { question: `entry ${id} ${index}` });
    };
    return html`<td class=${classes.filter(Boolean).join(' ')}>
      <div
        class="slot ${epochClass(slot.epoch)} ${slot.kind} ${slotClasses(node, slot)} ${differs ? 'differs' : ''}"
        title=${this.#slotTitle(name, node, slot, differs, contradiction)}
        @click=${explain}
      >
        <b class="epoch-only">${slot.epoch.text}</b> <span class="text"><b>${line1}</b><br />${line2}</span>
        <span class="visually-hidden">${slot.committed ? texts.committed : texts.uncommitted}</span>
      </div>
      ${markers}
    </td>`;
  }

  /**
   * @param {string} name
   * @param {NodeCard['node']} node
   * @param {Slot} slot
   * @param {boolean} differs
   * @param {string} contradiction
   */
  #slotTitle(name, node, { index, text, content, epoch, committed }, differs, contradiction) {
    const vocabulary = vocabularyOf(this.#app);
    const texts = this.#texts;
    const command = localWords({ text, content }, { tag: this.#tag }).text;
    const facts = [
      texts.entry({ name, slot: vocabulary.slot, index, command }),
      `${vocabulary.epoch} ${epoch.text}`,
      committed ? texts.committed : texts.uncommitted,
    ];
    if (committed && index > node.committed) facts.push(texts.unaware({ name }));
    if (index <= node.applied) facts.push(texts.applied);
    if (isUnflushed(node, index)) facts.push(texts.unflushed);
    if (differs) facts.push(texts.differs);
    if (contradiction) facts.push(texts.contradiction({ fact: rewordValue(contradiction) }));
    return joinItems(facts, this.#tag);
  }

  /**
   * @param {'next' | 'matched'} kind
   * @param {string} name
   */
  #markerTitle(kind, name) {
    return this.#texts.marker({ index: vocabularyOf(this.#app)[kind], name });
  }

  /**
   * Tells where a log ends that has no visible slot.
   *
   * @param {string} name
   * @param {number} last
   */
  #logEnd(name, last) {
    const { slot, slots } = vocabularyOf(this.#app);
    const texts = this.#texts;
    const title = last > 0 ? texts.endsAt({ name, slot, index: last }) : texts.isEmpty({ log: slots, name });
    return html`<span class="log-end" title=${title}>${last > 0 ? `← ${last}` : texts.empty}</span>`;
  }

  /**
   * @param {number} first the first visible slot
   * @param {number} end the same when following the end
   */
  #footer(first, end) {
    const { committed, next, matched, slot, slots } = vocabularyOf(this.#app);
    const texts = this.#texts;
    const page = Math.max(1, Math.floor(this.#slotCount / 2));
    return html`<div class="row log-footer">
      <p class="note">
        <span><i class="sample dot"></i>${texts.applied}</span>
        <span><i class="sample line"></i>${committed}</span>
        ${
          next
            ? html`<span><i class="sample next"></i>${next}</span>
                <span><i class="sample matched"></i>${matched}</span>`
            : nothing
        }
      </p>
      <div class="log-scroll" role="group" aria-label=${texts.scroll({ log: slots })}>
        ${this.#scrollButton('first', texts.first({ slot }), 1, first === 1)}
        ${this.#scrollButton('lower', texts.earlier({ slot }), first - page, first === 1)}
        ${this.#scrollButton('higher', texts.later({ slot }), first + page, first >= end)}
        ${this.#scrollButton('last', texts.follow({ slot }), undefined, first >= end)}
      </div>
    </div>`;
  }

  /**
   * @param {'first' | 'lower' | 'higher' | 'last'} iconName
   * @param {string} label
   * @param {number | undefined} from
   * @param {boolean} isDisabled the button stays focusable, or it would lose the focus after the last click
   */
  #scrollButton(iconName, label, from, isDisabled) {
    const scroll = () => {
      if (isDisabled) return;
      this.#from = from === undefined ? undefined : Math.max(1, from);
      this.render();
    };
    return html`<button
      type="button"
      class="icon-button"
      aria-label=${label}
      title=${label}
      aria-disabled=${isDisabled ? 'true' : 'false'}
      @click=${scroll}
    >
      ${icon(iconName)}
    </button>`;
  }

  /**
   * Keeps the widths up to date. To read a style or a position during a render would force a layout, which takes long
   * when a large run has just opened.
   */
  #observeSizes() {
    const { signal } = this.#app;
    const [names, slot] = this.#host.querySelectorAll('thead th');
    if (signal.aborted || !slot) return;
    this.#isObserved = true;
    const observer = new ResizeObserver((entries) => {
      for (const { target, contentRect, borderBoxSize } of entries) {
        if (target === this.#host) this.#widths.panel = contentRect.width;
        else if (target === names) this.#widths.names = borderBoxSize[0].inlineSize;
        else this.#widths.slot = borderBoxSize[0].inlineSize;
      }
      this.#updateSlotCount();
    });
    for (const element of [this.#host, names, slot]) observer.observe(element);
    signal.addEventListener('abort', () => observer.disconnect());
  }

  #updateSlotCount() {
    const { panel, names, slot } = this.#widths;
    const isHidden = slot === 0;
    if (isHidden) return;
    const count = Math.max(3, Math.min(MAX_SLOTS, Math.floor((panel - names - 4) / slot)));
    if (count === this.#slotCount) return;
    this.#slotCount = count;
    this.render();
  }
}

/**
 * @param {NodeCard['node']} node
 * @param {number} index
 */
const isUnflushed = ({ durable }, index) => durable !== undefined && index > durable;

/**
 * As on the stage, an entry is solid once it is committed, even if the node does not know that.
 *
 * @param {NodeCard['node']} node
 * @param {Slot} slot
 */
function slotClasses(node, { index, committed }) {
  const classes = [committed ? 'committed' : 'uncommitted'];
  if (index <= node.applied) classes.push('applied');
  if (isUnflushed(node, index)) classes.push('unflushed');
  return classes.join(' ');
}

/** A cell is as wide as the names of three servers. Its tooltip has the whole text. */
const MAX_LINE_LETTERS = 8;

/**
 * The text of a slot: its command, or the members in two lines if they fit.
 *
 * @param {Slot} slot
 * @param {string} tag
 */
function slotLines(slot, tag) {
  const { text, lines, labels } = localWords(frameEntry(slot), { tag });
  if (!lines) return [text];
  const [, word] = labels;
  return lines.every((line) => lengthOf(line) <= MAX_LINE_LETTERS) ? lines : [word];
}
