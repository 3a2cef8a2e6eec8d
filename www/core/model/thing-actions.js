// The menu of a node, a message, a link or a client.
//
// The key of an entry works in the open menu, and on the whole page while its thing is selected. So it must fit the
// table in core/widgets/keys.js. An entry that is not possible now stays in its place and gives the reason.

import { operatorActions, startNodeAction } from './operator-actions.js';
import { cutDirections, findPartitions } from './partitions.js';
import { displayName, findLastKey } from './selectors.js';

/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').Vocabulary} Vocabulary */
/** @typedef {import('./types.js').NodeCard} NodeCard */
/** @typedef {import('./labels.js').Thing} Thing */

/**
 * An entry of a menu.
 *
 * @typedef {object} Action
 * @property {string} label
 * @property {{ kind: string, values: Record<string, string> }} [source] by which a label with a name is translated
 * @property {string} [key]
 * @property {string} [step] what the simulation does, as scripts write it; with a form, its beginning
 * @property {string[]} [steps] in place of `step`, for an action that takes several
 * @property {import('./types.js').NewRequest} [request] what a client sends
 * @property {Action[]} [submenu] the entries of a second menu, which this one opens
 * @property {'request' | 'delay' | 'latency' | 'disk' | 'admin-command' | 'members' | 'recovery'} [form] what asks for
 *   the rest
 * @property {'put' | 'get' | 'delete'} [operation] for the form of a request
 * @property {string[]} [choices] for the form of an order
 * @property {string} [hint]
 * @property {string} [section] where the effect is described
 * @property {string} [disabledReason] why it is not possible now
 * @property {boolean} [startsGroup] whether a separator precedes it
 * @property {boolean} [isForExperts] whether the stage leaves it out
 * @property {boolean} [isAboutLink] whether it cuts or heals one link of a node
 */

/**
 * @param {Action} action
 * @param {import('./message-words.js').Translate} translate
 * @returns {Action}
 */
export const translateAction = (action, translate) => ({
  ...action,
  label: translate(action.label, action.source),
  submenu: action.submenu?.map((each) => translateAction(each, translate)),
  hint: action.hint && translate(action.hint),
  disabledReason: action.disabledReason && translate(action.disabledReason),
});

const PAUSE_HINT = 'It keeps its state but does nothing, while the others go on. Messages wait for it.';

/**
 * @param {Thing} thing
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @returns {Action[]} empty if the thing no longer exists
 */
export function actionsFor(thing, view, vocabulary) {
  switch (thing.kind) {
    case 'node':
      return nodeActions(thing.id, view, vocabulary);
    case 'message':
      return messageActions(thing.id, view);
    case 'link':
      return linkActions(thing.from, thing.to, view);
    default:
      return clientActions(thing.id, view);
  }
}

/**
 * @param {string} id
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @returns {Action[]}
 */
function nodeActions(id, view, vocabulary) {
  const card = view.nodes.find((node) => node.id === id);
  if (!card) return [];
  const forExperts = expertActions(card, view, vocabulary).map((action) => ({ ...action, isForExperts: true }));
  return [...basicActions(card, view, vocabulary?.main_timer), ...forExperts, ...actionsOnLinksOf(id, view)];
}

/**
 * Why a node can't do anything at the moment, if that is so.
 *
 * @param {NodeCard} card
 */
function whyStopped({ id, up, paused }) {
  if (!up) return `${id} is crashed`;
  return paused ? `${id} is paused` : undefined;
}

/** @param {string} timer */
const timerLabel = (timer) => ({ label: `Fire ${timer} timer`, source: { kind: 'action-timer', values: { timer } } });

/**
 * The first group in the menu of a node.
 *
 * @param {NodeCard} card
 * @param {View} view
 * @param {string | undefined} mainTimer the timer that `timeout` fires by default, such as Raft's election timer
 * @returns {Action[]}
 */
