// The menu of a node, a message, a link or a client.
//
// The key of an entry works in the open menu, and on the whole page while its thing is selected. So it must fit the
// table in core/widgets/keys.js. An entry that is not possible now stays in its place and gives the reason.

import { operatorActions, startNodeAction } from './operator-actions.js';
import { cutDirections, findPartitions } from './partitions.js';
import { timerName } from './protocol-words.js';
import { displayName, findLastKey } from './selectors.js';
import { actionTexts } from './texts/actions.js';

/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').Vocabulary} Vocabulary */
/** @typedef {import('./types.js').NodeCard} NodeCard */
/** @typedef {import('./labels.js').Thing} Thing */

/**
 * An entry of a menu.
 *
 * @typedef {object} Action
 * @property {string} label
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
 * @param {Thing} thing
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} [tag] of a language
 * @returns {Action[]} empty if the thing no longer exists
 */
export function actionsFor(thing, view, vocabulary, tag = 'en') {
  switch (thing.kind) {
    case 'node':
      return nodeActions(thing.id, view, vocabulary, tag);
    case 'message':
      return messageActions(thing.id, view, tag);
    case 'link':
      return linkActions(thing.from, thing.to, view, tag);
    default:
      return clientActions(thing.id, view, tag);
  }
}

/**
 * @param {string} id
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} tag
 * @returns {Action[]}
 */
function nodeActions(id, view, vocabulary, tag) {
  const card = view.nodes.find((node) => node.id === id);
  if (!card) return [];
  const forExperts = expertActions(card, view, vocabulary, tag).map((action) => ({ ...action, isForExperts: true }));
  return [...basicActions(card, view, vocabulary?.main_timer, tag), ...forExperts, ...actionsOnLinksOf(id, view, tag)];
}

/**
 * Why a node can't do anything at the moment, if that is so.
 *
 * @param {NodeCard} card
 * @param {string} tag
 */
function whyStopped({ id, up, paused }, tag) {
  const { reason } = actionTexts(tag);
  if (!up) return reason.crashed({ node: id });
  return paused ? reason.paused({ node: id }) : undefined;
}

/**
 * @param {string} timer
 * @param {string} tag
 */
function timerLabel(timer, tag) {
  const texts = actionTexts(tag).timer;
  return timer === 'election' || timer === 'heartbeat' ? texts[timer] : texts.other({ timer: timerName(timer, tag) });
}

/**
 * The first group in the menu of a node.
 *
 * @param {NodeCard} card
 * @param {View} view
 * @param {string | undefined} mainTimer the timer that `timeout` fires by default, such as Raft's election timer
 * @param {string} tag
 * @returns {Action[]}
 */
function basicActions(card, view, mainTimer, tag) {
  const { node: labels, hint, reason } = actionTexts(tag);
  const { id } = card;
  const stoppedReason = whyStopped(card, tag);
  /** @type {Action[]} */
  const actions = [
    card.up
      ? { label: labels.crash, key: 'X', step: `crash ${id}` }
      : { label: labels.restart, key: 'X', step: `restart ${id}` },
  ];
  // The main timer keeps its entry while it isn't running. Other timers have one only while they run.
  if (mainTimer) {
    const isRunning = card.timers.some(({ name }) => name === mainTimer);
    const disabledReason = stoppedReason ?? (isRunning ? undefined : reason.timerStopped);
    actions.push({ label: timerLabel(mainTimer, tag), key: 'T', step: `timeout ${id}`, disabledReason });
  }
  if (card.accepts_clients) actions.push({ label: labels.request, key: 'C', form: 'request', operation: 'put' });
  actions.push(
    card.paused
      ? { label: labels.resume, key: 'Z', step: `resume ${id}` }
      : { label: labels.pause, key: 'Z', step: `pause ${id}`, hint: hint.pause, disabledReason: stoppedReason },
  );
  actions.push(isolationAction(card, view, tag));
  for (const { name } of card.timers.filter((timer) => timer.name !== mainTimer)) {
    actions.push({ label: timerLabel(name, tag), step: `timeout ${id} ${name}`, disabledReason: stoppedReason });
  }
  return actions;
}

/**
 * Admin commands, and faults of the disk and the clock.
 *
 * @param {NodeCard} card
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} tag
 * @returns {Action[]}
 */
function expertActions(card, view, vocabulary, tag) {
  const { node: labels, hint, reason } = actionTexts(tag);
  const adminCommands = vocabulary ? operatorActions(card, view, vocabulary, tag) : [];
  const isWriting = card.unflushed > 0;
  return [
    ...adminCommands.map((action, i) => ({ ...action, startsGroup: i === 0 })),
    ...(vocabulary?.can_add_nodes ? [startNodeAction(view, tag)] : []),
    {
      label: labels.tear,
      step: `tear ${card.id}`,
      hint: hint.tear,
      disabledReason: whyStopped(card, tag) ?? (isWriting ? undefined : reason.notWriting),
      startsGroup: true,
    },
    { label: labels.disk, form: 'disk', hint: hint.disk },
    { label: labels.recovery, form: 'recovery' },
    ...clockActions(card.id, card.drift, tag),
  ];
}

/**
 * For each other node, an entry that cuts the link to it, or heals the link if it is cut in either direction.
 *
 * @param {string} id
 * @param {View} view
 * @param {string} tag
 * @returns {Action[]}
 */
