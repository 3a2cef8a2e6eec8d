// A room with 500 participants on loopback: how long a step takes to reach the last one, and what that costs.
//
//   node benches/room.mjs [program] [participants] [writes]
//
// A time runs from sending the command until the last participant has the whole scene, so it includes the simulation
// and the save to disk. All participants live in this process. They only note when a message arrives, but they do so
// one after the other, and that stays in each time. The peer shows how much it is: a bare `ws` server that sends the
// same messages to the same participants, and neither simulates nor saves. Memory is read from /proc, so this needs
// Linux.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { WebSocketServer } from 'ws';
import { Client, RoomServer, openSocket, parse } from '../tests/addons/room/e2e/room-server.js';
import { IS_SMOKE } from './smoke.mjs';

const [PROGRAM = 'target/release-lto/raft-playground', ...counts] = process.argv.slice(2);
const [PARTICIPANTS = IS_SMOKE ? 2 : 500, WRITES = IS_SMOKE ? 6 : 300] = counts.map(Number);
/** Milliseconds between two steps, in which the participants read the rest of the last one. */
const PAUSE = IS_SMOKE ? 0 : 30;
const TIME_LIMIT = 30_000;
/** The room server drops a stalled participant after 20 seconds, so a new one comes before that. */
const STALL = 19_000;
/** A participant may send 50 messages at once: the answers stay below that, and a flood does not. */
const [ROUNDS_OF_ANSWERS, FLOOD] = [IS_SMOKE ? 1 : 20, 1000];

/** @typedef {import('ws').WebSocket} WebSocket */
/**
 * The messages that a participant got for one step.
 *
 * @typedef {{ data: Buffer, isBinary: boolean }[]} Messages
 */
/** @typedef {{ scene: number, messages: Messages }} Step */

/**
 * @param {() => boolean} isDone
 * @param {string} what
 */
async function until(isDone, what) {
  const start = performance.now();
  while (!isDone()) {
    if (performance.now() - start > TIME_LIMIT) throw new Error(`Not all participants got ${what}.`);
    await sleep(5);
  }
}

class Hall {
  /** @type {{ socket: WebSocket, scenes: { data: Buffer, at: number }[], repliedAt: number, reply?: Buffer }[]} */
  seats = [];
  /** What the first participant has got since the last step, and how many bytes since it came. @type {Messages} */
  messages = [];
  bytes = 0;

  /**
   * @param {number} port
   * @param {string} [code]
   */
  async fill(port, code) {
    for (let at = 0; at < PARTICIPANTS; at++) {
      const socket = openSocket(port, `participant.p${at}`, code);
      /** @type {Hall['seats'][0]} */
      const seat = { socket, scenes: [], repliedAt: 0 };
      socket.on('message', (/** @type {Buffer} */ data, isBinary) => {
        if (isBinary) seat.scenes.push({ data, at: performance.now() });
        else if (!seat.repliedAt && data.includes('"reply"')) [seat.repliedAt, seat.reply] = [performance.now(), data];
        if (at > 0) return;
        this.messages.push({ data, isBinary });
        this.bytes += data.length + (data.length < 126 ? 2 : data.length < 2 ** 16 ? 4 : 10);
      });
      await once(socket, 'message');
      this.seats.push(seat);
    }
    await sleep(IS_SMOKE ? 0 : 500);
    return this;
  }

  /**
   * @param {() => Promise<number | undefined>} send returns the ID of the new scene, if there is one
   * @returns {Promise<Step & { time: number } | undefined>}
   */
  async step(send) {
    for (const seat of this.seats) seat.scenes = [];
    this.messages = [];
    const start = performance.now();
    const scene = await send();
    // Nothing is decoded while messages are on their way.
    if (scene !== undefined) await until(() => this.seats.every(({ scenes }) => scenes.length > 0), 'a scene');
    await sleep(PAUSE);
    if (scene === undefined) return undefined;
    /** By the checksum at the end of a scene. @type {Map<number, number>} */
    const ids = new Map();
    const isNew = (/** @type {{ data: Buffer }} */ { data }) => {
      const sum = data.readUInt32BE(data.length - 4);
      if (!ids.has(sum)) ids.set(sum, parse(data, true).id);
      return Number(ids.get(sum)) >= scene;
    };
    await until(() => this.seats.every(({ scenes }) => scenes.some(isNew)), `scene ${scene}`);
    const last = Math.max(...this.seats.map(({ scenes }) => Number(scenes.find(isNew)?.at)));
    return { scene, messages: this.messages, time: last - start };
  }

