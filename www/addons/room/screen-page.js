// What the audience sees around the figure: the way in, and a line that says where the room is.

import { html, nothing } from 'lit-html';
import { isUnanswered } from '../../teaching/lecture/poll.js';
import { partText } from '../../teaching/lecture/presenter.js';
import { pageTexts } from '../../core/texts/page.js';
import { withMarkup } from '../../core/texts/with-markup.js';
import { screenTexts } from './texts/screen.js';
import { roomTexts } from './texts/room.js';
import { isLocal, qrImage } from '../../core/widgets/qr-image.js';

/** @typedef {import('./protocol.js').Room} Room */
/** @typedef {import('./protocol.js').Tally} Tally */
/** @typedef {import('../../core/texts/languages.js').Language} Language */
/** @typedef {ReturnType<typeof screenTexts>} ScreenTexts */

const MAX_STATUS_LINES = 2;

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
let lastQrCode = { url: '', image: '' };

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
  if (url !== lastQrCode.url) lastQrCode = { url, image: qrImage(url) };
  const isStopped = room.state === 'stopped';
  const isOver = isStopped || room.place === 'end';
  let invitation = words.scan;
  /** @type {unknown} */
  let subtitle = '';
  if (isStopped) {
    invitation = words.home;
    subtitle = html`<b>${roomTexts(tag).stopped}</b>`;
  } else if (isOver) {
    invitation = words.homeLater;
  } else {
    subtitle = translate(room.subtitle);
  }
  const onlyHere = withMarkup(words.onlyHere, { option: html`<code>--listen</code>` });
  return html`<section class="join" aria-label=${pageTexts(tag).qrCode}>
    <header>
      <h1>${isOver && room.end ? translate(room.end) : titleOf(room, language)}</h1>
      <p>${subtitle}</p>
    </header>
    <img src=${lastQrCode.image} alt=${url} />
    <p class="join-invitation">${invitation}</p>
    <p class="join-address"><span>${start}</span><wbr /><b>${room.code}</b></p>
    <p class="join-count">${withMarkup(words.joined, { count: html`<b>${joined}</b>` })}</p>
    ${isLocal(url) ? html`<p role="note">${onlyHere}</p>` : nothing}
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
export function statusText(room, tally, tag) {
  const words = screenTexts(tag);
  const lines = room.poll ? pollStatus(room.poll, tally, words) : classStatus(room, tally, words);
  return lines.slice(0, MAX_STATUS_LINES).join('\n');
}

/**
 * @param {NonNullable<Room['poll']>} poll
 * @param {Tally | undefined} tally
 * @param {ScreenTexts} words
 */
function pollStatus({ votes }, tally, words) {
  const lastVote = votes.at(-1);
  const answered = lastVote?.answered ?? tally?.answered ?? 0;
  // People who have answered and then left no longer count as joined.
  const total = Math.max(answered, tally?.joined ?? 0);
  const lines = [words.answered({ count: answered, all: total })];
  if (lastVote && lastVote.none > 0) lines.push(words.choseNone({ count: lastVote.none }));
  return lines;
}

/**
 * The status outside a poll. The caller drops the last lines if there are too many.
 *
 * @param {Room} room
 * @param {Tally | undefined} tally
 * @param {ScreenTexts} words
 */
function classStatus({ round, writes, teams, plays, hasQuestion }, tally, words) {
  const lines = [];
  if (plays) lines.push(words.plays);
  else if (round?.phase === 'resolved') lines.push(words.waits);
  else if (hasQuestion) lines.push(words.hasQuestion);
  if (teams) lines.push(words.teams);
  // With an empty queue the line invites the class to write, but a team that is deciding a round has no form for that.
  const queued = tally?.queued ?? 0;
  if (writes && (!round || queued > 0)) lines.push(words.queued({ count: queued }));
  return lines;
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
