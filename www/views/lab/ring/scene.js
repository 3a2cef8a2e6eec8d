// Turns a view into figures (`buildScene`), and computes where moving things are at a time (`computePoses`).
//
// A scene changes with the view, the selection or the viewport. Between two events only the poses change.

import { commandLabel, contentText } from '../../../core/model/commands.js';
import { epochClass } from '../../../core/model/epoch-colors.js';
import { truncate } from '../../../core/model/format.js';
import { clientLabel, messageLabel, nodeLabel, thingKey } from '../../../core/model/labels.js';
import { jointTallies } from '../../../core/model/membership.js';
import { copyNumber, localName, rewordValue, shortName } from '../../../core/model/names.js';
import { cutDirections, findPartitions } from '../../../core/model/partitions.js';
import { epochName, labelText, messageKindName, roleName } from '../../../core/model/protocol-words.js';
import { joinItems } from '../../../core/model/punctuation.js';
import { contradictionOf, displayName, findLastKey } from '../../../core/model/selectors.js';
import { frameMessage, frameOf } from '../../stage/frame.js';
import { headClass } from '../../stage/shapes.js';
import { ringTexts } from '../texts/ring.js';
import { crownHeight, drawClient, drawMessage, drawNode, messageMark } from './figures.js';
import {
  RIM_WIDTH,
  clearRoute,
  layoutRing,
  overlaps,
  pointOnRoute,
  ringCenter,
  round,
  routeBetween,
} from './geometry.js';
import { cutFigures, linkFigures, memberSetFigures, partitionFigure } from './link-figures.js';

/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/types.js').Vocabulary} Vocabulary */
/** @typedef {import('../../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {import('../../../core/model/types.js').ClientCard} ClientCard */
/** @typedef {import('../../../core/model/types.js').MessageCard} MessageCard */
/** @typedef {import('../../../core/model/labels.js').Thing} Thing */
/** @typedef {import('./figures.js').ElementSpec} ElementSpec */
/** @typedef {import('./geometry.js').Box} Box */
/** @typedef {import('./geometry.js').Layout} Layout */
/** @typedef {import('./geometry.js').Route} Route */
/** @typedef {import('./geometry.js').Viewport} Viewport */

/**
 * Something to draw.
 *
 * @typedef {object} Figure
 * @property {string} key
 * @property {string} classes
 * @property {string} label the accessible name
 * @property {number} x
 * @property {number} y
 * @property {() => ElementSpec[]} draw
 * @property {string} content changes if `draw` would return something else
 * @property {Thing} [thing] what a click selects
 */

/** @typedef {{ key: string, started: number, due: number }} TimerArc */

/**
 * @typedef {object} MessagePath
 * @property {string} key
 * @property {Route} route
 * @property {{ x: number, y: number }} half of its width and height
 * @property {number} sent
 * @property {number} arrives
 * @property {number | undefined} lost
 * @property {number} backOff how far before the end a waiting message stands, as a share of the route
 */

/**
 * @typedef {object} RingScene
 * @property {Viewport} viewport
 * @property {Figure[]} partitions
 * @property {Figure[]} memberSets
 * @property {Figure[]} links
 * @property {Figure[]} cuts
 * @property {Figure[]} nodes
 * @property {Figure[]} clients
 * @property {Figure[]} messages
 * @property {TimerArc[]} timers
 * @property {MessagePath[]} paths
 * @property {Box[]} labels the texts below the nodes
 */

/** @typedef {{ key: string, x: number, y: number, opacity: number }} MessagePose */
/** @typedef {{ messages: MessagePose[], timers: { key: string, left: number }[] }} Poses `left` goes from 1 to 0 */

/** @typedef {{ viewport: Viewport, vocabulary?: Vocabulary, selected?: Thing, tag: string }} SceneOptions */

/** How long a lost message fades, in virtual microseconds. */
export const FADE_TIME = 40_000;
/** With more texts on messages than this, they show only on hover. */
const MAX_LABELS = 6;
/** With more messages than this, they are smaller. */
const MAX_LARGE_MESSAGES = 60;
/** Between discs below this radius, messages are smaller too. */
const MIN_RADIUS_FOR_LARGE_MESSAGES = 30;
/** How opaque a message is while it passes the text of a node. */
const PASSING = 0.15;
/** Messages travel this far to the right of the straight line. */
const LANE_OFFSET = 14;

