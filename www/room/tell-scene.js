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
  const saying = sayingOf(highlight, before, after);
  const { cue, meanwhile } = cueOf({ step }, views);
  // The scene of a write shows its whole way, but has only the event of its answer.
  const isAsking = (/** @type {(typeof after.clients)[0]} */ { id, running }) => id === saying.who && running;
  const to = saying.kind === 'answered' && views.flatMap(({ clients }) => clients).find(isAsking)?.running?.to;
  const start = to ? inWords({ ...saying, kind: 'client-asks', values: { ...saying.values, to } }, after) : undefined;
  return { ...inWords(saying, after), cue, meanwhile: meanwhile ?? start };
}
