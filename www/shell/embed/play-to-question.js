// Plays the scenes between the one on screen and a question, as the button Play would.

import { findScene } from '../../core/model/scene-ids.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { SPEEDS } from '../../views/story/handlers.js';

/** @typedef {import('../../views/story/player.js').StoryPlayer} StoryPlayer */

/** At full speed, a scene without motion stays for about a second, which is too short to read its caption. */
const STILL_SPEED = Math.min(...SPEEDS);

/**
 * @param {StoryPlayer} player
 * @returns {Promise<void>}
 */
function playUntilStopped(player) {
  // A speed that the reader chooses, before or on the way, stays.
  const slowsDown = prefersStillness() && player.speed === 1;
  if (slowsDown) player.speed = STILL_SPEED;
  player.playback.play();
  return new Promise((resolve) => {
    const unsubscribe = player.subscribe(() => {
      if (player.playState.isPlaying) return;
      unsubscribe();
      if (slowsDown && player.speed === STILL_SPEED) player.speed = 1;
      resolve();
    });
  });
}

/**
 * Passes earlier questions, since the reader has chosen this one.
 *
 * @param {StoryPlayer} player
 * @param {string} scene the ID of the scene that the question follows
 * @param {ShadowRoot} root of the figure
 * @returns {Promise<boolean>} false if the reader has stopped the story on the way
 */
export async function playToQuestion(player, scene, root) {
  const isAsking = () => root.querySelector('.quiz') !== null && !root.querySelector('.verdict');
  const target = findScene(player.scenes.names, scene);
  // This ends an earlier call that is still playing.
  player.playback.stopAfterScene();
  const { number } = player.scenes;
  const hasShownScene = number > target || (number === target && !player.isMoving);
  if (hasShownScene) return player.navigation.askAfter(scene);

  do {
    if (isAsking()) await player.navigation.nextScene();
    await playUntilStopped(player);
  } while (isAsking() && player.scenes.number < target);
  return isAsking();
}
