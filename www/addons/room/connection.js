// The connection of a page to its room server: the latest state, commands with their replies, and a new socket after
// each loss.
//
// The room server runs the simulation and owns the state of a room, and a page only shows it. Each message from it
// replaces what the page knew of that kind (protocol.d.ts), and a new socket gets the current ones. So a phone that has
// slept needs no history: it connects again, and shows the end of the newest scene.
//
// Losing the socket is ordinary, since phones lock their screens and change networks. One timer drives the whole cycle:
//
//   opening ── hello ──▶ online ── silence ──▶ pinged ── any message ──▶ online
//      │                   │                     │
//      └───────────────────┴─────────────────────┴── close, bye or no answer ──▶ pause ──▶ opening
//
// A page says who it is with one secret: a participant's random token, the presenter's key, or a ticket that is traded
// for the key. A browser lets a socket set no header of its own, so the secret travels as a subprotocol, and stays out
// of the address.

import { unzlibSync } from 'fflate';
import { roomTexts } from './texts/room.js';
import { withBareClaims } from '../../core/texts/bare-claim.js';
import { randomId } from '../../core/widgets/random-id.js';
import { Rejected, serverText } from './server-text.js';
import { unpackScene } from './unpack-scene.js';

/** @import { Bye, Hello, Notes, Overview, Program, Push, Room } from './protocol.js' */
/** @import { RoomScene, SavedRun, Tally, You } from './protocol.js' */

const PROTOCOL = 'raft-room-1';
/** After these, another attempt would end in the same way, or push out the user's other tab. */
const FINAL_REASONS = ['no-room', 'wrong-key', 'version', 'replaced'];
/**
 * The pause before an attempt doubles from `first` to `longest`. A room server that has refused gets the longest at
 * once.
 */
const BACKOFF = { first: 500, longest: 8000 };
/** A socket can die without an event. So it gets a ping after a silence, which is shorter while the user waits. */
const SILENCE = { idle: 15_000, waiting: 2000 };
/** How long the room server has to say anything, after a ping or to a new socket. All times are milliseconds. */
const RESPONSE_TIMEOUT = 10_000;
const KEY = 'key';

const pageTag = () => document.documentElement.lang;
const pageWords = () => roomTexts(pageTag());

/** A command has no reply, because the connection is lost. */
export class Disconnected extends Error {}

/**
 * Reads a secret, writes it, or with `null` removes it. Its name has the path of the site, because several room servers
 * can share an origin. A browser that forbids `localStorage` may still let a tab remember it.
 */
function storedSecret(/** @type {string} */ name, /** @type {string | null | undefined} */ value = undefined) {
  const item = `raft-playground.room ${location.pathname.replace(/room\/[^/]*$/, '')} ${name}`;
  for (const kind of /** @type {const} */ (['localStorage', 'sessionStorage'])) {
    try {
      if (value === null) globalThis[kind].removeItem(item);
      else if (value !== undefined) return void globalThis[kind].setItem(item, value);
      else if (globalThis[kind].getItem(item)) return String(globalThis[kind].getItem(item));
    } catch {
      // The secret then lasts as long as the page.
    }
  }
  return undefined;
}

/** @type {HTMLElement | undefined} */
let banner;

/** Says why there is no connection. Screen readers announce only changes, so the element stays when it is empty. */
export function showBanner(text = '') {
  if (!banner) {
    banner = Object.assign(document.createElement('p'), { className: 'room-banner' });
    banner.setAttribute('role', 'alert');
    document.body.prepend(banner);
  }
  if (banner.textContent !== text) banner.textContent = text;
}

/** @param {string} text an address */
const ticketIn = (text) => /#ticket=([\w-]+)/.exec(text)?.[1];

export class Connection {
  /** @type {Hello | undefined} */ hello;
  /** The one that `room` names. @type {RoomScene | undefined} */ scene;
  /** @type {Program | undefined} */ program;
  /** @type {Room | undefined} */ room;
  /** @type {You | undefined} */ you;
  /** @type {Tally | undefined} */ tally;
  /** @type {Notes | undefined} */ notes;
  /** @type {Overview | undefined} */ overview;
  /** Once the room has stopped. @type {{ runs: SavedRun[] } | undefined} */ runs;
  /** Why the room server has ended the connection, until it accepts a new one. @type {Bye | undefined} */ bye;
  isOnline = false;

  #code;
  #onChange;
  #token;
  /** @type {string | undefined} */ #key;
  /** @type {string | undefined} */ #ticket;
  /** @type {WebSocket | undefined} */ #socket;
  /** @type {RoomScene | undefined} */ #newestScene;
  /** Whether the room server still sends what has happened before this socket. */
  #isCatchingUp = false;
  #failures = 0;
  /** Why this page has never had a socket. @type {'unreachable' | 'noRoomServer' | 'blocked' | undefined} */
  #obstacle;
  /** For the next attempt, or for the silence of the socket. */
  #timer = 0;
  #isPinged = false;
  #lastId = 0;
  /** @type {Map<number, { resolve: (result: unknown) => void, reject: (error: Error) => void }>} */
  #waiting = new Map();

