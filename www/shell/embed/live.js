// A live cluster for the stage of the element. It loads when a reader wants to change something, or when the element
// shows a run that has no recording.

import { openThingMenu } from '../../core/session/thing-menu.js';
import { FigureScenes } from './figure-scenes.js';
import { LiveRun } from './live-run.js';

export { readInlineScenario } from './scenario-source.js';

/**
 * @param {import('./live-run.js').ElementContext} context
 * @param {import('./live-run.js').RunSource} source
 * @param {import('../../core/texts/languages.js').Language} language
 * @throws {Error} if the run cannot be opened
 */
export async function openLive(context, source, language) {
  const run = await LiveRun.open(context, source, language);
  const menus = Object.assign(document.createElement('div'), { className: 'menus' });
  context.root.append(menus);
  run.app.addPanel('menu', (request) => openThingMenu(run.app, menus, request));
  return { run, scenes: new FigureScenes(run) };
}
