// Break it: the visitor switches off a rule, and watches a run in which a guarantee fails without it.

import { html, nothing, render } from 'lit-html';
import { joinSentences } from '../../core/model/punctuation.js';
import { hasTypedLogs } from '../../core/session/typed-logs.js';
import { replaceOptions } from '../../core/widgets/address.js';
import { withCode } from '../../core/widgets/code.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { loadBreakStyles } from '../../core/widgets/styles.js';
import { continueWithout, restartWithout } from './bug-runs.js';
import { hasRecordedRun, localRunTitle } from './counterexample.js';
import { RuleList } from './rule-list.js';
import { listRules, ruleLabel, rulesOffIn } from './rules.js';
import { RunChooser } from './run-chooser.js';
import { METHODS, methodSelect, searchButton, searchOptions } from './search-form.js';
import { backgroundProgress, searchProgress } from './search-progress.js';
import { Search } from './search.js';
import { breakTexts } from './texts.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../story/surroundings.js').Page} Page */
/** @typedef {import('./rules.js').Rule} Rule */

/** @typedef {import('./search.js').Method | 'hand'} Mode */

/** @type {Mode[]} */
const MODES = [...METHODS, 'hand'];
/** @type {Mode} */
const DEFAULT_MODE = 'fuzz';

/**
 * @param {App} app
 * @param {Page} page
 */
export async function openBreak(app, page) {
  await loadBreakStyles();
  return new BreakView(app, page);
}

class BreakView {
  #app;
  #page;
  #root = Object.assign(document.createElement('div'), { className: 'break' });
  #rules;
  #list;
  #search;
  #runChooser;
  /** @type {Mode} */
  #mode = DEFAULT_MODE;
  /** Whether a rule stays off when the next one is switched off. */
  #allowsSeveral = false;
  /**
   * The last run with typed logs that the visitor has brought. A search can replace it, so its branch is kept.
   *
   * @type {{ runId: number, branch: import('../../core/session/saved-session.js').BranchText } | undefined}
   */
  #typedRun;

