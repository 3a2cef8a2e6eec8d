// The scenes of the run of an app, which the user can change. Whatever changes the run, such as a menu, a key or a
// script, becomes a scene, too.

import { startSlicing } from '../../core/session/long-run.js';
import { Session } from '../../core/session/session.js';
import { thingFacts, thingLabel } from '../../core/model/labels.js';
import { stepForGroups } from '../../core/model/partitions.js';
import { Scenes } from './scenes.js';

/** @typedef {import('../stage/stage.js').Thing} Thing */

export class LiveScenes extends Scenes {
  /** @param {import('../../core/session/app.js').App} app */
  constructor(app) {
    super(app.session);
    this.app = app;
  }

  get epoch() {
    return this.app.session.vocabulary.epoch;
  }

  /**
   * Why the consequences of an action have stopped, unless the caption says so.
   *
   * @param {import('../../core/texts/languages.js').Language['texts']['time']} texts
   */
  describeHalt({ held, busy, slow }) {
    const { ending = '', bound = 0 } = this.current ?? {};
    /** @type {Record<string, string>} */
    const reasons = { held, busy: busy({ scenes: bound }), slow: slow({ seconds: bound }) };
    return reasons[ending];
  }

  /** @param {() => void} listener called before each change of the run */
  beforeChange(listener) {
    Session.setBeforeChange(this.app.session, listener);
  }

  /** Why an action was refused may no longer be true after the next consequence. */
  clearActionError() {
    if (!this.isScripted && this.app.feedback('caption')) this.app.setFeedback('caption');
  }

  /** Sets the clock of the Lab to the moment of the stage. The next action happens at its time. */
  syncLabClock() {
    const { player, session } = this.app;
    // After any travel, even an empty one, the player takes the session's time.
    if (player.now !== session.view.now) player.travel(() => undefined);
  }

  /**
   * @override
   * @param {() => void} show
   */
  keepMoment(show) {
    super.keepMoment(show);
    this.syncLabClock();
  }

  /**
   * Replays the earlier scenes in slices, the latest one first, and yields the rules of each scene's steps. It uses a
   * copy of the run, so that it disturbs neither the session nor the frame cache.
   *
   * @param {() => boolean} isWanted
   */
  async *replayEarlierRules(isWanted) {
    const run = Session.copyRun(this.app.session);
    const yieldIfDue = startSlicing();
    try {
      for (const { first, to } of this.earlier.reverse()) {
        /** @type {{ step: number, rules?: number[] }[]} */
        const steps = [];
        let step = first;
        while (step <= to) {
          const hasArrived = run.approach(step);
          if (hasArrived) {
            steps.push({ step, rules: run.view.rules });
            step += 1;
          }
          await yieldIfDue();
          if (!isWanted()) return;
        }
        yield steps;
      }
    } finally {
      run.free();
    }
  }

  /**
   * @param {Thing} thing
   * @param {string} [tag] of a language
   */
  labelOf(thing, tag = 'en') {
    return thingLabel(thing, this.app.session.view, this.app.session.vocabulary, tag);
  }

  /**
   * @param {Thing | undefined} thing
   * @param {string} [tag] of a language
   * @returns {string} what it is, and what a node knows
   */
  select(thing, tag = 'en') {
    this.app.select(thing?.kind === 'entry' ? undefined : thing);
    return thing ? thingFacts(thing, this.app.session.view, this.app.session.vocabulary, tag) : '';
  }

  /**
   * Splits the network, or heals it with only one group.
   *
   * @param {string[][]} groups
   */
  partition(groups) {
    this.app.apply('caption', stepForGroups(groups));
  }

  /**
   * Lets a client write a new value.
   *
   * @param {string} [to] a node
   */
  write(to) {
    this.app.submit(this.app.suggestedWrite({ to }));
  }
}