/**
 * @param {View} view
 * @param {SceneOptions} options
 * @returns {RingScene}
 */
export function buildScene(view, options) {
  const { tag } = options;
  const nodeIds = view.nodes.map(({ id }) => id);
  const kinds = view.nodes.map(({ id, name }) => ({ id, kind: name.replace(/\s*\d+$/, '') }));
  const clientIds = view.clients.map(({ id }) => id);
  const layout = layoutRing(kinds, clientIds, options.viewport);
  const cuts = cutDirections(view.links);
  const partitions = findPartitions(nodeIds, cuts);
  const selected = options.selected && thingKey(options.selected);
  const messages = visibleMessages(view);
  const marks = markMessages(messages, layout, tag);
  const labels = new Map(view.nodes.map((card) => [card.id, labelBox(card, layout)]));
  const heads = headFrame(view).nodes;
  const context = { view, layout, selected, vocabulary: options.vocabulary, lastKey: findLastKey(view), tag };
  return {
    viewport: options.viewport,
    partitions: partitions.map((ids, i) => partitionFigure(ids, i, layout, tag)),
    memberSets: memberSetFigures(view, layout, tag),
    links: linkFigures(view, nodeIds, cuts, layout, selected, tag),
    cuts: cutFigures(nodeIds, cuts, partitions, layout, tag),
    nodes: view.nodes.map((card, i) => nodeFigure(card, heads[i], context)),
    clients: view.clients.map((client) => clientFigure(client, context)),
    messages: messages.map((message, i) => messageFigure(message, marks[i], context)),
    timers: view.nodes.flatMap((card) => timerArc(card, options.vocabulary)),
    paths: messagePaths(messages, marks, layout, labels),
    labels: [...labels.values()],
  };
}

/**
 * The nodes and the cuts as the stage sees them, without the logs.
 *
 * @param {View} view
 */
export function headFrame(view) {
  const nodes = view.nodes.map((card) => ({ ...card, node: { ...card.node, slots: [], store: [] } }));
  return frameOf({ ...view, nodes, messages: [], clients: [] });
}

/**
 * Where no time passes, lost messages never fade. So the next one on the link takes their place.
 *
 * @param {View} view
 */
function visibleMessages({ messages, now }) {
  const isReplaced = (/** @type {MessageCard} */ message, /** @type {number} */ i) =>
    messages.some(
      ({ from, to, sent }, j) => j > i && from === message.from && to === message.to && sent === message.sent,
    );
  return messages.filter(
    (message, i) => message.lost === undefined || (now - message.lost < FADE_TIME && !isReplaced(message, i)),
  );
}

/**
 * Chooses a mark for each message. If too many deserve a text, none gets one: texts then show on hover.
 *
 * @param {MessageCard[]} messages those in flight must be in order of arrival
 * @param {Layout} layout
 * @param {string} tag
 * @returns {Mark[]}
 */
function markMessages(messages, layout, tag) {
  const isCrowded = messages.length > MAX_LARGE_MESSAGES || layout.radius < MIN_RADIUS_FOR_LARGE_MESSAGES;
  if (isCrowded) return messages.map((message) => markOf(message, 'small', tag));

  // A message to several nodes needs its text only once. The copy that arrives last shows it for the longest time.
  /** @type {Map<string, MessageCard>} */
  const lastCopies = new Map();
  for (const message of messages) {
    const { from, sent, label, shape, reply, lost } = message;
    const concernsClient = shape === 'tag';
    const isRoutine = shape === 'dot' || reply;
    const deservesText = concernsClient || !isRoutine;
    if (deservesText && lost === undefined) lastCopies.set(`${from} ${sent} ${label}`, message);
  }
  const labeled = new Set(lastCopies.size <= MAX_LABELS ? lastCopies.values() : []);
  return messages.map((message) => markOf(message, labeled.has(message) ? 'words' : 'plain', tag));
}

/** Most messages of a view were in the one before, or look like another one. @type {Map<string, Mark>} */
const knownMarks = new Map();

/** @typedef {ReturnType<typeof messageMark> & { content: string }} Mark */

