// A real room server, a client of it without a browser, and a network that can fail. benches/room.mjs uses them, too.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { inflateSync } from 'node:zlib';
import { WebSocket } from 'ws';

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
/** The variable chooses another program than the one that `cargo build` makes. */
export const PROGRAM =
  process.env.RAFT_PLAYGROUND_BIN ??
  join(process.env.CARGO_TARGET_DIR ?? join(ROOT, 'target'), 'debug/raft-playground');
/** A room server that nobody stops ends after this many milliseconds. */
const TIME_LIMIT = 900_000;

/** It serves dist/ on a free port of loopback, and has a temporary folder. */
export class RoomServer {
  folder = mkdtempSync(join(tmpdir(), 'raft-playground-'));
  /** For commands that must find this room server, and not the user's own. */
  env = { ...process.env, XDG_DATA_HOME: this.folder };
  /** @type {import('node:child_process').ChildProcess | undefined} */
  process;
  port = 0;
  key = '';

  /** @param {string[]} args */
  constructor(args = [], program = PROGRAM) {
    this.program = program;
    this.args = ['master', '--site', join(ROOT, 'dist'), '--state', join(this.folder, 'state'), '--port', '0', ...args];
  }

  /** After `kill`, it starts with the same state, on another port. */
  async start() {
    const child = spawn(this.program, this.args, {
      env: this.env,
      stdio: ['ignore', 'pipe', 'inherit'],
      timeout: TIME_LIMIT,
    });
    this.process = child;
    await once(child, 'spawn');
    let printed = '';
    for await (const line of createInterface({ input: child.stdout })) {
      printed += `${line}\n`;
      if (line.includes('#ticket=')) break;
    }
    child.stdout.resume();
    const [, port, ticket] = /127\.0\.0\.1:(\d+)[^]*#ticket=([\w-]+)/.exec(printed) ?? [];
    if (!ticket) throw new Error(`The room server has printed no link, but: ${printed}`);
    this.port = Number(port);
    const client = await Client.open(this.port, `ticket.${ticket}`);
    this.key = client.latest.hello.key;
    client.socket.terminate();
    return this;
  }

  /** A presenter of this room, or of the overview. @param {string} [code] */
  presenter(code) {
    return Client.open(this.port, `key.${this.key}`, code);
  }

  async kill() {
    this.port = 0;
    if (this.process?.kill('SIGKILL')) await once(this.process, 'exit');
  }

  async remove() {
    await this.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** @param {number} port @param {string} credential @param {string} [code] */
export const openSocket = (port, credential, code) =>
  new WebSocket(`ws://127.0.0.1:${port}/api/socket${code ? `?room=${code}` : ''}`, ['raft-room-1', credential], {
    perMessageDeflate: false,
    skipUTF8Validation: true,
  });

/** @param {Buffer} data @param {boolean} isBinary */
export const parse = (data, isBinary) => JSON.parse(String(isBinary ? inflateSync(data) : data));

export class Client {
  /** The latest message of each type. @type {Record<string, any>} */
  latest = {};
  /** @type {Map<number, (reply: { result?: unknown, error?: string }) => void>} */
  #waiting = new Map();

  /** @param {number} port @param {string} credential @param {string} [code] */
  static async open(port, credential, code) {
    const client = new Client(openSocket(port, credential, code));
    await once(client.socket, 'message');
    // The state comes before the first reply.
    await client.send({ do: 'ping' });
    return client;
  }

  /** @param {WebSocket} socket */
  constructor(socket) {
    this.socket = socket;
    socket.on('message', (data, isBinary) => {
      const message = parse(/** @type {Buffer} */ (data), isBinary);
      this.latest[message.type] = message;
      if (message.type === 'reply') this.#waiting.get(message.id)?.(message);
    });
    // `close` follows each error.
    socket.on('error', () => {});
    socket.on('close', () => this.#waiting.forEach((answer) => answer({ error: this.latest.bye?.text ?? 'closed' })));
  }

  /** @param {object} command @returns {Promise<any>} its result, when `latest` has its effect */
  send(command) {
    return new Promise((resolve, reject) => {
      const id = this.#waiting.size + 1;
      this.#waiting.set(id, ({ result, error }) => (error ? reject(new Error(error)) : resolve(result)));
      this.socket.send(JSON.stringify({ ...command, id }), (error) => error && reject(error));
    });
  }
}

/** The way from one device to the room server. Its port stays when the room server starts again. */
export class Network {
  /** Bytes that the device has received, with all headers. */
  received = 0;
  /** @type {Set<import('node:net').Socket>} */
  #sockets = new Set();
  #isUp = true;
  #server = createServer({ noDelay: true });
  port = 0;

  /** @param {() => number} serverPort 0 while there is no room server */
  async open(serverPort) {
    this.#server.on('connection', (device) => {
      if (!this.#isUp || !serverPort()) return device.destroy();
      const server = connect({ port: serverPort(), host: '127.0.0.1', noDelay: true });
      server.on('data', (data) => (this.received += data.length));
      for (const [from, to] of [
        [device, server],
        [server, device],
      ]) {
        this.#sockets.add(from);
        from.on('error', () => to.destroy()).pipe(to);
      }
    });
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    this.port = /** @type {import('node:net').AddressInfo} */ (this.#server.address()).port;
    return this;
  }

  cut() {
    this.#isUp = false;
    for (const socket of this.#sockets) socket.destroy();
  }

  restore() {
    this.#isUp = true;
  }

  close() {
    this.cut();
    this.#server.close();
  }
}
