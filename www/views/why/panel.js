// The panel "The rules": a map of all rules of Figure 2, one open section, and a sentence about the step.
//
// While a run moves, only lights and values change: each has its fixed room, and the open section stays. At rest, the
// section of the lit rule opens.

import { html, nothing, render } from 'lit-html';
import { epochClass } from '../../core/model/epoch-colors.js';
import { joinSentences, spaceAfter } from '../../core/model/punctuation.js';
import { ARRAYS, NUMBERED, SECTIONS, STATE, TWO_LINES, light } from './figure-2.js';
import { rulesTexts } from './texts.js';

/** @typedef {import('./figure-2.js').Texts} Texts */
/** @typedef {import('./figure-2.js').Lighting} Lighting */

/**
 * @typedef {object} Shown
 * @property {import('./report.js').Report} [report]
 * @property {Lighting} [lighting] in place of a report, for a program that reports nothing
 * @property {boolean} [isHidden] whether the lights wait for the answer to a question
 * @property {boolean} isRaft
 * @property {boolean} isResting
 * @property {boolean} [isEarlier] whether the report is of an earlier step, because no rule has fired since
 */

/**
 * A line of values; see figure-2.js.
 *
 * @param {string} line
 */
export const values = (line) =>
  line.split(/(\*.*?\*|\{\d+\})/).map((part) => {
    const inner = part.slice(1, -1);
    if (part.startsWith('{')) return html`<b class="rule-term ${epochClass({ number: Number(inner) })}">${inner}</b>`;
    return part.startsWith('*') ? html`<b>${inner}</b>` : part;
  });

/**
 * @param {string} rule
 * @param {Lighting} [lighting]
 */
function classOf(rule, lighting) {
  const outcome = lighting?.outcomes.get(rule);
  if (!outcome) return '';
  const marks = [rule === lighting?.lit && 'is-lit', outcome.deviates && 'deviates'];
  return [outcome.hasFired ? 'has-fired' : 'is-checked', ...marks].filter(Boolean).join(' ');
}

export class RulesPanel {
  #host;
  #tag;
  #texts;
  #open = 'appendEntries';
  /** @type {Shown} */
  #shown = { isRaft: true, isResting: true };
  /** The report whose section has opened. The reader can then choose another. @type {Shown['report'] | Lighting} */
  #followed;
  /** @type {string | undefined} */
  #lit;

