// Starts the servers of the program on loopback, and lists what they answer. tools/release-lists.mjs records that for a
// release, and tests/crates/released.test.js repeats the recorded requests.
import { spawn, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { listFields } from './json-fields.mjs';

/** In milliseconds. `serve` first builds the page if that is out of date. */
const TIME_LIMIT = 600_000;
const HEADERS = ['content-type', 'location', 'access-control-allow-origin'];
/** What only the page of `cluster` reads, and what depends on the moment of the request. */
const FOR_THE_PAGE = /^(node|steps|nodes\.detail)\./;
const SITE = ['GET /index.html', 'GET /learn', 'GET /learn/', 'GET /sim.js', 'GET /raft_bg.wasm', 'GET /no/such/page'];

/**
 * A request is `METHOD PATH BODY`, or a command that talks to the server. A condition such as `If-Match:*` may precede
 * the body. The first group of `address` is where the server says that it listens.
 *
 * @type {Record<string, { command: string, address: RegExp, requests: string[] }>}
 */
export const SERVERS = {
  serve: {
    command: 'serve story.toml',
    address: /(http:\S+)/,
    requests: [...SITE, 'GET /', 'GET /build.json', 'GET /scenarios/your_file.toml'],
  },
  master: {
    command: 'master --state state --site SITE',
    address: /listens at (http:\S+)/,
    requests: [
      ...SITE,
      'GET /4w3d',
      'GET /room/?code=4W3D',
      'GET /room/screen.html',
      'GET /room/steer.html',
      // It refuses a request that is no WebSocket, but not with 404. Its messages are no public interface.
      'GET /api/socket',
      'apply story.toml --state state --json',
    ],
  },
  cluster: {
    command: 'cluster --nodes 1 --site SITE',
    address: /Watch at (http:\S+)/,
    requests: [...SITE, 'GET /cluster/', 'GET /cluster/nodes.json?n1=0'],
  },
  node: {
    // This runs `node` twice, and finds free ports for both.
    command: 'cluster --nodes 2 --site SITE',
    address: /n1 listens at (http:\S+)/,
    requests: [
      'PUT /v1/leader/n1',
      'PUT /v1/keys/x?id=1 {"value":"7"}',
      'PUT /v1/keys/x {"value":"8"}',
      'PUT /v1/keys/x?id=1 {"value":"8"}',
      'PUT /v1/keys/x?overwrite=true {"value":"8"}',
      'GET /v1/keys/x',
      'DELETE /v1/keys/x?id=2',
      'GET /v1/keys/x?id=3',
      `GET /v1/keys/x?id=${'4'.repeat(257)}`,
      'PUT /v1/keys/y If-None-Match:* {"value":"1"}',
      'PUT /v1/keys/y?overwrite=true If-None-Match:* {"value":"2"}',
      'DELETE /v1/keys/y If-Match:"tag"',
      'DELETE /v1/keys/y If-Match:*',
      'DELETE /v1/keys/y?id=5 If-Match:*',
      'POST /v1/snapshot',
      'GET /v1/status',
      'GET /v1/health',
      'GET /v1/watch?after=0',
      'GET /metrics',
      'PUT /v1/members/n2?learner=true',
      'PUT /v1/members/n2',
      'DELETE /v1/members/n2',
      'PUT /v1/members/n3',
      'GET /v1/nothing',
    ],
  },
};

/** @param {string} word of a request */
const isCondition = (word) => word.startsWith('If-');

/**
 * The status and the headers of an answer, with its JSON fields or its metrics.
 *
 * @param {string} url
 * @param {string} request
 * @returns {Promise<string[]>}
 */
async function listAnswer(url, request) {
  const [method, path, ...rest] = request.split(' ');
  const conditions = rest.filter(isCondition).map((word) => word.split(':'));
  const body = rest.find((word) => !isCondition(word));
  const options = { method, headers: Object.fromEntries(conditions), body };
  const response = await fetch(new URL(path, url), { ...options, redirect: 'manual' });
  const text = await response.text();
  // A node on a busy computer may have no leader yet. The time limit of the server ends these attempts.
  if ([503, 504].includes(response.status)) return listAnswer(url, request);
  const { headers } = response;
  const fields = headers.get('content-type') === 'application/json' ? listFields(JSON.parse(text)) : [];
  return [
    String(response.status),
    ...HEADERS.filter((name) => headers.has(name)).map((name) => `${name}: ${headers.get(name)}`),
    ...new Set(fields.filter((field) => !FOR_THE_PAGE.test(field))),
    ...(text.match(/(?<=^# TYPE ).*/gm) ?? []),
  ];
}

/**
 * What a server prints until it is ready.
 *
 * @param {import('node:stream').Readable} stdout
 */
async function readUntilReady(stdout) {
  let printed = '';
  for await (const line of createInterface({ input: stdout })) {
    printed += `${line}\n`;
    if (line.includes('Ctrl-C')) break;
  }
  stdout.resume();
  return printed;
}

/**
 * Starts a server in an empty folder, and sends the requests in their order.
 *
 * @param {string} program
 * @param {string} name in `SERVERS`
 * @param {string[]} requests
 * @returns {Promise<Record<string, string[]>>} by the request
 */
export async function listAnswers(program, name, requests, site = 'dist') {
  const { command, address } = SERVERS[name];
  const cwd = mkdtempSync(join(tmpdir(), 'routes-'));
  writeFileSync(join(cwd, 'story.toml'), `script = '''\nsay "One."\ntimeout n1\n'''\n`);
  // A room server announces itself in the user's data folder, and a node would demand the user's secret.
  const env = { ...process.env, XDG_DATA_HOME: cwd, RAFT_PLAYGROUND_KEY: undefined, RAFT_PLAYGROUND_SECRET: undefined };
  const options = { cwd, env, timeout: TIME_LIMIT };
  const words = command.split(' ').map((word) => (word === 'SITE' ? resolve(site) : word));
  const server = spawn(program, [...words, '--port', '0'], { ...options, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'exit');
  try {
    const printed = await readUntilReady(server.stdout);
    const url = address.exec(printed)?.[1];
    if (!url) throw new Error(`\`${command}\` did not print a URL. Its output was: ${printed}`);
    /** @type {Record<string, string[]>} */
    const answers = {};
    for (const request of requests) {
      answers[request] = /^[A-Z]/.test(request)
        ? await listAnswer(url, request)
        : listFields(JSON.parse(String(execFileSync(program, request.split(' '), options))));
    }
    return answers;
  } finally {
    server.kill();
    await ended;
    rmSync(cwd, { recursive: true });
  }
}