  /**
   * All answer at once, in each round with another choice.
   *
   * @param {{ id: number, choices: string[] }} poll
   */
  async answer({ id, choices }, before = async () => {}) {
    const times = [];
    for (let round = 0; round < ROUNDS_OF_ANSWERS; round++) {
      const text = JSON.stringify({ id: round, do: 'answer', poll: id, choices: [choices[round % choices.length]] });
      await before();
      for (const seat of this.seats) seat.repliedAt = 0;
      const start = performance.now();
      for (const { socket } of this.seats) socket.send(text);
      await until(() => this.seats.every(({ repliedAt }) => repliedAt > 0), 'a reply');
      const refused = this.seats.find(({ reply }) => reply?.includes('"error"'));
      if (refused) throw new Error(`An answer was refused: ${refused.reply}`);
      times.push(Math.max(...this.seats.map(({ repliedAt }) => repliedAt)) - start);
      await sleep(PAUSE);
    }
    return times;
  }

  leave() {
    for (const { socket } of this.seats) socket.terminate();
  }
}

/**
 * One participant that never reads, and one that floods the room server just before each command, and comes back if it
 * is dropped.
 */
class Trouble {
  dropped = 0;
  /** @type {Client | undefined} */
  #flooder;
  /** @type {Client | undefined} */
  #stalled;
  #stalledAt = -Infinity;

  /**
   * @param {number} port
   * @param {string} code
   */
  constructor(port, code) {
    this.join = (/** @type {string} */ token) => Client.open(port, `participant.${token}`, code);
  }

