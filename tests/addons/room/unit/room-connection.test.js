import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { Disconnected } from '../../../../www/addons/room/connection.js';
import { fakePage, settle } from './fake-room-server.js';

const tables = { nodes: [], views: [] };
const packed = (id) => new Uint8Array(deflateSync(JSON.stringify({ type: 'scene', id, isFinished: false, tables })));
const SCREEN = 'http://a.org/room/screen.html?code=KQ7M';

test('a participant has one random token for each room, and the socket lies under the path of the site', (t) => {
  const page = fakePage(t);
  const tokenFor = (code) => (page.connect({ code }), page.socket.greet(), page.socket.protocols[1]);
  const token = tokenFor('KQ7M');
  assert.equal(page.socket.url, 'wss://a.org/raft/api/socket?room=KQ7M');
  assert.match(token, /^participant\.[\w-]{20,64}$/);
  assert.equal(tokenFor('KQ7M'), token);
  assert.notEqual(tokenFor('CDFH'), token);
  page.storage.room = 0;
  assert.equal(tokenFor('JKMN'), tokenFor('JKMN'), 'the tab remembers it');
  sessionStorage.room = 0;
  const unsaved = tokenFor('PQRT');
  page.socket.onclose();
  page.wait(500);
  assert.equal(page.socket.protocols[1], unsaved, 'the page remembers it');
});

test('a scene shows together with its room, and without a motion if it began while the page was away', (t) => {
  const page = fakePage(t);
  const connection = page.connect();
  const shown = () => [connection.scene?.id, connection.scene?.isFinished];
  page.socket.greet();
  page.socket.push(packed(1), { type: 'room', scene: 1 }, packed(2));
  assert.deepEqual(shown(), [1, true]);
  page.socket.push({ type: 'room', scene: 2 });
  assert.deepEqual(shown(), [2, false]);
  connection.reconnect();
  page.socket.greet();
  page.socket.push(packed(5), { type: 'room', scene: 5 });
  assert.deepEqual(shown(), [5, true]);
  page.socket.push({ type: 'room', scene: 6 });
  assert.equal(connection.scene, undefined, 'a member of a team gets no scenes');
});

test('each room has the program that came once', (t) => {
  const page = fakePage(t);
  const connection = page.connect();
  page.socket.greet();
  page.socket.push({ type: 'program', title: 'Raft' }, { type: 'room', part: 1 }, { type: 'room', part: 2 });
  assert.deepEqual(connection.room, { type: 'room', title: 'Raft', part: 2 });
});

test('the pause between attempts doubles up to a limit, has a random part, and starts again after a success', (t) => {
  const page = fakePage(t);
  page.connect();
  const random = t.mock.method(Math, 'random', () => 1);
  const pause = () => {
    const { socket } = page;
    socket.onclose();
    let millis = 0;
    for (; page.socket === socket; millis += 50) page.wait(50);
    return millis;
  };
  assert.deepEqual(Array.from({ length: 6 }, pause), [500, 1000, 2000, 4000, 8000, 8000]);
  assert.match(page.banner.textContent, /is not responding/);
  page.socket.greet();
  assert.equal(page.banner.textContent, '');
  random.mock.mockImplementation(() => 0);
  assert.equal(pause(), 250);
  assert.match(page.banner.textContent, /connection was lost/);
});

test('a page that gets no socket finds out whether a room server is there, and says what to try', async (t) => {
  const page = fakePage(t);
  page.connect();
  const fail = async (status) => {
    page.fetch.mock.mockImplementationOnce(async () => (status ? { status } : Promise.reject(new TypeError('failed'))));
    page.socket.onclose();
    await settle();
    const said = page.banner.textContent;
    page.wait(8000);
    return said;
  };
  assert.match(await fail(204), /blocking its live connection.*VPN/);
  assert.equal(`${page.fetch.mock.calls[0].arguments[0]}`, 'https://a.org/raft/api/ping');
  assert.match(await fail(404), /raft-playground master/);
  assert.match(await fail(502), /is not responding/);
  assert.match(await fail(200), /raft-playground master/, 'a host that has a page for every path');
  assert.match(await fail(), /is not responding/);
  page.socket.greet();
  assert.equal(page.banner.textContent, '');
  page.socket.onclose();
  assert.equal(page.fetch.mock.callCount(), 5, 'a socket that has worked is not blocked');
});

test('a socket that never opens is replaced, and so is one that dies silently', (t) => {
  const page = fakePage(t);
  const connection = page.connect();
  page.wait(10_500);
  assert.deepEqual(
    page.sockets.map(({ isClosed }) => isClosed),
    [true, false],
  );
  page.socket.greet();
  page.wait(15_000);
  assert.equal(page.socket.sent.at(-1).do, 'ping');
  page.socket.reply();
  page.wait(24_900);
  assert.equal(connection.isOnline, true);
  page.wait(600);
  assert.equal(page.sockets.length, 3);
});

test('a page that wakes up checks its socket at once, or opens one at once', (t) => {
  const page = fakePage(t);
  page.connect();
  page.socket.greet();
  page.document.dispatchEvent(new Event('visibilitychange'));
  page.wait(1);
  assert.equal(page.socket.sent.at(-1).do, 'ping');
  page.socket.onclose();
  page.window.dispatchEvent(new Event('online'));
  assert.equal(page.sockets.length, 2);
  page.wait(1000);
  assert.equal(page.sockets.length, 2, 'the pause is over');
});