/**
 * @param {MessageCard} message
 * @param {Parameters<typeof messageMark>[1]} size
 * @param {string} tag
 */
function markOf(message, size, tag) {
  const { kind, shape, reply, sign, label, lost } = message;
  const content = `${tag} ${size} ${kind} ${shape} ${reply} ${sign} ${lost === undefined} ${label}`;
  let mark = knownMarks.get(content);
  if (!mark) {
    if (knownMarks.size > 1000) knownMarks.clear();
    // Replies and entries are recognized by their shape. Any other message without a label shows its type.
    const needsType = !label && !reply && shape !== 'square';
    const face = frameMessage(needsType ? { ...message, label: kind } : message);
    mark = { ...messageMark(face, size, tag), content };
    knownMarks.set(content, mark);
  }
  return mark;
}

/**
 * The room for the role and the votes below a node.
 *
 * @param {NodeCard} card
 * @param {Layout} layout
 * @returns {Box}
 */
function labelBox(card, { nodes, isDense }) {
  const { x, y, r } = nodes.get(card.id) ?? { x: 0, y: 0, r: 0 };
  const hasTally = !isDense && (card.node.tally !== undefined || jointTallies(card).length > 0);
  const height = hasTally ? 56 : 30;
  let width = isDense ? 118 : 150;
  if (hasTally) width = card.node.quorums.length > 1 ? 250 : 190;
  return { x, y: y + r + RIM_WIDTH + height / 2, width, height };
}

/**
 * @param {RingScene} scene
 * @param {number} now
 * @param {boolean} reducesMotion whether messages jump between three positions
 * @returns {Poses}
 */
export function computePoses({ paths, timers, labels }, now, reducesMotion) {
  const clamp = (/** @type {number} */ share) => Math.min(1, Math.max(0, share));
  return {
    messages: paths.map(({ key, route, half, sent, arrives, lost, backOff }) => {
      const until = lost === undefined ? now : Math.min(now, lost);
      const isMoving = arrives > sent;
      const progress = isMoving ? clamp((until - sent) / (arrives - sent)) : 1;
      const jumps = reducesMotion && isMoving && lost === undefined;
      const { x, y } = pointOnRoute(route, jumps ? nearestStop(progress) : progress * (1 - backOff));
      const left = lost === undefined ? 1 : clamp(1 - (now - lost) / FADE_TIME);
      const isPassing = labels.some((box) => overlaps(box, { x, y }, half));
      return { key, x: round(x), y: round(y), opacity: Math.min(round(left), isPassing ? PASSING : 1) };
    }),
    timers: timers.map(({ key, started, due }) => {
      const left = due > started ? (due - now) / (due - started) : 0;
      return { key, left: Math.round(clamp(left) * 1000) / 1000 };
    }),
  };
}

/**
 * Near the sender, half way, or near the receiver.
 *
 * @param {number} progress
 */
function nearestStop(progress) {
  if (progress < 1 / 3) return 0.1;
  return progress < 2 / 3 ? 0.5 : 0.9;
}

/**
 * What the figures of all nodes, clients and messages share.
 *
 * @typedef {object} NodeContext
 * @property {View} view
 * @property {Layout} layout
 * @property {Vocabulary | undefined} vocabulary
 * @property {string | undefined} selected the key of the selected thing
 * @property {string | undefined} lastKey the key of the store whose value the discs show
 * @property {string} tag of the language
 */

/**
 * `x=7`: the value that a node has for the key that the discs show. Empty if it has none.
 *
 * @param {NodeCard} card
 * @param {NodeContext} context
 */
function valueText({ node }, { lastKey, layout }) {
  const entry = node.store?.find(([key]) => key === lastKey);
  if (!entry) return '';
  const [key, value] = entry;
  // On a small disc, a long key would leave no room for its value.
  const shownKey = layout.radius < 50 && key.length > 2 ? '…' : key;
  return truncate(`${shownKey}=${value}`, 10);
}

/**
 * The role of a node, after its name if it has one besides its ID.
 *
 * @param {NodeCard} card
 * @param {string} tag
 */
function roleText({ id, name, node: { role } }, tag) {
  if (name === id) return roleName(role, tag);
  // A name such as "acceptor 2" contains the role.
  return name.startsWith(role) ? localName(name, tag) : `${localName(name, tag)} ${roleName(role, tag)}`;
}

