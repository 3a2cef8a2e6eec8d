// After the user acts, one scene shows the action itself, and further scenes show its consequences.

/** @typedef {Partial<Pick<import('./scene-facts.js').SceneFacts, 'place' | 'ending'>>} Scene */

/**
 * Whether a scene shows an action of the user, rather than a consequence of one or a part of a script.
 *
 * @param {Scene | undefined} scene
 */
export const isActionScene = (scene) => scene?.place === 0;

/**
 * Whether another consequence of an action follows this scene.
 *
 * @param {Scene | undefined} scene
 */
export const hasMoreConsequences = (scene) => scene?.place !== undefined && scene.ending === undefined;
