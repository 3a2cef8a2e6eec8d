// Several windows apply the same steps in the same order.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SharedSteps } from '../teaching/lecture/shared-steps.js';

/** Passes messages to all other windows, one after the other, as a BroadcastChannel does. */
class Network {
  /** @type {{ channel: any, message: any }[]} */
  queue = [];
  /** @type {any[]} */
  channels = [];
  isCut = false;

  open() {
    const channel = {
      /** @type {((event: any) => void) | null} */
      onmessage: null,
      close: () => (this.channels = this.channels.filter((other) => other !== channel)),
      postMessage: (/** @type {any} */ message) => {
        for (const other of this.channels) {
          if (other !== channel && !this.isCut) this.queue.push({ channel: other, message: structuredClone(message) });
        }
      },
    };
    this.channels.push(channel);
    return channel;
  }

  async settle() {
    for (let i = 0; i < 50; i += 1) {
      await new Promise((done) => setImmediate(done));
      for (const { channel, message } of this.queue.splice(0)) channel.onmessage?.({ data: message });
    }
  }
}

/**
 * A window whose state is the list of letters since the last "reset".
 *
 * @param {Network} network
 * @param {string} name
 */
function openWindow(network, name) {
  const window = {
    text: '',
    apply: async (/** @type {string} */ step) => {
      await new Promise((done) => setImmediate(done));
      window.text = step === 'reset' ? '' : window.text + step;
    },
    startsAnew: (/** @type {string} */ step) => step === 'reset',
    hash: () => window.text,
  };
  return Object.assign(window, { steps: new SharedSteps(network.open(), window, name) });
}

async function openTwo() {
  const network = new Network();
  const a = openWindow(network, 'a');
  await a.steps.perform('reset');
  await a.steps.perform('x');
  const b = openWindow(network, 'b');
  const joined = b.steps.join(1000);
  await network.settle();
  assert.equal(await joined, true);
  assert.equal(b.text, 'x');
  return { network, a, b };
}

test('a step in one window happens in both', async () => {
  const { network, a, b } = await openTwo();
  await b.steps.perform('y');
  await network.settle();
  await a.steps.perform('z');
  await network.settle();
  assert.deepEqual([a.text, b.text], ['xyz', 'xyz']);
});

test('after steps at the same time, both windows have the same list', async () => {
  const { network, a, b } = await openTwo();
  await Promise.all([a.steps.perform('1'), b.steps.perform('2')]);
  await network.settle();
  assert.equal(a.text, b.text);
  assert.equal(a.steps.count, b.steps.count);
});

test('a window that missed steps or came to another state catches up', async () => {
  const { network, a, b } = await openTwo();
  network.isCut = true;
  await a.steps.perform('1');
  network.isCut = false;
  await a.steps.perform('2');
  await network.settle();
  assert.equal(b.text, 'x12');
  b.text = 'wrong';
  await b.steps.perform('3');
  await network.settle();
  assert.equal(b.text, a.text);
});

test('without another window, a new one says so', async () => {
  const alone = openWindow(new Network(), 'a');
  assert.equal(await alone.steps.join(5), false);
  await alone.steps.perform('reset');
  await alone.steps.perform('x');
  assert.equal(alone.text, 'x');
});

test('a waiting window joins one that starts later', async () => {
  const network = new Network();
  const early = openWindow(network, 'a');
  let hasJoined;
  early.steps.join(10_000).then((answer) => (hasJoined = answer));
  await openWindow(network, 'b').steps.perform('reset');
  await network.settle();
  assert.equal(hasJoined, true);
});
