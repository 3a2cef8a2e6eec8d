// The panel beside a test run, with four pages: the finding, the messages of the scene, the diagram and the rules.

import { html, nothing, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { Diagram } from '../../views/diagram/diagram.js';
import { RulesPanel } from '../../views/why/panel.js';
import { plainText } from '../../core/texts/plain-text.js';
import { commandPart, findingPart, messageList } from './finding.js';
import { TestScenes } from './test-scenes.js';

const PAGES = ['Finding', 'Messages', 'Diagram', 'Rules'];
/** With more scenes than this, their marks above the buttons would be too small to click. */
const MAX_TRACK = 60;

export class SidePanel {
  #root;
  #player;
  #run;
  #outline;
  #page = PAGES[0];
  /** The index of the finding that is told. */
  #finding = 0;
  #hosts = { diagram: document.createElement('div'), rules: document.createElement('div') };
  #rules = new RulesPanel(this.#hosts.rules, 'en');
  #diagram;

  /**
   * @param {HTMLElement} root
   * @param {import('../../views/story/player.js').StoryPlayer} player
   * @param {{ run: import('./test-scenes.js').TestRun, outline: import('./test-scenes.js').TestOutline }} file
   * @param {AbortSignal} signal
   */
  constructor(root, player, { run, outline }, signal) {
    this.#root = root;
    this.#player = player;
    this.#run = run;
    this.#outline = outline;
    this.#diagram = this.#createDiagram(signal);
    player.setBar({ track: () => (this.#scenes.total > MAX_TRACK ? nothing : undefined) });
    this.#tell(0);
    const unsubscribe = player.subscribe(() => this.#render());
    signal.addEventListener('abort', unsubscribe);
  }

  get #scenes() {
    return /** @type {TestScenes} */ (this.#player.scenes);
  }

  /**
   * During a motion, the first key would only end that.
   *
   * @param {TestScenes} scenes
   */
  async #showAtRest(scenes) {
    this.#player.playback.stopAfterScene();
    await this.#player.open(scenes);
    this.#player.finishMotion();
  }

  /**
   * Plays the proof of a finding, or else the whole run.
   *
   * @param {number} [index]
   */
  #tell(index) {
    const finding = index === undefined ? undefined : this.#outline.findings[index];
    this.#finding = index ?? this.#finding;
    this.#showAtRest(new TestScenes(this.#run, this.#outline, finding && index));
    const { certain, text = '', rule } = this.#outline.findings[this.#finding] ?? {};
    const lit = rule?.figure_2;
    const outcomes = new Map(lit ? [[lit, { hasFired: true, deviates: certain, lines: [] }]] : []);
    const sentence = lit ? plainText(text) : 'No finding of this run is about a single rule of Figure 2.';
    const lighting = { outcomes, lit, sentence, notes: [], isRoutine: false };
    this.#rules.show({ lighting, isRaft: true, isResting: true });
  }

  #wholeRunSwitch() {
    if (this.#outline.findings.length === 0) return nothing;
    const isWhole = this.#scenes.finding === undefined;
    const toggle = () => this.#tell(isWhole ? this.#finding : undefined);
    return html`<label><input type="checkbox" .checked=${live(isWhole)} @change=${toggle} />Whole run</label>`;
  }

  /** @param {AbortSignal} signal */
  #createDiagram(signal) {
    const player = this.#player;
    const run = this.#run;
    const playhead = { step: 0, time: 0, end: this.#outline.steps, isMoving: false, heads: [] };
    const [start] = run.moment(0).views;
    // This is all that the diagram needs of a running cluster.
    const session = {
      runId: 0,
      isReal: true,
      view: { ...start, nodes: [...start.nodes, { id: start.clients[0].id, name: 'a client' }] },
      vocabulary: { epoch: 'term' },
      query: (/** @type {(core: unknown) => unknown} */ read) => read(run),
    };
    const app = /** @type {any} */ ({ session, load: (/** @type {() => unknown} */ work) => work() });
    const seek = (/** @type {number} */ step) => {
      this.#scenes.goToStep(step);
      return this.#showAtRest(this.#scenes);
    };
    const { language } = player;
    const diagram = new Diagram(this.#hosts.diagram, { app, language, signal, playhead: () => playhead, seek });
    const stop = player.watch(({ frame }) => {
      Object.assign(playhead, { step: frame.step, time: frame.time, heads: frame.nodes });
      if (frame === this.#scenes.current.frames.at(-1)) diagram.light();
      else diagram.deselect();
    });
    signal.addEventListener('abort', stop);
    return diagram;
  }

  #findingPage() {
    const { findings, command } = this.#outline;
    const choice = (/** @type {unknown} */ _, /** @type {number} */ index) =>
      html`<button type="button" aria-pressed=${index === this.#finding} @click=${() => this.#tell(index)}>
        Finding ${index + 1}
      </button>`;
    const finding = findings[this.#finding];
    return [
      findings.length > 1 ? html`<p class="links">${findings.map(choice)}</p>` : nothing,
      finding ? findingPart(finding, this.#scenes.shownSteps) : html`<h2>This run has no finding.</h2>`,
      commandPart(command),
    ];
  }

  #messagesPage() {
    const { messages } = this.#scenes;
    return html`<h2>${messages.length > 0 ? 'The messages of this scene' : 'This scene has no messages.'}</h2>
      ${messageList(messages)}`;
  }

  #render() {
    const tab = (/** @type {string} */ name) => {
      const open = () => {
        this.#page = name;
        this.#render();
        this.#diagram.update();
      };
      return html`<button type="button" aria-pressed=${name === this.#page} @click=${open}>${name}</button>`;
    };
    const text = (/** @type {unknown} */ content) => html`<div class="side-text">${content}</div>`;
    const contents = [text(this.#findingPage()), text(this.#messagesPage()), this.#hosts.diagram, this.#hosts.rules];
    render(
      html`<div class="side-pages">${PAGES.map(tab)}${this.#wholeRunSwitch()}</div>
        ${PAGES.map((name, at) => html`<div class="side-page" ?hidden=${name !== this.#page}>${contents[at]}</div>`)}`,
      this.#root,
    );
  }
}
