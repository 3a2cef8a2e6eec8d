// A scenario without scenes of its own opens with its description, beside the picture of its start.

import { loadLateStyles } from '../../core/widgets/styles.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('../../views/story/player.js').StoryPlayer} StoryPlayer */

/** @param {Session} session that has just opened a run */
function needsIntroduction({ scenario, outline, view }) {
  const explainsItself = outline.scenes.length > 0 || outline.task !== undefined;
  // A saved run opens at its own moment.
  return !explainsItself && scenario.story.trim() !== '' && view.steps === 0;
}

/**
 * @param {Session} session
 * @param {StoryPlayer} stage at the first scene
 */
async function introduce({ scenario }, stage) {
  const { current } = stage.scenes;
  const release = stage.playhead.hold();
  await loadLateStyles();
  // A link to a later moment has gone on meanwhile.
  if (stage.scenes.current === current)
    stage.showAnswer({ title: scenario.title, lines: [scenario.story.trim()], isIntroduction: true });
  release();
}

/**
 * @param {Session} session
 * @param {StoryPlayer} stage
 */
export function introduceScenarios(session, stage) {
  let { runId } = session;
  let isDue = false;
  session.subscribe(() => {
    if (runId === session.runId) return;
    runId = session.runId;
    isDue = needsIntroduction(session);
  });
  stage.subscribe(() => {
    const { scenes } = stage;
    const showsRun = 'app' in scenes && !scenes.isOutdated && scenes.current !== undefined;
    if (!isDue || !showsRun) return;
    isDue = false;
    const isOnStage = document.documentElement.dataset.view === 'stage' && !stage.sequence;
    if (isOnStage && scenes.number === 1) introduce(session, stage);
  });
}
