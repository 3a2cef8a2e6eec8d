// What the audience sees around the figure: the way in, and a line that says where the room is.

import { html, nothing } from 'lit-html';
import { plainText } from '../texts/languages.js';
import { isUnanswered } from '../lecture/poll.js';
import { partText } from '../lecture/presenter.js';
import { pageTexts } from '../texts/page.js';
import { screenTexts } from './texts/screen.js';
import { roomTexts } from './texts/room.js';
import { isLocal, qrImage } from '../ui/qr-image.js';

/** @typedef {import('./protocol.js').Room} Room */
/** @typedef {import('./protocol.js').Tally} Tally */
/** @typedef {import('../texts/languages.js').Language} Language */

/**
 * Pages without a figure.
 *
 * @param {Room} room
 */
export const isPage = ({ place, state }) => place === 'title' || place === 'end' || state === 'stopped';

/**
 * @param {Room} room
 * @param {Language} language
 */
export const titleOf = ({ title, name, parts }, { tag, translate }) =>
  parts.length > 0 ? translate(title || name) : roomTexts(tag).class;

/**
 * The address that leads into a room, and what stands before the code if a student types it.
 *
 * @param {string} site
 * @param {string} code
 */
export function joinAddress(site, code) {
  const url = `${site.replace(/\/$/, '')}/${code}`;
  // A browser that gets no scheme finds plain http by itself, but not https on another port than its own.
  const scheme = new URL(url).port ? /^http:\/\// : /^https?:\/\//;
  return { url, start: url.slice(0, -code.length).replace(scheme, '') };
}

/** Each answer draws the page again, and a QR code takes milliseconds. */
let last = { url: '', image: '' };

/**
 * @param {string} site
 * @param {Room} room
 * @param {number} joined
 * @param {Language} language
 */
export function joinTemplate(site, room, joined, language) {
  const { tag, translate } = language;
  const words = screenTexts(tag);
  const { url, start } = joinAddress(site, room.code);
  if (url !== last.url) last = { url, image: qrImage(url) };
  const isStopped = room.state === 'stopped';
  const isOver = isStopped || room.place === 'end';
  const invitation = isStopped ? words.home : isOver ? words.homeLater : words.scan;
  return html`<section class="join" aria-label=${pageTexts(tag).qrCode}>
    <header>
      <h1>${isOver && room.end ? translate(room.end) : titleOf(room, language)}</h1>
      <p>${isStopped ? html`<b>${roomTexts(tag).stopped}</b>` : isOver ? '' : translate(room.subtitle)}</p>
    </header>
    <img src=${last.image} alt=${url} />
    <p class="join-invitation">${invitation}</p>
    <p class="join-address"><span>${start}</span><wbr /><b>${room.code}</b></p>
    <p class="join-count"><b>${joined}</b> ${words.joined}</p>
    ${isLocal(url) ? html`<p role="note">${words.onlyHere} <code>--listen</code>.</p>` : nothing}
    ${room.admits || isStopped ? nothing : html`<p role="note">${words.isClosed}</p>`}
  </section>`;
}

/**
 * Where the room is. A title could give an answer away, so during a question latecomers get the address instead.
 *
 * @param {Room} room
 * @param {string} site
 * @param {Language} language
 */
export function placeText(room, site, language) {
  if (isUnanswered(room.poll)) return `${joinAddress(site, room.code).start}${room.code}`;
  return room.place === 'class' ? roomTexts(language.tag).class : partText(room, language);
}

/**
 * What the class does now, or is about to do, in two lines at most.
 *
 * @param {Room} room
 * @param {Tally | undefined} tally
 * @param {string} tag
 */
export function statusText({ poll, round, writes, teams, plays, hasQuestion }, tally, tag) {
  const words = screenTexts(tag);
  const { joined = 0, queued = 0, answered: soFar = 0 } = tally ?? {};
  const { answered = soFar, none = 0 } = poll?.votes.at(-1) ?? {};
  const pace = plays ? words.plays : round?.phase === 'resolved' ? words.waits : hasQuestion && words.hasQuestion;
  // Some have answered and left. And a team that decides has no form for a write.
  const lines = poll
    ? [words.answered(answered, Math.max(answered, joined)), none > 0 && words.choseNone(none)]
    : [pace, teams && words.teams, writes && (!round || queued > 0) && words.queued(queued)];
  return lines.filter(Boolean).slice(0, 2).join('\n');
}

/**
 * @param {string} failure in English
 * @param {string | undefined} invariant the one that is broken
 * @param {Language} language
 */
export function failureText(failure, invariant, { translate }) {
  return plainText(translate(failure, invariant ? { kind: 'broken', values: { invariant } } : undefined));
}

/**
 * Makes the letters of a card smaller until a long text fits.
 *
 * @param {HTMLElement} card
 */
export function fitCard(card) {
  for (let percent = 100; percent >= 50; percent -= 5) {
    card.style.fontSize = `${percent}%`;
    if (card.scrollHeight <= card.clientHeight && card.scrollWidth <= card.clientWidth) return;
  }
}