/**
 * What a node counts: both majorities during a membership change, or else its one tally, if it has one.
 *
 * @param {NodeCard} card
 */
function talliesOf(card) {
  if (!card.up) return [];
  const joint = jointTallies(card);
  return joint.length === 0 && card.node.tally ? [card.node.tally] : joint;
}

/**
 * @param {NodeCard} card
 * @param {{ isDeposed: boolean }} head the same node as the stage sees it
 * @param {NodeContext} context
 * @returns {Figure}
 */
function nodeFigure(card, { isDeposed }, context) {
  const { view, layout, vocabulary, selected, lastKey, tag } = context;
  const { id, name, node } = card;
  const disc = layout.nodes.get(id) ?? { x: 0, y: 0, r: layout.radius };
  const thing = /** @type {Thing} */ ({ kind: 'node', id });
  const contradiction = contradictionOf(view, id);
  /** @type {import('./figures.js').NodeFace} */
  const face = {
    shortName: shortName(name),
    name: name === id ? '' : localName(name, tag),
    role: roleText(card, tag),
    mark: node.mark,
    epoch: node.epoch?.text ?? '',
    epochWord: epochName(vocabulary?.epoch ?? '', tag),
    value: valueText(card, context),
    hasValue: lastKey !== undefined,
    votedFor: node.vote && node.vote !== id ? shortName(displayName(view, node.vote)) : '',
    drift: card.drift ?? '',
    isUp: card.up,
    isPaused: card.paused,
    isDeposed,
    isIsolated: card.isolated,
    isContradicting: contradiction !== '',
    hasTimer: timerArc(card, vocabulary).length > 0,
    tallies: talliesOf(card),
    writes: card.up ? card.unflushed : 0,
  };
  const server = nodeLabel(card, vocabulary, tag);
  const classes = [
    'thing node',
    headClass(face),
    epochClass(node.epoch),
    card.paused && 'paused',
    card.isolated && 'isolated',
    selected === thingKey(thing) && 'selected',
  ];
  return {
    key: thingKey(thing),
    thing,
    classes: classes.filter(Boolean).join(' '),
    label: contradiction ? ringTexts(tag).contradiction({ server, fact: rewordValue(contradiction) }) : server,
    x: disc.x,
    y: disc.y,
    draw: () => drawNode(face, disc, layout.isDense, tag),
    content: JSON.stringify([face, disc.r, disc.textWidth, layout.isDense]),
  };
}

/**
 * The timer on the rim of a node, if it is running.
 *
 * @param {NodeCard} card
 * @param {Vocabulary | undefined} vocabulary
 * @returns {TimerArc[]}
 */
function timerArc(card, vocabulary) {
  const timer = card.timers.find(({ name }) => name === vocabulary?.main_timer);
  return card.up && timer ? [{ key: `node ${card.id}`, started: timer.started, due: timer.due }] : [];
}

/**
 * @param {ClientCard} client
 * @param {NodeContext} context
 * @returns {Figure}
 */
function clientFigure(client, { view, layout, selected, tag }) {
  const { running, last } = client;
  const box = layout.clients.get(client.id) ?? { x: 0, y: 0, width: 100, height: 40 };
  const thing = /** @type {Thing} */ ({ kind: 'client', id: client.id });
  const face = {
    name: localName(client.id, tag),
    number: client.id.slice(1),
    target: running?.to ? `→ ${shortName(displayName(view, running.to))}` : '',
    request: contentText(running ?? last ?? { text: '' }),
    isWaiting: running !== undefined,
    answer: answerText(client, tag),
  };
  return {
    key: thingKey(thing),
    thing,
    classes: `thing client${running ? ' waiting' : ''}${selected === thingKey(thing) ? ' selected' : ''}`,
    label: clientLabel(client, tag),
    x: box.x,
    y: box.y,
    draw: () => drawClient(face, box, layout.hasShortClients, tag),
    content: JSON.stringify([face, box, layout.hasShortClients]),
  };
}

/**
 * @param {ClientCard} client
 * @param {string} tag
 */
