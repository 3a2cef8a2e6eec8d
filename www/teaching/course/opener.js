// The figure beside a lesson's title plays by itself, up to the first question of its story.

import { prefersStillness } from '../../core/widgets/motion.js';
import { sceneOf } from './figures.js';

export function playOpener() {
  const figure = /** @type {import('./figures.js').Figure | null} */ (document.querySelector('[data-last]'));
  if (!figure || prefersStillness()) return;
  figure.addEventListener('ready', () => figure.play(), { once: true });
  figure.addEventListener('scene', (event) => sceneOf(event) === figure.dataset.last && figure.pause());
}
