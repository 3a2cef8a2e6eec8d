// The rules of Raft, with the one that fired last.

import { RulesPanel } from '../../why/panel.js';
import { readReport } from '../../why/report.js';

export class LabRulesPanel {
  #app;
  #stage;
  #panel;
  /** Identifies the event that was read last. */
  #hash = '';
  #jumpId = 0;
  /** Whether that event has fired no rule, as when a write reaches the disk. */
  #isEarlier = false;
  /** @type {import('../../why/report.js').Report | undefined} */
  #report;

  /**
   * @param {HTMLElement} host
   * @param {import('../../../core/session/app.js').App} app
   * @param {import('../../story/player.js').StoryPlayer} [stage]
   */
  constructor(host, app, stage) {
    this.#app = app;
    this.#stage = stage;
    this.#panel = new RulesPanel(host, app.language.tag);
    host.classList.add('rules-tab');
  }

  render() {
    const { session, player } = this.#app;
    const { hash, rules } = session.view;
    if (hash !== this.#hash) {
      const report = readReport(rules);
      this.#isEarlier = !report && this.#jumpId === session.jumpId && this.#report !== undefined;
      if (!this.#isEarlier) this.#report = report;
    }
    this.#hash = hash;
    this.#jumpId = session.jumpId;
    const isRaft = session.vocabulary.protocol === 'raft';
    const isRunning = this.#stage?.isVisible ? this.#stage.playback.isRunning : player.isPlaying;
    this.#panel.show({ report: this.#report, isRaft, isEarlier: this.#isEarlier, isResting: !isRunning });
  }
}
