// Draws a cluster's view. Keys and values come from the user, so they only ever go into `textContent`.

/** @import { ClientRequest, LoggedEvent, MessageCard, NodeCard, View } from 'raft-playground/sim' */

const CIRCLE_RADIUS = 160;
const SERVER_RADIUS = 33;
const TIMER_RADIUS = 38;
const CLIENT_RADIUS = 16;
const LOST_VISIBLE_MICROS = 15_000;
const SHOWN_EVENTS = 6;
const MAX_LABEL_LENGTH = 20;

/**
 * @param {string} selector
 * @param {ParentNode} parent
 */
export const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector));

/** @param {number} micros */
export const formatTime = (micros) => `${(micros / 1000).toFixed(1)} ms`;

/**
 * Leaves unchanged text alone, so that it stays selected and a screen reader doesn't repeat it.
 *
 * @param {Element} element
 * @param {string} text
 */
function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** @param {string} textContent */
const listItem = (textContent, className = '') =>
  Object.assign(document.createElement('li'), { textContent, className });

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 */
function svg(tag, attributes, text = '') {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.textContent = text;
  return element;
}

/**
 * The servers form a circle around the client.
 *
 * @param {string} id
 * @param {View} view
 */
function placeOf(id, { nodes }) {
  const index = nodes.findIndex((server) => server.id === id);
  if (index < 0) return { x: 0, y: 0, radius: CLIENT_RADIUS };
  const angle = (2 * Math.PI * index) / nodes.length;
  return { x: CIRCLE_RADIUS * Math.sin(angle), y: -CIRCLE_RADIUS * Math.cos(angle), radius: TIMER_RADIUS };
}

/** @param {NodeCard} server */
const roleOf = ({ up, node }) => (up ? node.role : 'down');

/**
 * @param {NodeCard} server
 * @param {View} view
 */
function serverShape(server, view) {
  const { x, y } = placeOf(server.id, view);
  const group = svg('g', { transform: `translate(${x} ${y})` });
  group.append(
    svg('circle', { class: roleOf(server), r: SERVER_RADIUS }),
    svg('text', { y: -12, 'font-weight': 'bold' }, server.id),
    svg('text', { y: 3 }, roleOf(server)),
    svg('text', { y: 18 }, `term ${server.node.epoch?.text ?? 0}`),
  );
  if (server.isolated) group.append(svg('circle', { class: 'isolated', r: TIMER_RADIUS + 5 }));
  const timer = server.timers.find(({ name }) => name === 'election');
  if (timer) {
    const left = (timer.due - view.now) / (timer.due - timer.started);
    group.append(svg('circle', { class: 'timer', r: TIMER_RADIUS, pathLength: 1, 'stroke-dasharray': `${left} 1` }));
  }
  return group;
}

/** @param {MessageCard} message */
function labelOf({ kind, label, sign, lost }) {
  if (lost !== undefined) return 'lost';
  if (label) return label.length > MAX_LABEL_LENGTH ? `${label.slice(0, MAX_LABEL_LENGTH)}…` : label;
  if (kind === 'AppendEntries') return 'heartbeat';
  if (kind === 'AppendEntriesReply') return sign === 'plus' ? 'ack' : 'reject';
  if (kind === 'RequestVoteReply') return sign === 'plus' ? 'yes' : 'no';
  return kind;
}

/**
 * @param {MessageCard} message
 * @param {View} view
 */
function messageShape(message, view) {
  const { sent, arrives, lost } = message;
  const progress = Math.min(1, ((lost ?? view.now) - sent) / (arrives - sent || 1));
  const from = placeOf(message.from, view);
  const to = placeOf(message.to, view);
  // It travels from edge to edge, and not between the centers.
  const distance = Math.hypot(to.x - from.x, to.y - from.y);
  const part = (from.radius + progress * (distance - from.radius - to.radius)) / distance;
  const x = from.x + (to.x - from.x) * part;
  const y = from.y + (to.y - from.y) * part;
  const group = svg('g', { class: 'message', transform: `translate(${x} ${y})` });
  group.classList.toggle('reply', message.reply);
  group.classList.toggle('lost', lost !== undefined);
  group.append(svg('circle', { r: 4 }), svg('text', { y: 16 }, labelOf(message)));
  return group;
}

/** @param {View} view */
export function drawNetwork(view) {
  const messages = view.messages.filter(({ lost }) => lost === undefined || view.now - lost < LOST_VISIBLE_MICROS);
  find('#network').replaceChildren(
    svg('circle', { r: CLIENT_RADIUS }),
    svg('text', { y: 4 }, view.clients[0].id),
    ...view.nodes.map((server) => serverShape(server, view)),
    ...messages.map((message) => messageShape(message, view)),
  );
}

/** @param {NodeCard} server */
export function drawServer(server) {
  const { id, up, isolated, node } = server;
  const panel = find(`#${id}`);
  setText(find('h2', panel), `${id}: ${roleOf(server)}${isolated ? ', isolated' : ''}`);
  setText(find('.power', panel), up ? `Crash ${id}` : `Restart ${id}`);
  setText(find('.isolate', panel), isolated ? `Reconnect ${id}` : `Isolate ${id}`);

  const entries = node.slots.map(({ index, epoch, text }) =>
    listItem(`${index} · t${epoch.text} · ${text}`, index <= node.committed ? 'committed' : 'uncommitted'),
  );
  // A view has only the end of a long log.
  const omitted = node.last_slot - node.slots.length;
  if (omitted > 0) entries.unshift(listItem(`${omitted} not shown`));
  if (node.last_slot === 0) entries.push(listItem('empty log'));
  find('.log', panel).replaceChildren(...entries);

  const store = node.store?.map(([key, value]) => `${key} = ${value}`).join(', ');
  const memory = `Commit index: ${node.committed} · Store: ${store || 'empty'}`;
  setText(find('.store', panel), up ? memory : 'Its log is on disk. It rebuilds its store after a restart.');
}

/**
 * @param {ClientRequest} request
 * @param {HTMLElement} item
 */
export function drawRequest({ answer, submitted, answered }, item) {
  setText(find('b', item), answered === undefined ? 'waiting' : `${answer} (${formatTime(answered - submitted)})`);
}

/**
 * Correct Raft violates no invariant, but it can with a setting such as `bug`.
 *
 * @param {View} view
 */
export function drawViolation({ violation }) {
  const alert = find('#violation');
  alert.hidden = !violation;
  if (violation)
    setText(alert, `${violation.invariant} was violated at ${formatTime(violation.at)}: ${violation.text}`);
}

/** @param {LoggedEvent[]} events */
export function addEvents(events) {
  const list = find('#events');
  for (const { at, who, text } of events) list.prepend(listItem(`${formatTime(at)}: ${who ?? ''} ${text}`));
  while (list.children.length > SHOWN_EVENTS) list.lastElementChild?.remove();
}
