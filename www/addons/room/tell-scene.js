// What a page says about a scene of a room.

import { sceneCaption } from '../../views/story/words.js';

/**
 * The sentence of the script, or else the words for what the room server has chosen to say.
 *
 * @param {Pick<import('./protocol.js').RoomScene, 'sentence' | 'narration' | 'views'>} scene
 * @returns {ReturnType<typeof sceneCaption>}
 */
export const tellScene = ({ sentence = '', narration, views }) =>
  narration ? sceneCaption(narration, views[views.length - 1], views[0].steps) : { sentence };
