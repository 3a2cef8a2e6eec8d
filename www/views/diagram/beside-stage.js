// The space-time diagram in the side panel of the stage. Its playhead is the step that the stage shows.

import { diagramTexts } from './texts.js';
import { toggleSidePanel } from '../../core/widgets/side-panel.js';
import { Diagram } from './diagram.js';

/**
 * @param {HTMLElement} root of the stage
 * @param {import('../story/player.js').StoryPlayer} stage with a live run
 * @param {import('../../core/session/app.js').App} app
 */
export function toggleDiagram(root, stage, app) {
  const { language } = stage;
  const panel = toggleSidePanel(root, 'diagram', diagramTexts(language.tag));
  if (!panel) return;
  const { session } = app;
  /** `end` is the last step that the reader has seen. The run may know later ones, which would answer a question. */
  const playhead = { step: 0, time: 0, end: 0, isMoving: false, heads: [] };
  let source = '';
  let isSeeking = false;
  const seek = async (/** @type {number} */ step) => {
    isSeeking = true;
    await stage.navigation.goToStep(step);
    isSeeking = false;
  };
  const diagram = new Diagram(panel.body, { app, language, signal: panel.signal, playhead: () => playhead, seek });
  const stop = stage.watch(({ frame: { step, time, nodes: heads } }) => {
    const current = `${session.runId} ${session.view.timeline.branch}`;
    Object.assign(playhead, { step, time, heads, end: current === source ? Math.max(playhead.end, step) : step });
    source = current;
    if (isSeeking) diagram.update();
    else diagram.deselect();
  });
  // While the stage computes a scene, the run cannot be read.
  const unsubscribe = app.subscribe(() => diagram.update());
  panel.signal.addEventListener('abort', () => [stop, unsubscribe].forEach((end) => end()));
}