function basicActions(card, view, mainTimer) {
  const { id } = card;
  const stoppedReason = whyStopped(card);
  /** @type {Action[]} */
  const actions = [
    card.up ? { label: 'Crash', key: 'X', step: `crash ${id}` } : { label: 'Restart', key: 'X', step: `restart ${id}` },
  ];
  // The main timer keeps its entry while it isn't running. Other timers have one only while they run.
  if (mainTimer) {
    const isRunning = card.timers.some(({ name }) => name === mainTimer);
    const disabledReason = stoppedReason ?? (isRunning ? undefined : 'the timer is not running');
    actions.push({ ...timerLabel(mainTimer), key: 'T', step: `timeout ${id}`, disabledReason });
  }
  if (card.accepts_clients) actions.push({ label: 'Send a request…', key: 'C', form: 'request', operation: 'put' });
  actions.push(
    card.paused
      ? { label: 'Resume server', key: 'Z', step: `resume ${id}` }
      : { label: 'Pause server', key: 'Z', step: `pause ${id}`, hint: PAUSE_HINT, disabledReason: stoppedReason },
  );
  actions.push(isolationAction(card, view));
  for (const { name } of card.timers.filter((timer) => timer.name !== mainTimer)) {
    actions.push({ ...timerLabel(name), step: `timeout ${id} ${name}`, disabledReason: stoppedReason });
  }
  return actions;
}

/**
 * Admin commands, and faults of the disk and the clock.
 *
 * @param {NodeCard} card
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @returns {Action[]}
 */
function expertActions(card, view, vocabulary) {
  const adminCommands = vocabulary ? operatorActions(card, view, vocabulary) : [];
  const isWriting = card.unflushed > 0;
  return [
    ...adminCommands.map((action, i) => ({ ...action, startsGroup: i === 0 })),
    ...(vocabulary?.can_add_nodes ? [startNodeAction(view)] : []),
    {
      label: 'Crash during a write',
      step: `tear ${card.id}`,
      hint: 'Only part of the write reaches the disk.',
      disabledReason: whyStopped(card) ?? (isWriting ? undefined : 'no write is in progress'),
      startsGroup: true,
    },
    { label: 'Set disk speed…', form: 'disk', hint: 'How long a write takes.' },
    { label: 'Backup and recovery…', form: 'recovery' },
    ...clockActions(card.id, card.drift),
  ];
}

/**
 * For each other node, an entry that cuts the link to it, or heals the link if it is cut in either direction.
 *
 * @param {string} id
 * @param {View} view
 * @returns {Action[]}
 */
function actionsOnLinksOf(id, view) {
  const cuts = cutDirections(view.links);
  return otherNodes(id, view).map((other, i) => {
    const isCut = cuts.has(`${id}->${other}`) || cuts.has(`${other}->${id}`);
    const to = displayName(view, other);
    return {
      label: `${isCut ? 'Heal' : 'Cut'} link to ${to}`,
      source: { kind: isCut ? 'action-heal-link' : 'action-cut-link', values: { to } },
      step: `${isCut ? 'heal' : 'cut'} ${id}--${other}`,
      startsGroup: i === 0,
      isAboutLink: true,
    };
  });
}

/**
 * @param {string} id
 * @param {View} view
 */
const otherNodes = (id, view) => view.nodes.map((node) => node.id).filter((other) => other !== id);

/**
 * @param {string} id
 * @param {string | undefined} drift
 * @returns {Action[]}
 */
function clockActions(id, drift) {
  const same = (/** @type {string} */ speed) => (drift === speed ? `it is at ${speed} already` : undefined);
  return [
    { label: 'Clock 5% faster', key: '+', step: `drift ${id} +5%`, disabledReason: same('+5%') },
    { label: 'Clock 5% slower', key: '-', step: `drift ${id} -5%`, disabledReason: same('-5%') },
    {
      label: 'Reset clock speed',
      key: '=',
      step: `drift ${id} 0%`,
      disabledReason: drift ? undefined : 'the clock runs at normal speed',
    },
  ];
}

/**
 * Isolates a node, or reconnects it.
 *
 * @param {NodeCard} card
 * @param {View} view
 * @returns {Action}
 */
