// The rules with their switches, in groups. A rule that is off says what the servers do now, and can show its code.

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { repeat } from 'lit-html/directives/repeat.js';
import { bugSentence, whereSeen } from '../../core/texts/bugs.js';
import { guaranteeName } from '../../core/texts/violations.js';
import { citation } from '../why/citation.js';
import { factList } from './facts.js';
import { ruleLabel } from './rules.js';
import { breakTexts } from './texts.js';
import { asClause } from './words.js';

/** @typedef {import('./rules.js').Rule} Rule */

/**
 * @typedef {object} Switches
 * @property {Rule[]} rules
 * @property {Rule[]} off
 * @property {(rule: Rule, isOff: boolean) => void} onSwitch
 * @property {(rule: Rule) => unknown} [buttons] below a rule that is off
 */

/**
 * A checkbox reacts only to Space, but people expect Enter to work on a switch, too.
 *
 * @param {KeyboardEvent} event
 */
function toggleOnEnter({ key, repeat: isHeld, currentTarget }) {
  if (key === 'Enter' && !isHeld) /** @type {HTMLElement} */ (currentTarget).click();
}

export class RuleList {
  #onChange;
  #language;
  #showsAll = false;
  /** Shows only the rules that protect this guarantee; empty shows all. */
  #guarantee = '';
  #showsCode = false;
  /** The rules that have been off since the list last changed. @type {Set<Rule>} */
  #touched = new Set();

  /**
   * @param {() => void} onChange
   * @param {import('../../core/texts/languages.js').Language} language
   */
  constructor(onChange, language) {
    this.#onChange = onChange;
    this.#language = language;
  }

  get #tag() {
    return this.#language.tag;
  }

  get #texts() {
    return breakTexts(this.#tag).list;
  }

  /**
   * @param {Switches} switches
   * @param {unknown} [link] stands next to the button that shows all rules
   */
  template(switches, link) {
    const { rules, off } = switches;
    const hasShortList = rules.some(({ isFirst }) => isFirst);
    const showsAll = this.#showsAll || !hasShortList;
    if (!rules.some(({ breaks }) => breaks === this.#guarantee)) this.#guarantee = '';
    const isListed = (/** @type {Rule} */ { isFirst, breaks }) =>
      showsAll ? [breaks, ''].includes(this.#guarantee) : isFirst;
    // A rule that goes away when it is switched on would take the focus with it.
    for (const rule of off) this.#touched.add(rule);
    const shown = rules.filter((rule) => isListed(rule) || this.#touched.has(rule));
    const toggleAll = () => this.#relist(() => (this.#showsAll = !showsAll));
    const all = html`<button type="button" class="link" aria-expanded=${showsAll} @click=${toggleAll}>
      ${showsAll ? this.#texts.fewer : this.#texts.all({ count: rules.length })}
    </button>`;
    const groups = [...new Set(shown.map(({ group }) => group))];
    return html`${showsAll ? this.#filter(rules) : nothing}
      ${repeat(groups, String, (name) => this.#group(name, shown, switches))}
      <p class="switch-links">${hasShortList ? all : nothing}${link}</p>`;
  }

  /** @param {() => unknown} change of which rules are listed */
  #relist(change) {
    change();
    this.#touched.clear();
    this.#onChange();
  }

  /** @param {Rule[]} rules */
  #filter(rules) {
    const choose = (/** @type {Event} */ { currentTarget }) =>
      this.#relist(() => (this.#guarantee = /** @type {HTMLSelectElement} */ (currentTarget).value));
    return html`<label
      >${this.#texts.filter}
      <select @change=${choose}>
        ${['', ...new Set(rules.map(({ breaks }) => breaks))].map(
          (name) =>
            html`<option value=${name} .selected=${live(name === this.#guarantee)}>
              ${name === '' ? this.#texts.anyGuarantee : guaranteeName(name, this.#tag)}
            </option>`,
        )}
      </select></label
    >`;
  }

  /**
   * @param {string} name
   * @param {Rule[]} shown
   * @param {Switches} switches
   */
  #group(name, shown, switches) {
    /** @type {Record<string, string | undefined>} */
    const legends = breakTexts(this.#tag).groups;
    return html`<fieldset class="switch-group">
      <legend>${legends[name] ?? name}</legend>
      ${repeat(
        shown.filter(({ group }) => group === name),
        (rule) => rule.name,
        (rule) => this.#rule(rule, switches),
      )}
    </fieldset>`;
  }

  /**
   * @param {Rule} rule
   * @param {Switches} switches
   */
  #rule(rule, { off, onSwitch, buttons }) {
    const isOff = off.includes(rule);
    return html`<div class="switched-rule ${isOff ? 'off' : ''}" data-name=${rule.name}>
      <label
        >${ruleLabel(rule, this.#tag)}
        <input
          type="checkbox"
          role="switch"
          .checked=${live(!isOff)}
          @change=${() => onSwitch(rule, !isOff)}
          @keydown=${toggleOnEnter}
      /></label>
      ${isOff ? html`${this.#explanation(rule)}${buttons?.(rule)}` : nothing}
    </div>`;
  }

  /** @param {Rule} rule */
  #explanation(rule) {
    const toggle = () => {
      this.#showsCode = !this.#showsCode;
      this.#onChange();
    };
    const sentence = bugSentence(rule.name, this.#tag) ?? asClause(rule.sentence);
    return html`<p>${this.#texts.now({ sentence })}</p>
      <p>
        ${citation(rule.section, this.#language)} ·
        <button type="button" class="link" aria-expanded=${this.#showsCode} @click=${toggle}>
          ${this.#showsCode ? this.#texts.hideCode : this.#texts.showCode}
        </button>
      </p>
      ${this.#showsCode ? codeOf(rule, this.#tag) : nothing}`;
  }
}

/**
 * @param {Rule} rule
 * @param {string} tag
 */
function codeOf(rule, tag) {
  const { right, wrong, breaks, needs, with: settings } = rule;
  const { facts, needs: needTexts, needsNothing, needsBoth } = breakTexts(tag).list;
  const needed = needs.map((need) => needTexts[need] ?? need);
  return factList([
    [facts.right, html`<code>${right}</code>`],
    [facts.wrong, html`<code class="failed">${wrong}</code>`],
    [facts.breaks, guaranteeName(breaks, tag)],
    [facts.needs, needed.length > 0 ? needed.reduce((first, second) => needsBoth({ first, second })) : needsNothing],
    [facts.options, settings.map(([name, value]) => `${name} = ${value}`).join(', ')],
    [facts.seenIn, whereSeen(rule, tag)],
  ]);
}
