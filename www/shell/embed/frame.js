// The figure in a frame, for pages that allow no scripts of others: frame.html?scenario=partition&scene=3
//
// The query has the attributes of <raft-playground>. The page around the frame can send it a message, such as
// { raftPlayground: 'goTo', arguments: [3] }. The frame sends the events of the element in the same form, and the
// height that fits its width: { raftPlayground: 'height', detail: 450 }.

import { isNewer } from '../../core/model/formats.js';
import './raft-playground.js';

/** In English, because the language is among the options that this version may misunderstand. */
const NEWER_LINK = 'This link was created by a newer version of this app, so update the app to open it.';

/** What the page around the frame may call. */
const METHODS = ['play', 'pause', 'step', 'goTo', 'ask', 'open'];

const figure = /** @type {import('./raft-playground.js').RaftPlayground} */ (document.createElement('raft-playground'));
const query = new URLSearchParams(location.search);
for (const [name, value] of query) {
  if (name !== 'format' && /^[a-z][\w-]*$/i.test(name)) figure.setAttribute(name, value);
}
Object.assign(document.body.style, { margin: '0' });
Object.assign(figure.style, { height: '100vh', margin: '0' });
if (!isNewer('link', query.get('format'))) document.body.append(figure);
else document.body.append(NEWER_LINK);

/**
 * @param {string} event
 * @param {unknown} [detail]
 */
const send = (event, detail) => parent.postMessage({ raftPlayground: event, detail }, '*');

for (const type of ['ready', 'scene', 'answered', 'refused']) {
  figure.addEventListener(type, (event) => send(type, /** @type {CustomEvent} */ (event).detail));
}
/** As in styles/shadow-root.css. */
const [narrow, wide] = query.has('rules') ? [2, 2 / 3] : [5 / 4, 9 / 16];
const sendHeight = () => send('height', Math.round(innerWidth * (innerWidth < 500 ? narrow : wide)));
let width = 0;
addEventListener('resize', () => {
  // The page around the frame may change its height as an answer.
  if (innerWidth !== width) sendHeight();
  width = innerWidth;
});
sendHeight();

addEventListener('message', ({ data, source }) => {
  const method = data?.raftPlayground;
  if (source !== parent || !METHODS.includes(method)) return;
  /** @type {any} */ (figure)[method](...(Array.isArray(data.arguments) ? data.arguments : []));
});
