// tools/shared/serve.mjs, the server of `./build.sh serve`.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { get } from 'node:http';
import { test } from 'node:test';
import { staticServer } from '../../tools/shared/serve.mjs';

test('it answers only to local names, and leads from a folder to its page', async (t) => {
  const server = staticServer('dist').listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const { port } = server.address();
  for (const [host, path, status, location] of [
    [`127.0.0.1:${port}`, '/', 200],
    ['LOCALHOST', '/learn/', 200],
    ['raft.localhost:80', '/', 200],
    ['raft.example', '/', 403],
    ['localhost.raft.example', '/', 403],
    ['localhost', '/learn', 307, './learn/'],
    ['localhost', '/learn/de?a=1', 307, './de/?a=1'],
    ['localhost', '/nothing', 404],
  ]) {
    const [response] = await once(get({ host: '127.0.0.1', port, path, headers: { host }, agent: false }), 'response');
    response.resume();
    assert.deepEqual([response.statusCode, response.headers.location], [status, location], host + path);
  }
});
