// What is left of a scene when the reader acts in the middle of it.

/** @typedef {import('./scenes.js').StoryScene} StoryScene */

/**
 * The part of a scene up to the moment of a view. It has no question, ending or verdict, because those belong to the
 * old end, and it is no longer the script's scene, so no link or lecture names it.
 *
 * @param {StoryScene} scene
 * @param {import('../../core/model/types.js').View} view at a step inside the scene
 * @param {() => Partial<StoryScene> | undefined} retell words for the steps so far, if the sentence has not come true
 * @returns {StoryScene}
 */
export function shortenScene(scene, view, retell) {
  const { sentence, event, isState, cue, meanwhile, from, place, isIdle } = scene;
  const frames = scene.frames.filter(({ step }) => step <= view.steps);
  // The sentence of a script has no cue, since it describes its whole scene.
  const hasComeTrue = isIdle || (cue !== undefined && cue < frames.length);
  const words = hasComeTrue ? { sentence, event, isState, cue, meanwhile } : { sentence: '', ...retell() };
  return {
    ...words,
    name: '',
    notes: [],
    hasLines: false,
    isScripted: false,
    frames,
    from,
    to: view.steps,
    now: view.now,
    lastEvent: view.event_count,
    place,
    isIdle,
  };
}