function isolationAction({ id, isolated }, view) {
  const others = otherNodes(id, view);
  const isAlone = others.length === 0;
  if (!isolated || isAlone) {
    const disabledReason = isAlone ? 'there is no other server' : undefined;
    return { label: 'Isolate', key: 'P', step: `isolate ${id}`, disabledReason };
  }
  // No step heals the links of one node alone, so this heals all links. The label warns if that affects other nodes.
  const cuts = cutDirections(view.links);
  const healsOthers = findPartitions(others, cuts).length > 0 || [...cuts].some((cut) => !cut.split('->').includes(id));
  return { label: healsOthers ? 'Reconnect (heals all links)' : 'Reconnect', key: 'P', step: 'heal' };
}

/**
 * @param {string} id
 * @param {View} view
 * @returns {Action[]}
 */
function messageActions(id, view) {
  const message = view.messages.find((each) => each.id === id);
  /** @type {string | undefined} */
  let gone;
  if (!message) gone = 'it has arrived';
  else if (message.lost !== undefined) gone = 'it is lost';
  const disabledReason = gone ?? (message?.held ? `${message.to} is paused` : undefined);
  // The step would force the message across, which is for scripts only.
  const isCut = message && cutDirections(view.links).has(`${message.from}->${message.to}`);
  const undeliverable = disabledReason ?? (isCut ? 'the link is cut' : undefined);
  return [
    { label: 'Drop', key: 'X', step: `drop ${id}`, disabledReason: gone },
    { label: 'Duplicate', key: 'M', step: `duplicate ${id}`, disabledReason },
    { label: 'Deliver now', key: 'D', step: `deliver ${id}`, disabledReason: undeliverable },
    // That is long enough for a later write to be committed first, and for the followers to hear of it.
    { label: 'Delay by 200ms', step: `delay ${id} 200ms`, disabledReason },
    { label: 'Delay…', form: 'delay', disabledReason },
  ];
}

/**
 * @param {string} from
 * @param {string} to
 * @param {View} view
 * @returns {Action[]}
 */
function linkActions(from, to, view) {
  const cuts = cutDirections(view.links);
  const there = cuts.has(`${from}->${to}`);
  const back = cuts.has(`${to}->${from}`);
  const ifCut = (/** @type {boolean} */ isCut) => (isCut ? 'it is cut' : undefined);
  const cutOneWay = (/** @type {string} */ sender, /** @type {string} */ receiver) => {
    const values = { from: displayName(view, sender), to: displayName(view, receiver) };
    return {
      label: `Cut from ${values.from} to ${values.to}`,
      source: { kind: 'action-cut-one-way', values },
      step: `cut ${sender}->${receiver}`,
      disabledReason: ifCut(cuts.has(`${sender}->${receiver}`)),
    };
  };
  return [
    { label: 'Cut both ways', key: 'X', step: `cut ${from}--${to}`, disabledReason: ifCut(there && back) },
    cutOneWay(from, to),
    cutOneWay(to, from),
    {
      label: 'Heal',
      key: 'H',
      step: `heal ${from}--${to}`,
      disabledReason: there || back ? undefined : 'it is not cut',
    },
    { label: 'Set latency…', form: 'latency' },
  ];
}

/**
 * @param {string} id
 * @param {View} view
 * @returns {Action[]}
 */
function clientActions(id, view) {
  /** @type {Action[]} */
  const actions = [
    { label: 'Write…', key: 'C', form: 'request', operation: 'put' },
    { label: 'Read…', form: 'request', operation: 'get' },
    { label: 'Delete…', form: 'request', operation: 'delete' },
  ];
  const key = findLastKey(view);
  if (key) {
    actions.push(
      {
        label: `Read ${key}`,
        source: { kind: 'action-read', values: { key } },
        step: `get ${id} ${key}`,
        startsGroup: true,
      },
      { label: `Delete ${key}`, source: { kind: 'action-delete', values: { key } }, step: `delete ${id} ${key}` },
    );
  }
  return actions;
}
