// The rules beside the stage of an element, with their styles. They need no simulation, and so they come without the
// causes.

import { StageRules } from '../../views/why/stage-rules.js';
import { rulesTexts } from '../../views/why/texts.js';
import { toggleSidePanel } from '../../core/widgets/side-panel.js';

export { default as styles } from '../../views/why/styles/rules.css?text';

/**
 * Opens the rules, or closes them.
 *
 * @param {HTMLElement} root of a stage
 * @param {import('../../views/story/player.js').StoryPlayer} player
 */
export function toggleRules(root, player) {
  const texts = rulesTexts(player.language.tag);
  const side = toggleSidePanel(root, 'rules', texts);
  if (!side) return;
  const rules = new StageRules(side.body, player);
  const follow = () => player.frame && rules.follow(player.frame);
  // A pause changes no frame, but opens the section of the lit rule.
  for (const stop of [player.watch(follow), player.subscribe(follow)]) side.signal.addEventListener('abort', stop);
}
