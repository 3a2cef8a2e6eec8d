// The space-time diagram of the run, with the playhead of the timeline.

import { Diagram } from '../../diagram/diagram.js';
import { ENGLISH } from '../../texts/languages.js';
import { headFrame } from '../ring/scene.js';

export class DiagramPanel extends Diagram {
  /**
   * @param {HTMLElement} host
   * @param {import('../../app/app.js').App} app
   */
  constructor(host, app) {
    const { session, player, signal } = app;
    super(host, {
      ...{ app, signal, language: ENGLISH },
      playhead: () => {
        const { steps, timeline } = session.view;
        return {
          step: steps,
          time: player.now,
          end: timeline.end_steps,
          isMoving: player.isPlaying,
          heads: headFrame(session.view).nodes,
        };
      },
      seek: (step, time) => (time === undefined ? app.seekStep(step) : app.seekTime(time)),
    });
  }

  render() {
    this.update();
  }
}
