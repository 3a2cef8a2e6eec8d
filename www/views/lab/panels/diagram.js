// The space-time diagram of the run, with the playhead of the timeline.

import { Diagram } from '../../diagram/diagram.js';
import { travelAndShow } from '../model/hand-over.js';
import { seenEnd } from '../model/seen-end.js';
import { headFrame } from '../ring/scene.js';

export class DiagramPanel extends Diagram {
  /**
   * @param {HTMLElement} host
   * @param {import('../../../core/session/app.js').App} app
   * @param {import('../../story/player.js').StoryPlayer} [stage]
   */
  constructor(host, app, stage) {
    const { session, player, signal } = app;
    super(host, {
      app,
      signal,
      language: app.language,
      playhead: () => ({
        step: session.view.steps,
        time: player.now,
        end: seenEnd(session).steps,
        isMoving: player.isPlaying,
        heads: headFrame(session.view).nodes,
      }),
      seek: (step, time) =>
        travelAndShow(app, stage, () => (time === undefined ? app.seekStep(step) : app.seekTime(time))),
    });
  }

  render() {
    this.update();
  }
}