  /**
   * @param {App} app
   * @param {Page} page
   */
  constructor(app, page) {
    this.#app = app;
    this.#page = page;
    this.#rules = listRules(app.session.wasm);
    this.#list = new RuleList(() => this.#render(), app.language);
    this.#search = new Search(app, () => {
      this.#runChooser.update();
      this.#render();
    });
    this.#runChooser = new RunChooser(app, page.stage, this.#search, () => this.#render());
    this.#root.hidden = true;
    document.querySelector('.stage-page')?.before(this.#root);
    app.subscribe(() => this.#follow());
    app.addPanel('search', (request) => this.#takeRequest(request));
    // The browser may keep the page for Forward, with its workers.
    addEventListener('pagehide', () => this.#end());
  }

  get #texts() {
    return breakTexts(this.#app.language.tag).view;
  }

  /** The title of the run in the reader's language, if Break it has given it one. */
  get runTitle() {
    const { session, language } = this.#app;
    return localRunTitle(session, rulesOffIn(this.#rules, session), language.tag);
  }

  /** @param {boolean} isVisible */
  setVisible(isVisible) {
    const wasVisible = !this.#root.hidden;
    if (isVisible === wasVisible) return;
    this.#root.hidden = !isVisible;
    this.#page.stage.playback.keepsRunning = false;
    if (!isVisible) return this.#end();
    this.#page.showStage(true);
    this.#openAddress();
    // The header's link loads the page anew, which leaves the focus nowhere.
    if (document.activeElement === document.body) this.#focus('h2');
  }

  /** Searches without the rules that the address names, unless a link or a reload has brought a run. */
  #openAddress() {
    const { session } = this.#app;
    // Once the page is ready, the visitor comes from another view, whose run stays.
    const query = new URLSearchParams(document.documentElement.dataset.ready ? '' : location.search);
    const mode = MODES.find((name) => name === query.get('mode'));
    if (mode) this.#choose(mode);
    const names = (query.get('bug') ?? '').split(' ').filter(Boolean);
    const named = this.#rules.filter(({ name }) => names.includes(name));
    // A cluster runs one protocol, so bugs of other protocols than the first one's are left out.
    const off = named.filter(({ protocol }) => protocol === named[0].protocol);
    const hasRun = session.scenario.lines.length > 0 || !session.isUnchanged;
    const isBrought = location.hash.startsWith('#v') || session.origin.stage !== undefined;
    const isOfAddress = isBrought || off.every(({ name }) => session.activeBugs.includes(name));
    if (off.length > 0 && !(hasRun && isOfAddress)) this.#switchTo(off);
    else this.#adoptRun();
    const unknown = names.find((name) => name !== 'none' && !named.some((rule) => rule.name === name));
    if (unknown) this.#app.setFeedback('bugs', this.#texts.unknownBug({ name: unknown }));
  }

  /**
   * Continues what the visitor has asked for in the Lab.
   *
   * @param {import('../../core/session/panels.js').SearchRequest} request
   */
  #takeRequest({ mode, bug, invariant }) {
    const search = this.#search;
    this.#choose(mode === 'explore' ? 'here' : 'fuzz');
    if (invariant !== undefined) search.chooseBound('invariant', invariant);
    if (!bug) /** @type {HTMLDetailsElement} */ (this.#root.querySelector('details')).open = true;
    else if (mode === 'explore') this.#runChooser.playWhenFound(() => search.start());
    else this.#switchTo(search.rules);
    this.#focus('.search-button');
  }

  /** A file or a link can open another run, and a step can inject a bug or take it back. */
  #follow() {
    const { session } = this.#app;
    if (this.#root.hidden || session.isTravelling) return;
    if (this.#runChooser.isForeignRun) return this.#adoptRun();
    if (this.#changesRun) this.#setOff(rulesOffIn(this.#rules, session));
    this.#render();
  }

  #adoptRun() {
    this.#search.end();
    this.#setOff(rulesOffIn(this.#rules, this.#app.session));
    if (hasTypedLogs(this.#app.session)) this.#keepTypedRun();
    this.#runChooser.adopt();
  }

  #keepTypedRun() {
    const { session } = this.#app;
    this.#typedRun = { runId: session.runId, branch: session.saveBranch() };
    // Two modes start a new cluster, and exploring from here hardly ever ends with the five servers of an exercise.
    if (!this.#changesRun) this.#choose('hand');
  }

  /** Whether the switches act on the run on the stage, which then stays. */
  get #changesRun() {
    return this.#mode === 'here' || this.#mode === 'hand';
  }

  /** @param {Rule[]} off */
  #setOff(off) {
    this.#search.rules = off;
    const protocol = off[0]?.protocol ?? this.#app.session.vocabulary.protocol;
    const bug = off.map(({ name }) => name).join(' ') || undefined;
    replaceOptions({ bug, protocol: protocol === this.#app.session.protocols[0].protocol ? undefined : protocol });
  }

  /**
   * @param {Rule} rule
   * @param {boolean} isOff
   */
  #switch(rule, isOff) {
    const others = this.#search.rules.filter((other) => other !== rule && other.protocol === rule.protocol);
    if (!isOff) return this.#switchTo(others);
    this.#switchTo(this.#allowsSeveral ? [...others, rule] : [rule]);
    this.#showStage();
  }

  /** @param {Rule[]} off */
  #switchTo(off) {
    const search = this.#search;
    this.#end();
    this.#app.setFeedback('bugs');
    this.#setOff(off);
    if (off.length > 0) search.suggestBounds(off[off.length - 1]);
    if (!this.#changesRun) return void this.#runChooser.begin();
    const isExplored = this.#mode === 'here' && off.length > 0;
    const isApplied = continueWithout(this.#app, off, { isExplored });
    if (isApplied && isExplored) this.#runChooser.playWhenFound(() => search.start());
  }

  /** @param {Mode} mode */
  #choose(mode) {
    const search = this.#search;
    this.#mode = mode;
    replaceOptions({ mode: mode === DEFAULT_MODE ? undefined : mode });
    if (mode !== 'hand') search.method = mode;
    if (mode === 'here') this.#page.stage.playback.pauseNow();
    if (search.rules.length > 0) search.suggestBounds(search.rules[search.rules.length - 1]);
    this.#end();
  }

  #end() {
    this.#search.end();
    this.#runChooser.cancel();
    this.#render();
  }

  /** On a phone the rules lie below the stage. */
  #showStage() {
    scrollTo({ top: 0, behavior: prefersStillness() ? 'auto' : 'smooth' });
  }

  // ------------------------------------------------------------------------------------------------ drawing

  #render() {
    const search = this.#search;
    const root = this.#root;
    const isUnbroken = search.rules.length === 0 && !search.subject && !search.error && !this.#changesRun;
    root.toggleAttribute('data-unbroken', isUnbroken);
    root.toggleAttribute('data-waits', this.#runChooser.isWaiting);
    const focused = document.activeElement;
    const hadFocus = root.contains(focused);
    const modeSelect = methodSelect(MODES, this.#mode, (mode) => this.#choose(mode), search.tag);
    render(
      html`<section class="break-strip break-row search-progress" aria-label=${this.#texts.search} tabindex="-1">
          ${this.#strip()}
        </section>
        <section class="break-side" aria-label=${this.#texts.rules}>
          <div class="break-panel">${this.#switches()}${this.#options()}</div>
          <div class="break-row">${modeSelect}${this.#button()}</div>
        </section>`,
      root,
    );
    // “Play it” and “Resume” go away when they are pressed.
    if (hadFocus && !focused?.isConnected) this.#focus('.break-strip');
  }

  /** @param {string} selector */
  #focus(selector) {
    /** @type {HTMLElement} */ (this.#root.querySelector(selector)).focus({ preventScroll: true });
  }

  #strip() {
    const search = this.#search;
    const runChooser = this.#runChooser;
    const error = this.#app.feedback('bugs');
    if (error) return html`<span class="error" role="alert">${withCode(error)}</span>`;

    // The search has the strip to itself, unless the run on the stage needs a label.
    const runLabel = this.#describeShownRun();
    const drawProgress = runLabel ? backgroundProgress : searchProgress;
    const hasSearch = search.subject || search.error;
    const status = hasSearch ? drawProgress(search) : html`<span>${this.#hint()}</span>`;
    if (!runLabel) return status;

    const offer = html`<button type="button" @click=${() => runChooser.playFound()}>${this.#texts.playFound}</button>`;
    return html`<strong role="status">${runLabel}</strong>
      <span class="break-row strip-aside">${status}${runChooser.hasOffer ? offer : nothing}</span>`;
  }

  /** Undefined unless the run on the stage could be mistaken for the one that the search works on. */
  #describeShownRun() {
    const { session } = this.#app;
    const isChanged = session.view.timeline.undo !== undefined;
    if (hasRecordedRun(session)) return isChanged ? this.#texts.changedRecorded : this.#texts.watchingRecorded;
    return this.#runChooser.showsEarlierFind ? this.#texts.watchingEarlier : undefined;
  }

  #hint() {
    const { rules, tag } = this.#search;
    if (this.#mode === 'hand') return this.#texts.byHand;
    if (this.#mode === 'here') return this.#texts.fromHere;
    return this.#texts.rulesOff({ count: rules.length, rule: rules[0] && ruleLabel(rules[0], tag) });
  }

  #switches() {
    const { protocol } = this.#app.session.vocabulary;
    const rules = this.#rules.filter((rule) => !this.#changesRun || rule.protocol === protocol);
    const onSwitch = this.#switch.bind(this);
    const check = (/** @type {MouseEvent} */ event) => {
      if (!event.ctrlKey && !event.metaKey && this.#app.show('check')) event.preventDefault();
    };
    const notes = [];
    if (this.#mode !== 'hand') notes.push(this.#texts.searchFinds);
    if (!this.#allowsSeveral) notes.push(this.#texts.onlyOne);
    return html`<h2 tabindex="-1">${this.#texts.heading}</h2>
      <p class="muted">${joinSentences(notes, this.#search.tag)}</p>
      ${this.#typedLogsNote()}
      ${this.#list.template(
        { rules, off: this.#search.rules, onSwitch },
        html`<a href="?check" @click=${check}>${this.#texts.checkHistory}</a>`,
      )}`;
  }

  /** Says what a switch does to typed logs, and offers the way back once their run has been replaced. */
  #typedLogsNote() {
    if (!this.#typedRun) return nothing;
    const { runId, branch } = this.#typedRun;
    const texts = this.#texts.typedLogs;
    if (runId === this.#app.session.runId) {
      const note = this.#changesRun ? texts.kept : texts.dropped;
      return html`<p role="status">${note}</p>`;
    }
    const reopen = () => this.#app.open('bugs', branch.text, { isPaused: true, byHand: branch.byHand });
    return html`<p><button type="button" @click=${reopen}>${texts.back}</button></p>`;
  }

  #options() {
    const toggle = () => {
      this.#allowsSeveral = !this.#allowsSeveral;
      this.#render();
    };
    return html`<details>
      <summary>${this.#texts.options}</summary>
      <label><input type="checkbox" @change=${toggle} /> ${this.#texts.several}</label>
      ${this.#mode === 'hand' ? nothing : searchOptions(this.#search, `${this.#app.id}-break`)}
    </details>`;
  }

  #button() {
    const restart = () => restartWithout(this.#app, this.#search.rules);
    if (this.#mode === 'hand') return html`<button type="button" @click=${restart}>${this.#texts.restart}</button>`;
    return searchButton(this.#search, (startSearch) => {
      this.#runChooser.playWhenFound(startSearch);
      this.#showStage();
    });
  }
}
