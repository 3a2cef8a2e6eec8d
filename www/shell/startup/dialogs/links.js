// The links that Share and the QR code hand out.

import { encodeLink } from '../../../core/session/share-link.js';
import { FORMATS } from '../../../core/model/formats.js';
import { pageUrl, withOptions } from '../../../core/widgets/address.js';

/** @typedef {{ story: string, scene: string, event?: number }} ShippedScene `event` is where it is paused */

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

/** @param {ShippedScene} shipped */
export function sceneLink({ story, scene, event }) {
  const { stories } = document.documentElement.dataset;
  const page = pageUrl();
  const place = { format: String(FORMATS.link), scene, event: event?.toString() };
  // On the hosted site, each story has a page with a preview for chats.
  if (stories && !page.search && !story.includes('/'))
    return withOptions(new URL(`${stories}${story}.html`, page), place).href;
  return withOptions(page, { story, ...place }).href;
}

/**
 * A link to what is on screen.
 *
 * @param {import('../../../core/session/app.js').App} app
 * @param {ShippedScene} [shipped] its scene, if a link can name it
 */
export async function linkTo({ player, language }, shipped) {
  if (shipped) return sceneLink(shipped);
  const script = player.readNow((session) => session.script());
  return runPage() + (await encodeLink(script, language.tag));
}