  /**
   * @param {{ code?: string, as: 'participant' | 'presenter', onChange: () => void }} options without a key, a
   *   presenter is a screen
   */
  constructor({ code, as, onChange }) {
    this.#code = code;
    this.#onChange = onChange;
    if (as === 'participant') this.#token = storedSecret(`token.${code}`) ?? randomId() + randomId();
    else {
      this.#key = storedSecret(KEY);
      this.#takeTicket();
      addEventListener('hashchange', () => {
        if (this.#takeTicket()) this.reconnect();
      });
    }
    addEventListener('online', () => this.#wake());
    addEventListener('offline', () => this.#wake());
    document.addEventListener('visibilitychange', () => {
      if (!document.hidden) this.#wake();
    });
    this.#connect();
  }

  /** Whether only the user can bring about another attempt. */
  get hasGivenUp() {
    return FINAL_REASONS.includes(this.bye?.reason ?? '');
  }

  /** Why there is no connection, and what to do about it. */
  get problem() {
    const { lost, obstacles, saveNow } = pageWords();
    /** For other reasons, the room server's sentence shows. @type {Record<string, string | undefined>} */
    const bye = pageWords().bye;
    if (this.isOnline || (this.#failures === 0 && !this.hello)) return undefined;
    if (this.#token && this.runs) return saveNow;
    if (this.bye) return bye[this.bye.reason] ?? serverText(this.bye.textKind, pageTag()) ?? this.bye.text;
    return this.hello ? lost : this.#obstacle && obstacles[this.#obstacle];
  }

  /**
   * A command is never repeated, because it may have had its effect.
   *
   * @param {{ do: string } & Record<string, unknown>} command
   * @returns {Promise<any>} its result. It fails with `Rejected` or `Disconnected`.
   */
  send(command) {
    if (!this.isOnline) return Promise.reject(new Disconnected(pageWords().notSent));
    const id = this.#transmit(command);
    if (this.#waiting.size === 0 && !this.#isPinged) this.#pingAfter(SILENCE.waiting);
    return new Promise((resolve, reject) => this.#waiting.set(id, { resolve, reject }));
  }

  /** @param {string} text the presenter's key, or a link with a ticket */
  useKey(text) {
    this.#ticket = ticketIn(text);
    // A browser refuses to offer other characters, and no key has them.
    if (!this.#ticket) this.#key = text.trim().replace(/[^\w-]/g, '_') || '_';
    this.reconnect();
  }

  reconnect() {
    this.#disconnect();
    this.bye = undefined;
    this.#failures = 0;
    this.#connect();
    this.#update();
  }

  /** The ticket must leave the address at once, because the projector may show it. */
  #takeTicket() {
    const ticket = ticketIn(location.hash);
    if (ticket) history.replaceState(null, '', location.pathname + location.search);
    this.#ticket = ticket ?? this.#ticket;
    return ticket;
  }

  #connect() {
    const url = new URL(`../api/socket${this.#code ? `?room=${encodeURIComponent(this.#code)}` : ''}`, location.href);
    const secrets = { participant: this.#token, ticket: this.#ticket, key: this.#key };
    const offer = Object.entries(secrets).find(([, secret]) => secret);
    this.#setTimer(RESPONSE_TIMEOUT, () => this.#handleLoss());
    // A page that was opened as a file has no room server.
    if (!url.protocol.startsWith('http')) return;
    const socket = new WebSocket(url.href.replace('http', 'ws'), offer ? [PROTOCOL, offer.join('.')] : [PROTOCOL]);
    socket.binaryType = 'arraybuffer';
    // Old browsers have no DecompressionStream, and with it a later message could overtake this one.
    socket.onmessage = ({ data }) =>
      this.#receive(
        JSON.parse(typeof data === 'string' ? data : new TextDecoder().decode(unzlibSync(new Uint8Array(data)))),
      );
    socket.onclose = () => this.#handleLoss();
    this.#socket = socket;
  }

  /** @param {Push} message */
  #receive(message) {
    const waiting = message.type === 'reply' ? this.#waiting.get(message.id) : undefined;
    if (message.type === 'reply') this.#waiting.delete(message.id);
    this.#pingAfter(this.#waiting.size > 0 ? SILENCE.waiting : SILENCE.idle);
    switch (message.type) {
      case 'reply':
        return message.error === undefined
          ? waiting?.resolve(message.result)
          : waiting?.reject(new Rejected(message.error, message.errorKind));
      case 'bye':
        return this.#handleLoss(message);
      case 'hello':
        this.#handleHello(message);
        break;
      case 'scene': {
        const scene = unpackScene(message);
        this.#newestScene = this.#isCatchingUp ? { ...scene, isFinished: true } : scene;
        break;
      }
      case 'room':
        this.#isCatchingUp = false;
        this.room = { ...this.program, ...message };
        break;
      default:
        Object.assign(this, { [message.type]: message });
    }
    const id = this.room?.scene;
    if (id !== this.scene?.id) this.scene = id === this.#newestScene?.id ? this.#newestScene : undefined;
    if (['scene', 'room', 'notes'].includes(message.type)) this.#nameServersInReasons();
    this.#update();
  }

  /** The room server sends the claims of a question with IDs, and the names of the nodes with the scene. */
  #nameServersInReasons() {
    const { room, notes, scene } = this;
    const view = scene?.views.at(-1);
    if (!view) return;
    if (room?.poll?.graded) room.poll.graded = withBareClaims(room.poll.graded, view);
    if (notes?.question) notes.question = withBareClaims(notes.question, view);
  }

  /** @param {Hello} hello */
  #handleHello(hello) {
    this.hello = hello;
    this.isOnline = true;
    this.#isCatchingUp = true;
    this.bye = undefined;
    this.#ticket = undefined;
    this.#failures = 0;
    this.#key = hello.key ?? this.#key;
    if (this.#token) storedSecret(`token.${this.#code}`, this.#token);
    else if (hello.role === 'presenter') storedSecret(KEY, this.#key);
  }

  /** @param {object} command */
  #transmit(command) {
    this.#socket?.send(JSON.stringify({ ...command, id: (this.#lastId += 1) }));
    return this.#lastId;
  }

  /**
   * Pings the room server unless a message arrives first, and gives up on the socket if the ping gets no response
   * either.
   *
   * @param {number} silence in milliseconds
   */
  #pingAfter(silence) {
    this.#isPinged = false;
    this.#setTimer(silence, () => {
      this.#isPinged = true;
      this.#transmit({ do: 'ping' });
      this.#setTimer(RESPONSE_TIMEOUT, () => this.#handleLoss());
    });
  }

  /** After sleep or a change of the network, neither a pause nor an open socket means anything. */
  #wake() {
    if (this.isOnline) {
      if (!this.#isPinged) this.#pingAfter(0);
      return;
    }
    // The socket that is opening may have used up the ticket.
    const isRedeemingTicket = this.#ticket && this.#socket;
    if (this.hasGivenUp || isRedeemingTicket) return;
    this.#disconnect();
    this.#connect();
  }

  /** @param {Bye} [bye] */
  #handleLoss(bye) {
    this.#disconnect();
    if (bye?.reason === 'wrong-key') {
      const wasTicket = this.#ticket !== undefined;
      this.#ticket = undefined;
      // A browser that has used a link before still has the key.
      if (wasTicket && this.#key) return this.#connect();
      if (this.#key === storedSecret(KEY)) storedSecret(KEY, null);
      this.#key = undefined;
    }
    // That the room server has shut down stays true while nobody answers.
    this.bye = bye ?? (this.bye?.reason === 'shutdown' ? this.bye : undefined);
    const wasRefused = bye && bye.reason !== 'shutdown';
    const backoff = wasRefused ? BACKOFF.longest : Math.min(BACKOFF.longest, BACKOFF.first * 2 ** this.#failures);
    this.#failures += 1;
    // The random part keeps 200 phones from coming back in the same moment.
    const pause = backoff * (0.5 + Math.random() / 2);
    if (!this.hasGivenUp) this.#setTimer(pause, () => this.#connect());
    if (!this.hello && !bye) this.#findObstacle();
    return this.#update();
  }

  /** A browser does not tell why a socket has failed. An ordinary request to the same room server does. */
  async #findObstacle() {
    // The request of the last failure still hangs.
    if (this.#failures > 1) this.#obstacle ??= 'unreachable';
    const reply = await fetch(new URL('../api/ping', location.href)).catch(() => undefined);
    const isLost = reply ? reply.status >= 500 : location.protocol !== 'file:';
    // A room server answers a ping with 204. If it does, then something between it and this page blocks only sockets.
    if (isLost) this.#obstacle = 'unreachable';
    else if (reply?.status === 204) this.#obstacle = 'blocked';
    else this.#obstacle = 'noRoomServer';
    this.#update();
  }

  #disconnect() {
    clearTimeout(this.#timer);
    if (this.#socket) Object.assign(this.#socket, { onmessage: null, onclose: null }).close();
    this.#socket = undefined;
    this.isOnline = false;
    for (const { reject } of this.#waiting.values()) reject(new Disconnected(pageWords().noReply));
    this.#waiting.clear();
  }

  /**
   * There is only one timer, so this cancels whatever was scheduled before.
   *
   * @param {number} millis
   * @param {() => void} run
   */
  #setTimer(millis, run) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(run, millis);
  }

  #update() {
    showBanner(this.problem);
    this.#onChange();
  }
}