  /**
   * @param {HTMLElement} host
   * @param {string} tag of a language
   */
  constructor(host, tag) {
    this.#host = host;
    this.#tag = tag;
    this.#texts = rulesTexts(tag);
    // A panel can be filled before it is in the document.
    new ResizeObserver(() => this.#revealLit()).observe(host);
  }

  /** @param {Shown} shown */
  show(shown) {
    this.#shown = shown;
    const { report, isResting } = shown;
    const lighting = report ? light(report, this.#tag) : shown.lighting;
    const source = report ?? lighting;
    const follows = (isResting || !this.#followed) && source !== this.#followed;
    if (follows) {
      this.#followed = source;
      const sections = Object.entries({ ...SECTIONS, state: ['state'] });
      this.#open = sections.find(([, rules]) => rules.includes(lighting?.lit ?? ''))?.[0] ?? this.#open;
    }
    render(this.#template(lighting), this.#host);
    if (follows || lighting?.lit !== this.#lit) this.#revealLit();
    this.#lit = lighting?.lit;
  }

  /** `scrollIntoView` would also move the page around a figure. */
  #revealLit() {
    const lit = /** @type {HTMLElement | null} */ (this.#host.querySelector('li.is-lit'));
    const list = lit?.closest('.rules-open');
    if (lit && list) list.scrollTop = Math.min(lit.offsetTop, lit.offsetTop + lit.offsetHeight - list.clientHeight + 4);
    // On a phone the sections stand in one row, which scrolls.
    const open = /** @type {HTMLElement | null} */ (this.#host.querySelector('.rules-map [aria-pressed="true"]'));
    const map = open?.parentElement;
    if (open && map) map.scrollLeft = open.offsetLeft + (open.offsetWidth - map.clientWidth) / 2;
  }

  /** @param {Lighting} [lighting] */
  #template(lighting) {
    const texts = this.#texts;
    const { report, isRaft, isResting, isEarlier, isHidden } = this.#shown;
    const withoutLight = isHidden ? texts.hidden : texts.noRule;
    return html`<div class="rules ${isResting ? '' : 'is-running'}">
      <p class="rules-title"><strong>${texts.title}</strong> <span>${texts.source}</span></p>
      ${this.#allRules(lighting)}
      <div class="rules-step">
        <div>
          ${isEarlier ? texts.earlier : nothing}<b>${report?.from ? `${report.from} → ` : ''}${report?.node}</b>
        </div>
        <p aria-live=${isResting ? 'polite' : 'off'}>
          ${lighting?.sentence ?? (isRaft ? withoutLight : texts.notRaft)}
        </p>
      </div>
    </div>`;
  }

  /** @param {Lighting} [lighting] */
  #allRules(lighting) {
    const texts = this.#texts;
    const notes = lighting?.notes ?? [];
    const noteText = spaceAfter(texts.beyond) + joinSentences(notes, this.#tag);
    return html`<div class="rules-map">
        ${Object.entries({ ...SECTIONS, state: [] }).map(([name, rules]) => this.#button(name, rules, lighting))}
      </div>
      <div class="rules-open scroll" tabindex="0" role="group" aria-label=${this.#titleOf(this.#open)}>
        ${this.#open === 'state' ? this.#state(lighting) : this.#rules(lighting)}
        ${notes.length > 0 ? html`<p class="rules-notes"><b>${texts.beyond}</b>${noteText}</p>` : nothing}
      </div>`;
  }

  /** @param {string} section */
  #titleOf(section) {
    /** @type {Record<string, string>} */
    const titles = this.#texts.sections;
    return titles[section];
  }

  /**
   * A section with a light for each of its rules.
   *
   * @param {string} name
   * @param {string[]} rules
   * @param {Lighting} [lighting]
   */
  #button(name, rules, lighting) {
    const open = () => {
      this.#open = name;
      this.show(this.#shown);
    };
    const dot = (/** @type {string} */ rule, /** @type {number} */ at) =>
      html`<i class=${classOf(rule, lighting)}>${NUMBERED.includes(name) ? at + 1 : ''}</i>`;
    return html`<button type="button" aria-pressed=${name === this.#open} @click=${open}>
      ${this.#titleOf(name)}<span aria-hidden="true">${rules.map(dot)}</span>
    </button>`;
  }

  /**
   * The rules of the open section.
   *
   * @param {Lighting} [lighting]
   */
  #rules(lighting) {
    const texts = this.#texts;
    const rules = SECTIONS[/** @type {keyof typeof SECTIONS} */ (this.#open)];
    /** @type {Record<string, string>} */
    const wordings = texts.rules;
    const item = (/** @type {string} */ rule, /** @type {number} */ at) => {
      const outcome = lighting?.outcomes.get(rule);
      const state = outcome && (outcome.hasFired ? texts.fired : texts.checked);
      return html`<li class="rule ${classOf(rule, lighting)}" aria-current=${rule === lighting?.lit ? 'step' : nothing}>
        <i>${NUMBERED.includes(this.#open) ? at + 1 : ''}</i>
        <span class="rule-text">${wordings[rule]}</span>
        <span class="rule-values ${TWO_LINES.includes(rule) ? 'two-lines' : ''}">
          ${state ? html`<span class="rule-state">${state}</span>` : nothing}
          ${outcome?.lines.map((line) => html`<span>${values(line)}</span>`)}
        </span>
      </li>`;
    };
    return html`<ul>
      ${rules.map(item)}
    </ul>`;
  }

  /**
   * Only a real program can light what must be on disk, by forgetting it.
   *
   * @param {Lighting} [lighting]
   */
  #state(lighting) {
    const texts = this.#texts;
    const define = (/** @type {keyof Texts['variables']} */ name) => [
      html`<dt>${ARRAYS.includes(name) ? `${name}[]` : name}</dt>`,
      html`<dd>${texts.variables[name]}</dd>`,
    ];
    return STATE.map(
      ({ place, variables }) =>
        html`<div class=${place === 'disk' ? classOf('state', lighting) : ''}>
          <p class="rules-place">${texts.places[place]}</p>
          <dl>${variables.map(define)}</dl>
        </div>`,
    );
  }
}