  async flood() {
    if (performance.now() - this.#stalledAt > STALL) {
      this.#stalled?.socket.terminate();
      [this.#stalled, this.#stalledAt] = [await this.join('stalled'), performance.now()];
      this.#stalled.socket.pause();
    }
    if (this.#flooder?.latest.bye?.reason === 'flood') this.dropped += 1;
    this.#flooder?.socket.terminate();
    this.#flooder = await this.join('flooding');
    for (let count = 0; count < FLOOD; count++) this.#flooder.socket.send('{"id":0,"do":"ping"}');
  }

  leave() {
    for (const client of [this.#stalled, this.#flooder]) client?.socket.terminate();
  }
}

/**
 * Plays a lecture to its end, or injects writes into the cluster of the class.
 *
 * @param {RoomServer} roomServer
 * @param {string | undefined} lecture
 * @param {boolean} hasTrouble
 */
async function playRoom(roomServer, lecture, hasTrouble) {
  const overview = await roomServer.presenter();
  const { code } = await overview.send({ do: 'start', definition: lecture });
  overview.socket.terminate();
  const [presenter, hall] = [await roomServer.presenter(code), await new Hall().fill(roomServer.port, code)];
  const trouble = new Trouble(roomServer.port, code);
  const before = async () => void (hasTrouble && (await trouble.flood()));
  const { latest } = presenter;
  const steps = [];
  let [answers, bytesOfAnswers] = [/** @type {number[]} */ ([]), 0];
  for (let writes = 0; lecture ? latest.room.place !== 'end' : writes < WRITES;) {
    // Five clients get a write, and then the consequences play. More would not end within the scenes that a step gets.
    const isWrite = !lecture && (writes % 5 > 0 || !latest.scene.rest);
    const write = { do: 'step', step: `put c${1 + (writes % 9)} key${writes} value${writes}` };
    if (isWrite) writes += 1;
    await before();
    const step = await hall.step(async () => {
      const old = latest.room.scene;
      await presenter.send(isWrite ? write : { do: 'next' });
      return latest.room.scene === old ? undefined : latest.room.scene;
    });
    if (step) steps.push(step);
    if (!lecture || !latest.room.hasQuestion || answers.length > 0) continue;
    bytesOfAnswers -= hall.bytes;
    await presenter.send({ do: 'ask' });
    answers = await hall.answer(latest.room.poll, before);
    while (latest.room.poll.phase !== 'revealed') await presenter.send({ do: 'ask' });
    await sleep(PAUSE);
    bytesOfAnswers += hall.bytes;
    if (IS_SMOKE) break;
  }
  const entries = lecture ? 0 : await longestLog(roomServer, code);
  await presenter.send({ do: 'stop' });
  for (const group of [hall, trouble]) group.leave();
  presenter.socket.terminate();
  return { steps, answers, entries, bytes: hall.bytes - bytesOfAnswers, dropped: trouble.dropped };
}

/**
 * @param {RoomServer} roomServer
 * @param {string} code
 */
async function longestLog(roomServer, code) {
  const { latest, socket } = await roomServer.presenter();
  socket.terminate();
  const { nodes } = latest.overview.rooms.find((/** @type {any} */ room) => room.code === code);
  return Math.max(...nodes.map((/** @type {any} */ node) => node.last));
}

/** The peer, in a process of its own. */
async function servePeer() {
  const [steps] = /** @type {[Step[]]} */ (await once(process, 'message'));
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  server.on('listening', () => process.send?.(server.address() ?? {}));
  /** @type {WebSocket[]} */
  const participants = [];
  server.on('connection', (socket, { headers }) => {
    if (headers['sec-websocket-protocol']?.includes('participant')) participants.push(socket);
    socket.send('{"type":"hello"}');
    socket.on('message', (text) => {
      const { id, at } = JSON.parse(String(text));
      socket.send(JSON.stringify({ type: 'reply', id }));
      if (at === undefined) return;
      for (const each of participants)
        for (const { data, isBinary } of steps[at].messages) each.send(data, { binary: isBinary });
    });
  });
  process.on('disconnect', () => process.exit());
}

/** @param {Step[]} steps */
async function playPeer(steps) {
  const child = fork(fileURLToPath(import.meta.url), ['--peer'], { serialization: 'advanced' });
  child.send(steps);
  const [{ port }] = await once(child, 'message');
  const [presenter, hall] = [await Client.open(port, 'key.none'), await new Hall().fill(port)];
  const times = [];
  for (const [at, { scene }] of steps.entries()) {
    times.push(Number((await hall.step(() => presenter.send({ at }).then(() => scene)))?.time));
  }
  const [answers, memory] = [await hall.answer({ id: 0, choices: ['yes'] }), peakMemory(child.pid)];
  hall.leave();
  child.disconnect();
  return { times, answers, memory };
}

const peakMemory = (/** @type {number | undefined} */ pid) =>
  `${(Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024).toFixed(0)} MB`;

/**
 * @param {string} name
 * @param {number[]} times
 */
function report(name, times) {
  const sorted = [...times].sort((a, b) => a - b);
  const cells = [0.5, 0.99, 1].map((share) => sorted[Math.ceil(share * sorted.length) - 1].toFixed(1).padStart(9));
  console.log(`${name.padEnd(58)}${String(times.length).padStart(6)}${cells.join('')}`);
}

/**
 * @param {RoomServer} roomServer
 * @param {boolean} hasTrouble
 */
async function playAll(roomServer, hasTrouble) {
  const rooms = [];
  for (const name of ['ten_minutes', 'in_practice', undefined])
    rooms.push(await playRoom(roomServer, name, hasTrouble));
  const [first, second, open] = rooms;
  const timesOf = (/** @type {{ time: number }[]} */ steps) => steps.map(({ time }) => time);
  const steps = rooms.flatMap((room) => room.steps);
  report('  a step reaches the last participant', timesOf(steps));
  report('    in both lectures', timesOf([...first.steps, ...second.steps]));
  report(`    writes and their consequences, up to ${open.entries} entries`, timesOf(open.steps));
  report('  all answer at once, until the last acknowledgement', [...first.answers, ...second.answers]);
  return { steps, first, second, dropped: first.dropped + second.dropped + open.dropped };
}

async function main() {
  const roomServer = new RoomServer([], PROGRAM);
  try {
    await roomServer.start();
    console.log(
      `${`${PARTICIPANTS} participants; milliseconds`.padEnd(58)} count      p50      p99      max\nthe room server`,
    );
    const { steps, first, second } = await playAll(roomServer, false);
    console.log('the room server, with a stalled and a flooding participant');
    const { dropped } = await playAll(roomServer, true);
    const memory = peakMemory(roomServer.process?.pid);
    await roomServer.kill();
    console.log('a bare ws server, with the same messages');
    const peer = await playPeer(steps);
    report('  a step reaches the last participant', peer.times);
    report('  all answer at once, until the last acknowledgement', peer.answers);
    console.log(`\nThe room server dropped the flooding participant ${dropped} times.`);
    console.log(`Peak resident memory: room server ${memory}, bare server ${peer.memory}.`);
    const [one, two] = [first, second].map(({ bytes }) => `${(bytes / 1000).toFixed(0)} KB`);
    console.log(`A phone receives ${one} for ten_minutes and ${two} for in_practice, without its page and the polls.`);
  } finally {
    await roomServer.remove();
  }
}

await (PROGRAM === '--peer' ? servePeer() : main());