function actionsOnLinksOf(id, view, tag) {
  const labels = actionTexts(tag).node;
  const cuts = cutDirections(view.links);
  return otherNodes(id, view).map((other, i) => {
    const isCut = cuts.has(`${id}->${other}`) || cuts.has(`${other}->${id}`);
    const to = displayName(view, other, tag);
    return {
      label: isCut ? labels.healLink({ to }) : labels.cutLink({ to }),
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
 * @param {string} tag
 * @returns {Action[]}
 */
function clockActions(id, drift, tag) {
  const { node: labels, reason } = actionTexts(tag);
  const same = (/** @type {string} */ speed) => (drift === speed ? reason.sameDrift({ drift }) : undefined);
  return [
    { label: labels.faster, key: '+', step: `drift ${id} +5%`, disabledReason: same('+5%') },
    { label: labels.slower, key: '-', step: `drift ${id} -5%`, disabledReason: same('-5%') },
    {
      label: labels.resetClock,
      key: '=',
      step: `drift ${id} 0%`,
      disabledReason: drift ? undefined : reason.noDrift,
    },
  ];
}

/**
 * Isolates a node, or reconnects it.
 *
 * @param {NodeCard} card
 * @param {View} view
 * @param {string} tag
 * @returns {Action}
 */
function isolationAction({ id, isolated }, view, tag) {
  const { node: labels, reason } = actionTexts(tag);
  const others = otherNodes(id, view);
  const isAlone = others.length === 0;
  if (!isolated || isAlone) {
    const disabledReason = isAlone ? reason.alone : undefined;
    return { label: labels.isolate, key: 'P', step: `isolate ${id}`, disabledReason };
  }
  // No step heals the links of one node alone, so this heals all links. The label warns if that affects other nodes.
  const cuts = cutDirections(view.links);
  const healsOthers = findPartitions(others, cuts).length > 0 || [...cuts].some((cut) => !cut.split('->').includes(id));
  return { label: healsOthers ? labels.reconnectAll : labels.reconnect, key: 'P', step: 'heal' };
}

/**
 * @param {string} id
 * @param {View} view
 * @param {string} tag
 * @returns {Action[]}
 */
function messageActions(id, view, tag) {
  const { message: labels, reason } = actionTexts(tag);
  const message = view.messages.find((each) => each.id === id);
  /** @type {string | undefined} */
  let gone;
  if (!message) gone = reason.arrived;
  else if (message.lost !== undefined) gone = reason.lost;
  const disabledReason = gone ?? (message?.held ? reason.paused({ node: message.to }) : undefined);
  // The step would force the message across, which is for scripts only.
  const isCut = message && cutDirections(view.links).has(`${message.from}->${message.to}`);
  const undeliverable = disabledReason ?? (isCut ? reason.linkCut : undefined);
  return [
    { label: labels.drop, key: 'X', step: `drop ${id}`, disabledReason: gone },
    { label: labels.duplicate, key: 'M', step: `duplicate ${id}`, disabledReason },
    { label: labels.deliver, key: 'D', step: `deliver ${id}`, disabledReason: undeliverable },
    // That is long enough for a later write to be committed first, and for the followers to hear of it.
    { label: labels.delayBriefly, step: `delay ${id} 200ms`, disabledReason },
    { label: labels.delay, form: 'delay', disabledReason },
  ];
}

/**
 * @param {string} from
 * @param {string} to
 * @param {View} view
 * @param {string} tag
 * @returns {Action[]}
 */
function linkActions(from, to, view, tag) {
  const { link: labels, reason } = actionTexts(tag);
  const cuts = cutDirections(view.links);
  const there = cuts.has(`${from}->${to}`);
  const back = cuts.has(`${to}->${from}`);
  const ifCut = (/** @type {boolean} */ isCut) => (isCut ? reason.cut : undefined);
  const cutOneWay = (/** @type {string} */ sender, /** @type {string} */ receiver) => {
    return {
      label: labels.cutOneWay({ from: displayName(view, sender, tag), to: displayName(view, receiver, tag) }),
      step: `cut ${sender}->${receiver}`,
      disabledReason: ifCut(cuts.has(`${sender}->${receiver}`)),
    };
  };
  return [
    { label: labels.cut, key: 'X', step: `cut ${from}--${to}`, disabledReason: ifCut(there && back) },
    cutOneWay(from, to),
    cutOneWay(to, from),
    {
      label: labels.heal,
      key: 'H',
      step: `heal ${from}--${to}`,
      disabledReason: there || back ? undefined : reason.notCut,
    },
    { label: labels.latency, form: 'latency' },
  ];
}

/**
 * @param {string} id
 * @param {View} view
 * @param {string} tag
 * @returns {Action[]}
 */
function clientActions(id, view, tag) {
  const labels = actionTexts(tag).client;
  /** @type {Action[]} */
  const actions = [
    { label: labels.writeForm, key: 'C', form: 'request', operation: 'put' },
    { label: labels.readForm, form: 'request', operation: 'get' },
    { label: labels.deleteForm, form: 'request', operation: 'delete' },
  ];
  const key = findLastKey(view);
  if (key) {
    actions.push(
      { label: labels.read({ key }), step: `get ${id} ${key}`, startsGroup: true },
      { label: labels.delete({ key }), step: `delete ${id} ${key}` },
    );
  }
  return actions;
}
