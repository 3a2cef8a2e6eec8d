// What a page says about a scene of a room.

import { cueOf, freshMemory } from '../story/consequences.js';
import { findHighlight, inWords, sayingOf } from '../story/highlights.js';
import { situation } from '../story/situation.js';

/**
 * The sentence of the script, or else the event that matters most, or else how things stand.
 *
 * @param {Pick<import('./protocol.js').Scene, 'sentence' | 'events' | 'views'>} scene
 * @returns {Pick<import('../story/scenes.js').StoryScene, 'sentence' | 'event' | 'isState' | 'cue' | 'meanwhile'>}
 */
export function tellScene({ sentence, events, views }) {
  if (sentence !== undefined) return { sentence };
  const [before, after] = [views[0], views[views.length - 1]];
  const highlight = findHighlight(events, after, freshMemory(before), false);
  if (!highlight) return { ...inWords(situation(after), after), ...cueOf({}, views), isState: true };
  const step = views.find(({ event_count: count }) => count >= highlight.event.number)?.steps;
  return { ...inWords(sayingOf(highlight, before, after), after), ...cueOf({ step }, views) };
}

/** What has happened in the first step, which stays true while the picture is on its way to the news. @param {Parameters<typeof tellScene>[0]} scene */
export function tellStart({ events, views }) {
  const told = tellScene({
    events: events.filter(({ number }) => number <= views[1].event_count),
    views: views.slice(0, 2),
  });
  return told.isState ? { sentence: '' } : told;
}
