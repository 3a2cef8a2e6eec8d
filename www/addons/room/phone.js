// The page of a participant: it asks for a code, follows the room, and lets its user answer, write and play a node.
//
// A phone has no simulation, because a whole class loads this page at once over one network. It gets finished scenes
// from the room server and draws them with the stage (room-stage.js). The page of a team, the diagrams of slides and the
// translations load only where they are needed.
//
// Every change, from the room server or from the user, ends in `update`, which draws the whole page from the
// connection's state. phone-poll.js and phone-write.js keep only what the room server does not know yet, such as an
// answer that is on its way.

import { html, nothing, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { LANGUAGES } from '#languages';
import { slideTemplate } from '../../teaching/lecture/slide.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { languageName } from '../../core/texts/language-name.js';
import { ENGLISH, loadFormerSentences } from '../../core/texts/languages.js';
import { phoneTexts } from './texts/phone.js';
import { roomTexts } from './texts/room.js';
import { showLoadError, watchLoadErrors } from '../../core/widgets/load-errors.js';
import { readerLanguage, rememberLanguage } from '../../core/widgets/reader-language.js';
import { applyTheme } from '../../core/widgets/theme.js';
import { Connection, showBanner } from './connection.js';
import { onSubmit } from './on-submit.js';
import { loadPhoneLanguage } from './phone-language.js';
import { PhonePoll } from './phone-poll.js';
import { PhoneWrite } from './phone-write.js';
import { codeIn } from './room-code.js';
import { RoomStage } from './room-stage.js';
import { takeHome } from './take-home.js';

/** @import { Room } from './protocol.js' */

const parameters = new URLSearchParams(location.search);
const code = codeIn(parameters.get('code'));
const page = /** @type {HTMLElement} */ (document.querySelector('.phone'));
/** Lit never renders into it, so the picture goes on moving. */
const figure = Object.assign(document.createElement('div'), { className: 'phone-figure' });

/** @type {import('./phone-language.js').PhoneLanguage} */
let language = ENGLISH;
/** It differs from the tag of `language` while a translation loads. */
let wantedTag = language.tag;
/** @type {RoomStage | undefined} */
let stage;
/** @type {typeof import('./team.js').teamTemplate | 'loading' | 'failed' | undefined} */
let teamTemplate;
/** @type {typeof import('../../teaching/diagrams/diagrams.js').diagramHtml | 'loading' | 'failed' | undefined} */
let diagramHtml;

const connection = code ? new Connection({ code, as: 'participant', onChange: update }) : undefined;
const poll = connection && new PhonePoll(connection, update);
const write = connection && new PhoneWrite(connection, update);

/** @param {string} tag */
async function useLanguage(tag) {
  wantedTag = tag;
  const loaded = await loadPhoneLanguage(tag, update).catch(() => showLoadError('translation'));
  // Arrow keys run through the list of languages, and a slow download must not undo a later choice.
  if (tag !== wantedTag) return;
  language = loaded ?? language;
  wantedTag = language.tag;
  document.documentElement.lang = language.tag;
  showBanner(connection?.problem);
  const isSwitch = stage !== undefined;
  stage?.remove();
  stage = new RoomStage(figure, { language, onChange: update, handlers: { onSelect: (thing) => poll?.select(thing) } });
  if (isSwitch) stage.show(connection?.scene, connection?.room, { isFinished: true });
  update();
}

/** @param {string} tag */
function switchLanguage(tag) {
  rememberLanguage(tag);
  parameters.set('lang', tag);
  history.replaceState(null, '', `?${parameters}`);
  return useLanguage(tag);
}

function codeForm() {
  const texts = phoneTexts(language.tag);
  const join = onSubmit((field) => {
    parameters.set('code', codeIn(field.value));
    location.search = `${parameters}`;
  });
  return html`<form class="phone-cover" @submit=${join}>
    <h2><label for="code">${texts.enterCode}</label></h2>
    <input
      id="code"
      name="code"
      value=${code}
      required
      autofocus
      autocomplete="off"
      autocapitalize="characters"
      autocorrect="off"
      spellcheck="false"
      enterkeyhint="go"
    />
    <button class="primary">${texts.join}</button>
  </form>`;
}

/**
 * @param {string} title
 * @param {unknown} [more]
 */
const cover = (title, more) =>
  html`<div class="phone-cover">
    <h2>${title}</h2>
    ${more}
  </div>`;

const reloadButton = () =>
  html`<button type="button" class="primary" @click=${() => location.reload()}>
    ${phoneTexts(language.tag).reload}
  </button>`;

/**
 * The text of a slide doesn't wait for its diagram.
 *
 * @param {Room} room
 * @param {NonNullable<Room['slide']>} lines
 */
function slidePage(room, lines) {
  const diagram = typeof diagramHtml === 'function' ? diagramHtml(room.diagram, language.tag) : '';
  const isMissing = room.diagram && diagramHtml === 'failed';
  return html`${slideTemplate({ title: room.parts[room.part].title, lines, diagram }, language)}
  ${isMissing ? cover(phoneTexts(language.tag).notLoaded, reloadButton()) : nothing}`;
}

/** What takes the place of the picture, if anything does. */
function coverTemplate() {
  const texts = phoneTexts(language.tag);
  const { translate } = language;
  const room = connection?.room;
  if (connection && room?.state === 'stopped')
    return cover(
      roomTexts(language.tag).stopped,
      html`<h3>${texts.takeHome}</h3>
        ${takeHome(connection, language)}`,
    );
  if (!connection || connection.bye?.reason === 'no-room') return codeForm();
  if (connection.hasGivenUp) return cover(texts.room({ code }), reloadButton());
  if (!room) return cover(texts.room({ code }), html`<p role="status">${connection.problem ? '' : texts.joining}</p>`);
  if (room.place === 'title')
    return cover(
      translate(room.title),
      html`<p>${translate(room.subtitle)}</p>
        <p class="ok">${texts.joined}</p>`,
    );
  if (room.place === 'end') return cover(translate(room.end || room.title), html`<p>${texts.stay}</p>`);
  if (room.slide && !room.poll) return slidePage(room, room.slide);
  if (!connection.you?.team || room.poll) return undefined;
  if (teamTemplate === 'failed') return cover(texts.notLoaded, reloadButton());
  return typeof teamTemplate === 'function' ? teamTemplate(connection, language) : cover(language.texts.wait);
}

/** @param {Room | undefined} room */
function titleOf(room) {
  if (room?.state === 'stopped' || !room || ['title', 'end'].includes(room.place)) return 'Raft Playground';
  // A slide shows its title itself.
  if (room.hidden.title || room.slide) return 'Raft Playground';
  return room.place === 'class' ? roomTexts(language.tag).class : language.translate(room.parts[room.part].title);
}

/** Starts to load the page of a team, and updates again once that has ended. */
function loadTeamPage() {
  teamTemplate = 'loading';
  import('./team.js')
    .then(withTexts)
    .then(
      (team) => (teamTemplate = team.teamTemplate),
      () => (teamTemplate = 'failed'),
    )
    .then(update);
}

/** Likewise for the diagrams. */
function loadDiagrams() {
  diagramHtml = 'loading';
  import('../../teaching/diagrams/diagrams.js')
    .then(withTexts)
    .then(
      (diagrams) => (diagramHtml = diagrams.diagramHtml),
      () => (diagramHtml = 'failed'),
    )
    .then(update);
}

function update() {
  // `useLanguage` creates the stage, and then updates.
  if (!stage) return;
  const room = connection?.room;
  if (room?.teams && !teamTemplate) loadTeamPage();
  if (room?.diagram && !diagramHtml) loadDiagrams();
  if (room) language.loadStories?.(room);
  loadFormerSentences(JSON.stringify([room, connection?.scene?.sentence]))?.then(update);
  poll?.update();
  const covering = coverTemplate();
  updateFigure(stage, { isCovered: covering !== undefined });
  document.title = code ? `${phoneTexts(language.tag).room({ code })} · Raft Playground` : 'Raft Playground';
  render(html`${headerTemplate(room)} ${mainTemplate(covering, stage)}`, page);
}

/**
 * @param {RoomStage} stage
 * @param {{ isCovered: boolean }} state whether something else takes the place of the picture
 */
function updateFigure(stage, { isCovered }) {
  const room = connection?.room;
  const roomPoll = room?.poll;
  figure.hidden = isCovered || !connection?.scene || Boolean(roomPoll?.coversFigure);
  // Only a lecturer's own question has labels. The class `asks` hides the sentence of the scene.
  const hidesSentence = roomPoll !== undefined && (!roomPoll.graded || 'labels' in roomPoll);
  figure.classList.toggle('asks', hidesSentence);
  stage.show(connection?.scene, room, { look: write?.look(language) });
  stage.setTicks(poll?.ticks);
}

/** @param {Room | undefined} room */
function headerTemplate(room) {
  const texts = phoneTexts(language.tag);
  const choose = (/** @type {{ target: HTMLSelectElement }} */ { target }) => switchLanguage(target.value);
  // The old language stays if the chosen one fails to load, and `live` then resets the list.
  const option = (/** @type {string} */ tag) =>
    html`<option value=${tag} lang=${tag} .selected=${live(tag === wantedTag)}>${languageName(tag)}</option>`;
  return html`<header>
    <h1>${titleOf(room)}</h1>
    <span>${room ? texts.room({ code }) : nothing}</span>
    <select aria-label=${texts.language} @change=${choose}>
      ${LANGUAGES.map(option)}
    </select>
  </header>`;
}

/**
 * @param {unknown} covering what takes the place of the picture, if anything does
 * @param {RoomStage} stage
 */
function mainTemplate(covering, stage) {
  const room = connection?.room;
  const isActive = room !== undefined && room.state !== 'stopped' && !connection?.hasGivenUp;
  const hasToAnswer = Boolean(room?.poll) || Boolean(connection?.you?.team?.question);
  const canWrite = isActive && room.writes && !hasToAnswer;
  return html`<main>
    ${covering} ${figure}
    <div aria-live="polite" class="visually-hidden">${room?.poll && language.translate(room.poll.text)}</div>
    ${isActive ? poll?.template(language) : nothing}
    ${write?.template(language, { isOpen: canWrite, isMoving: stage.isMoving })}
  </main>`;
}

applyTheme(undefined);
watchLoadErrors();
useLanguage(readerLanguage());
