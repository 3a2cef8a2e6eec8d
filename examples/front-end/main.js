// Connects the controls to a simulated cluster. docs/sim.md describes the API, and how to run this example.

import { createCluster } from 'raft-playground/sim';
import { addEvents, drawNetwork, drawRequest, drawServer, drawViolation, find, formatTime } from './draw.js';

/** A hidden tab gets no frames, and the cluster shouldn't jump ahead when it is shown again. */
const MAX_FRAME_MS = 100;

const cluster = await createCluster({ num_nodes: 5, num_clients: 1, overwrite: true }).catch((error) => {
  find('#error').textContent = error.message;
  throw error;
});
const speed = /** @type {HTMLSelectElement} */ (find('#speed'));
const form = /** @type {HTMLFormElement} */ (find('#request'));

/** @type {Map<import('raft-playground/sim').ClientRequest, HTMLElement>} */
const waitingRequests = new Map();
let isPlaying = false;
let lastFrame = performance.now();

function draw() {
  const view = cluster.view();
  find('#time').textContent = formatTime(view.now);
  drawNetwork(view);
  drawViolation(view);
  for (const server of view.nodes) drawServer(server);
  // While playing, details such as heartbeats would crowd out the other events.
  addEvents(cluster.events().filter(({ weight }) => !isPlaying || weight !== 'detail'));
  for (const [request, item] of waitingRequests) {
    drawRequest(request, item);
    if (request.done) waitingRequests.delete(request);
  }
}

/** @param {() => void} change throws if the cluster rejects it, as for a key with a space */
function act(change) {
  try {
    change();
    find('#error').textContent = '';
  } catch (error) {
    find('#error').textContent = /** @type {Error} */ (error).message;
  }
  draw();
}

/** @param {boolean} shouldPlay */
function setPlaying(shouldPlay) {
  isPlaying = shouldPlay;
  find('#play').textContent = isPlaying ? 'Pause' : 'Play';
}

/** @param {import('raft-playground/sim').Operation} operation */
function submit(operation) {
  const fields = new FormData(form);
  const key = String(fields.get('key')).trim();
  const value = operation === 'put' ? String(fields.get('value')).trim() : undefined;
  const request = cluster.submit({ client: 'c1', operation, key, value });
  const item = document.createElement('li');
  item.append(`${operation} ${key} ${value ?? ''} → `, document.createElement('b'));
  find('#requests').prepend(item);
  waitingRequests.set(request, item);
}

/** @param {string} id */
function toggleIsolation(id) {
  const connected = cluster.view().nodes.filter(({ isolated }) => !isolated);
  if (connected.some((server) => server.id === id)) {
    cluster.apply(`isolate ${id}`);
  } else if (connected.length === 0) {
    cluster.apply('heal');
  } else {
    // Other isolated servers stay isolated.
    for (const server of connected) cluster.apply(`heal ${id}--${server.id}`);
  }
}

/**
 * Each panel is created once and then updated, so that its buttons keep the keyboard focus.
 *
 * @param {string} id
 */
function addServerPanel(id) {
  const template = /** @type {HTMLTemplateElement} */ (find('#server'));
  const panel = find('article', document.importNode(template.content, true));
  const isUp = () => cluster.view().nodes.some((server) => server.id === id && server.up);
  panel.id = id;
  find('.power', panel).onclick = () => act(() => cluster.apply(isUp() ? `crash ${id}` : `restart ${id}`));
  find('.isolate', panel).onclick = () => act(() => toggleIsolation(id));
  find('#servers').append(panel);
}

function animate() {
  const now = performance.now();
  const elapsedMicros = 1000 * Math.min(now - lastFrame, MAX_FRAME_MS);
  lastFrame = now;
  if (isPlaying) {
    cluster.tick(elapsedMicros * Number(speed.value));
    draw();
  }
  requestAnimationFrame(animate);
}

find('#play').onclick = () => setPlaying(!isPlaying);
find('#step').onclick = () => {
  setPlaying(false);
  act(() => cluster.step());
};
find('#heal').onclick = () => act(() => cluster.apply('heal'));
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const operation = event.submitter?.getAttribute('value') ?? 'put';
  act(() => submit(/** @type {import('raft-playground/sim').Operation} */ (operation)));
});

for (const { id } of cluster.view().nodes) addServerPanel(id);
// Skips the wait for the first election timeout.
cluster.runUntil(() => cluster.view().messages.length > 0);
setPlaying(!matchMedia('(prefers-reduced-motion: reduce)').matches);
draw();
animate();
