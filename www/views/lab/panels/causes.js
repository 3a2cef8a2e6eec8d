// The causes in the Lab, where the list of events and the timeline highlight the events of the answer.

import { findCauses } from '../../why/answer.js';
import { Causes } from '../../why/causes.js';

/** @import { Inquiry } from '../../why/inquiry.js' */

export class CausesPanel {
  #app;
  #causes;
  /** What is highlighted. @type {{ chain?: unknown, sharedSteps?: number }} */
  #highlighted = {};

  /**
   * @param {HTMLElement} host
   * @param {import('../../../core/session/app.js').App} app
   * @param {import('../../story/player.js').StoryPlayer} [stage]
   */
  constructor(host, app, stage) {
    this.#app = app;
    const onUpdate = (/** @type {Inquiry} */ inquiry) => this.#highlight(inquiry);
    this.#causes = new Causes(host, app, { language: app.language, signal: app.signal, stage, onUpdate });
  }

  /** @param {import('../../../core/session/panels.js').WhyRequest} [request] */
  focus(request) {
    if (request) this.#causes.open(request);
  }

  render() {
    this.#causes.update();
  }

  /**
   * Only the events that the visible branch has, and none while another answer is pending.
   *
   * @param {Inquiry} inquiry
   */
  #highlight({ reply, isPending, sharedSteps }) {
    const chain = isPending ? undefined : reply?.answer?.chain;
    if (chain === this.#highlighted.chain && sharedSteps === this.#highlighted.sharedSteps) return;
    this.#highlighted = { chain, sharedSteps };
    this.#app.causes = chain && findCauses(chain.filter(({ steps }) => steps <= sharedSteps));
    this.#app.update();
  }
}