test('a command gets its result or an error, and is never repeated', async (t) => {
  const page = fakePage(t);
  const connection = page.connect();
  await assert.rejects(connection.send({ do: 'next' }), /Nothing was sent/);
  page.socket.greet();
  const [first, second, third] = ['runs', 'back', 'next'].map((name) => connection.send({ do: name }));
  page.socket.push({ type: 'reply', id: 2, error: 'no' }, { type: 'reply', id: 1, result: [7] });
  page.wait(12_500);
  assert.deepEqual(await first, [7]);
  await assert.rejects(second, (error) => error.message === 'no' && !(error instanceof Disconnected));
  await assert.rejects(
    third,
    (error) => /before the server replied/.test(error.message) && error instanceof Disconnected,
  );
  page.socket.greet();
  assert.deepEqual(page.socket.sent, []);
});

for (const [reason, sentence, attempts] of [
  ['shutdown', /shut down/, 'soon'],
  ['full', /server is full/, 'later'],
  ['closed', /closed to newcomers/, 'later'],
  ['flood', /too many requests/, 'later'],
  ['slow', /too slow/, 'later'],
  ['no-room', /no room with this code/, 'never'],
  ['wrong-key', /its own words/, 'never'],
  ['version', /Reload/, 'never'],
  ['replaced', /other tabs/, 'never'],
]) {
  test(`after "${reason}" the page says why, and tries again ${attempts}`, (t) => {
    const page = fakePage(t);
    page.connect();
    page.socket.push({ type: 'bye', reason, text: 'its own words' });
    assert.match(page.banner.textContent, sentence);
    page.wait(3900);
    assert.equal(page.sockets.length, attempts === 'soon' ? 2 : 1);
    page.wait(4100);
    assert.equal(page.sockets.length, attempts === 'never' ? 1 : 2);
    page.window.dispatchEvent(new Event('online'));
    assert.equal(page.sockets.length, attempts === 'never' ? 1 : 3);
  });
}

test('a ticket leaves the address at once and becomes the key, which outlasts the link', (t) => {
  const page = fakePage(t, `${SCREEN}#ticket=abc`);
  page.connect({ as: 'presenter' });
  assert.deepEqual([page.location.href, page.socket.protocols[1]], [SCREEN, 'ticket.abc']);
  page.socket.greet({ role: 'presenter', key: 'secret' });
  page.location.hash = 'ticket=abc';
  page.connect({ as: 'presenter' });
  page.socket.push({ type: 'bye', reason: 'wrong-key' });
  assert.equal(page.socket.protocols[1], 'key.secret');
  page.connect();
  assert.match(page.socket.protocols[1], /^participant\./, 'a phone page never offers the key');
});

test('a room server under another path of the host neither gets the key nor makes the browser forget it', (t) => {
  const page = fakePage(t, 'https://a.org/one/room/steer.html#ticket=abc');
  page.connect({ as: 'presenter' });
  page.socket.greet({ role: 'presenter', key: 'secret' });
  page.location.pathname = '/two/room/steer.html';
  page.connect({ as: 'presenter' });
  assert.deepEqual(page.socket.protocols, ['raft-room-1']);
  page.socket.push({ type: 'bye', reason: 'wrong-key' });
  page.location.pathname = '/one/room/screen.html';
  page.connect({ as: 'presenter' });
  assert.equal(page.socket.protocols[1], 'key.secret');
});

test('a page that becomes visible waits for the answer to its ticket, which works only once', (t) => {
  const page = fakePage(t, `${SCREEN}#ticket=abc`);
  page.connect({ as: 'presenter' });
  page.document.dispatchEvent(new Event('visibilitychange'));
  assert.deepEqual([page.sockets.length, page.socket.isClosed], [1, false]);
});

test('a phone that has the runs of an ended room asks to save them when the room server goes', (t) => {
  const page = fakePage(t);
  page.connect();
  page.socket.greet();
  page.socket.push({ type: 'runs', runs: [] }, { type: 'bye', reason: 'shutdown' });
  assert.match(page.banner.textContent, /Save the runs now/);
});

test('a key is kept only while the room server accepts it', (t) => {
  const page = fakePage(t, SCREEN);
  const connection = page.connect({ as: 'presenter' });
  assert.deepEqual(page.socket.protocols, ['raft-room-1']);
  connection.useKey(' sec ret\n');
  assert.deepEqual([page.socket.protocols[1], page.storage.length], ['key.sec_ret', 0]);
  page.socket.greet({ role: 'presenter' });
  assert.equal(page.storage.length, 1);
  page.socket.push({ type: 'bye', reason: 'wrong-key' });
  assert.equal(page.storage.length, 0);
});

test('the reasons of a poll and of the coming question get the names and the violation of the scene', (t) => {
  const page = fakePage(t, SCREEN);
  const connection = page.connect({ as: 'presenter' });
  const violation = { invariant: 'in-order', steps: 9, text: 'n5 applies slot 3 after slot 1' };
  const views = [{ nodes: [0], messages: [], clients: [], violation }];
  const nodes = [[{ id: 'n5', name: 'leader 2' }, 0]];
  const leads = { kind: 'leads', values: { node: 'n5' } };
  const question = { claims: [[leads, { kind: 'violation', values: { invariant: 'in-order' } }]] };

  page.socket.greet();
  page.socket.push(
    { type: 'scene', id: 1, tables: { views, nodes, logs: [[]], links: [] } },
    { type: 'room', scene: 1, poll: { graded: question } },
    { type: 'notes', question },
  );

  for (const { claims } of [connection.room.poll.graded, connection.notes.question]) {
    assert.deepEqual(
      claims[0].map(({ values }) => values),
      [{ node: 'leader 2' }, { invariant: 'in-order', text: 'leader 2 applies slot 3 after slot 1' }],
    );
  }
});