function answerText({ running, last, queued }, tag) {
  const texts = ringTexts(tag).client;
  if (running) {
    /** @type {string} */
    let state = texts.noAnswer;
    if (running.busy) state = texts.busy;
    else if (running.attempts > 1) state = texts.attempt({ number: running.attempts });
    return queued > 0 ? joinItems([state, `+${queued}`], tag) : state;
  }
  if (!last) return '';
  const answer = labelText(last.answer, tag, last.phrase);
  // The line above already shows the key of an answer such as `key not found: a`.
  return last.ok ? `✓ ${answer}` : `✗ ${answer.split(/[:：]/)[0]}`;
}

/**
 * @param {MessageCard} message
 * @param {Mark} mark
 * @param {NodeContext} context
 * @returns {Figure}
 */
function messageFigure(message, mark, { view, vocabulary, selected, tag }) {
  const thing = /** @type {Thing} */ ({ kind: 'message', id: message.id });
  const isLost = message.lost !== undefined;
  const text = () => commandLabel(message.content) ?? rewordValue(labelText(message.label, tag, message.phrase));
  // An entry keeps the color that it has in the logs. A batch has only one box here, which stands for its last entry.
  const lastRun = view.carried_slots?.find((carried) => carried.message === message.id)?.runs.at(-1);
  const classes = [
    'thing message',
    message.held && 'held',
    isLost && 'lost',
    selected === thingKey(thing) && 'selected',
    epochClass(lastRun?.epoch ?? message.epoch),
  ];
  return {
    key: thingKey(thing),
    thing,
    classes: classes.filter(Boolean).join(' '),
    label: messageLabel(message, vocabulary, tag),
    x: 0,
    y: 0,
    draw: () => drawMessage(mark, `${messageKindName(message.kind, tag)} ${text()}`.trim(), isLost),
    content: mark.content,
  };
}

/**
 * Routes change only with the places and the texts around them.
 *
 * @type {{ surroundings: string, routes: Map<string, Route> }}
 */
let known = { surroundings: '', routes: new Map() };

/**
 * @param {MessageCard[]} messages
 * @param {Mark[]} marks
 * @param {Layout} layout
 * @param {Map<string, Box>} labels
 * @returns {MessagePath[]}
 */
function messagePaths(messages, marks, layout, labels) {
  /** How many messages wait at the end of each link. @type {Map<string, number>} */
  const waiting = new Map();
  const surroundings = JSON.stringify([...labels.values(), ...layout.clients.values()]);
  if (known.surroundings !== surroundings || known.routes.size > 1000) known = { surroundings, routes: new Map() };
  const { routes } = known;
  const placeOf = (/** @type {string} */ id) => layout.nodes.get(id) ?? layout.clients.get(id) ?? { x: 0, y: 0, r: 0 };
  /**
   * What a message must not cover at one of its ends.
   *
   * @param {string} id
   */
  const partsOf = (id) => {
    const place = placeOf(id);
    if (!('r' in place)) return [place];
    const height = crownHeight(place.r, layout.isDense);
    return [
      { ...place, r: place.r + RIM_WIDTH },
      { x: place.x, y: place.y - place.r - height / 2, width: 1.2 * height, height },
    ];
  };
  return messages.map((message, i) => {
    const { from, to } = message;
    const half = marks[i];
    const size = half.y;
    const shift = LANE_OFFSET + Math.max(0, copyNumber(message.id) - 1) * size * 1.4;
    const link = `${from}->${to}`;
    const key = `${link} ${shift} ${half.x} ${half.y}`;
    const route =
      routes.get(key) ??
      clearRoute(
        routeBetween(placeOf(from), placeOf(to), shift),
        [...partsOf(from), ...partsOf(to), ...labels.values()],
        half,
        ringCenter(layout.viewport),
      );
    routes.set(key, route);
    const ahead = waiting.get(link) ?? 0;
    if (message.held) waiting.set(link, ahead + 1);
    const length = Math.hypot(route.to.x - route.from.x, route.to.y - route.from.y);
    return {
      key: `message ${message.id}`,
      route,
      half,
      sent: message.sent,
      arrives: message.held ? message.sent : message.arrives,
      lost: message.lost,
      backOff: message.held ? Math.min(0.8, (ahead * size * 2) / Math.max(length, 1)) : 0,
    };
  });
}
