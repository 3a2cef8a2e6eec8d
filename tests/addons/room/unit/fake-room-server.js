// As much of a browser as the connection of a room needs, with sockets whose other end is the test.

import { Connection } from '../../../../www/addons/room/connection.js';
import { fakeStorage, useStorage } from '../../../../www/test/fake-storage.js';

const banner = { setAttribute() {} };

/**
 * A new page with a clock that the test moves.
 *
 * @param {import('node:test').TestContext} t
 */
export function fakePage(t, address = 'https://a.org/raft/room/?code=KQ7M') {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const fetch = t.mock.method(globalThis, 'fetch', () => new Promise(() => {}));
  const window = new EventTarget();
  const sockets = [];
  class WebSocket {
    sent = [];
    isClosed = false;
    constructor(url, protocols) {
      sockets.push(Object.assign(this, { url, protocols }));
    }
    send(text) {
      this.sent.push(JSON.parse(text));
    }
    close() {
      this.isClosed = true;
    }
    push(...messages) {
      for (const message of messages) this.onmessage?.({ data: message.buffer ?? JSON.stringify(message) });
    }
    greet(more) {
      this.push({ type: 'hello', role: 'participant', ...more });
    }
    reply(more) {
      this.push({ type: 'reply', id: this.sent.at(-1).id, ...more });
    }
  }
  const document = Object.assign(new EventTarget(), {
    documentElement: { lang: 'en' },
    createElement: () => banner,
    body: { prepend() {} },
  });
  const location = new URL(address);
  const history = { replaceState: (state, title, url) => (location.href = new URL(url, location).href) };
  const addEventListener = window.addEventListener.bind(window);
  Object.assign(globalThis, { WebSocket, document, location, history, addEventListener });
  Object.defineProperty(globalThis, 'sessionStorage', { value: fakeStorage(), configurable: true });
  return {
    ...{ window, document, location, sockets, banner, fetch },
    storage: useStorage(),
    get socket() {
      return sockets.at(-1);
    },
    connect: (options) => new Connection({ code: 'KQ7M', as: 'participant', onChange() {}, ...options }),
    /** In small steps, because a timer that another one starts counts from the end of the step. */
    wait(millis) {
      for (let left = millis; left >= 0; left -= 50) t.mock.timers.tick(Math.min(left, 50));
    },
  };
}

/** Lets promises settle. */
export const settle = () => new Promise(setImmediate);
