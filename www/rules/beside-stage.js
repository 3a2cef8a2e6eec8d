// "Why?" beside the stage of the page: the causes of what the scene shows, and the rules with the one that fired last.

import { toggleSidePanel } from '../ui/side-panel.js';
import { StageCauses } from './stage-causes.js';
import { StageRules } from './stage-rules.js';
import { rulesTexts } from './texts.js';

/**
 * Opens the panel, or closes it.
 *
 * @param {HTMLElement} root of a stage
 * @param {import('../story/player.js').StoryPlayer} player
 */
export function toggleRules(root, player) {
  const texts = rulesTexts(player.language.tag);
  const side = toggleSidePanel(root, 'rules', texts.why);
  if (!side) return;
  const causesHost = Object.assign(document.createElement('div'), { className: 'stage-causes' });
  const rules = new StageRules(side.body, player, texts, causesHost);
  const causes = new StageCauses(causesHost, player, texts.why, side.signal);
  const stop = player.watch(({ frame }) => {
    rules.follow(frame);
    causes.follow(frame);
  });
  side.signal.addEventListener('abort', stop);
}
