// The rules of Raft, with the one that the last event has fired.

import { RulesPanel } from '../../rules/panel.js';
import { readReport } from '../../rules/report.js';
import { texts } from '../../rules/texts/en.js';

export class LabRulesPanel {
  #app;
  #panel;
  /** Identifies the event of the report. */
  #hash = '';
  /** @type {import('../../rules/report.js').Report | undefined} */
  #report;

  /** @param {HTMLElement} host @param {import('../../app/app.js').App} app */
  constructor(host, app) {
    this.#app = app;
    this.#panel = new RulesPanel(host, texts);
    host.classList.add('rules-tab');
  }

  render() {
    const { session, player } = this.#app;
    const { hash, rules } = session.view;
    if (hash !== this.#hash) [this.#hash, this.#report] = [hash, readReport(rules)];
    const isRaft = session.vocabulary.protocol === 'raft';
    this.#panel.show({ report: this.#report, isRaft, isResting: !player.clock.isPlaying });
  }
}
