// The links that Share and the QR code hand out.

import { encodeLink } from '../../../core/session/share-link.js';
import { FORMATS } from '../../../core/model/formats.js';
import { pageUrl, withOptions } from '../../../core/widgets/address.js';
import { WholeSession } from '../saving/whole-session.js';

/**
 * A moment of a shipped story: a scene, in which it may be paused at `event`, or else a time and the event before it.
 *
 * @typedef {{ story: string, scene?: string, time?: number, event?: number }} ShippedMoment
 */

/**
 * @typedef {object} Shared
 * @property {import('../../../views/story/live-scenes.js').LiveScenes} scenes
 * @property {import('../../../views/story/player.js').StoryPlayer} stage
 * @property {ShippedMoment} [shipped] the moment on screen, if a link can name it
 */

/** The address to which a link adds its run. The run has all settings, so this names only the view. */
export function runPage() {
  const { view } = document.documentElement.dataset;
  const query = new URLSearchParams(location.search);
  const kept = view === 'break' ? 'bug' : 'picture';
  const options = view === 'stage' ? {} : { [kept]: query.get(kept) ?? undefined };
  // A run opens in the ring, unless its link says otherwise.
  if (view === 'lab') options.picture ??= document.querySelector('.stage-page:not([hidden])') ? 'columns' : undefined;
  return withOptions(pageUrl(), { view, ...options }).href;
}

/** @param {ShippedMoment} shipped */
export function storyLink({ story, scene, time, event }) {
  const { stories, view } = document.documentElement.dataset;
  const place = { format: String(FORMATS.link), scene, time: time?.toString(), event: event?.toString() };
  if (view === 'lab') {
    // Unlike a run, a story opens in the columns, unless its link says otherwise.
    const page = new URL(runPage());
    return withOptions(page, { picture: page.searchParams.get('picture') ?? 'ring', story, ...place }).href;
  }

  const page = pageUrl();
  // On the hosted site, each story has a page with a preview for chats.
  if (stories && scene && !page.search && !story.includes('/'))
    return withOptions(new URL(`${stories}${story}.html`, page), place).href;
  return withOptions(page, { story, ...place }).href;
}

/**
 * A link to what is on screen.
 *
 * @param {Shared} shared
 * @param {Parameters<WholeSession['writeLink']>[0]} [shorten] its run
 */
export async function linkTo({ scenes, stage, shipped }, shorten) {
  if (shipped) return storyLink(shipped);
  const text = new WholeSession(scenes, stage).writeLink(shorten);
  return runPage() + (await encodeLink(text, scenes.app.language.tag));
}
