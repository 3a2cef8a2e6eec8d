// What the recorder offers at the end of a scene: actions as buttons, and questions in words.

import { contentText } from '../../core/model/commands.js';
import { findLeader } from '../../core/model/selectors.js';

/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {import('./captions.js').Words} Words */
/** @typedef {import('./story-file.js').Question} Question */
/**
 * `isPrediction`: whether the next scene has the answer.
 *
 * @typedef {Question & { isPrediction: boolean }} Offer
 */

const KEYS = 'xyzabcdefghijklmnopqrstuvw';

/**
 * The buttons keep their places: one that is not possible has no step.
 *
 * @param {View} view
 * @param {Words} words
 * @returns {{ label: string, step?: string }[]}
 */
export function offerActions(view, { actions }) {
  const leader = findLeader(view)?.id;
  const ids = view.nodes.map(({ id }) => id).sort((a, b) => Number(b === leader) - Number(a === leader));
  const minority = Math.floor((ids.length - 1) / 2);
  const sides = [ids.slice(0, minority), ids.slice(minority)].map((side) => side.sort().join(' '));
  const stopped = view.nodes.filter(({ up, paused }) => !up || paused);
  const restart = stopped.length === 1 && !stopped[0].up ? `restart ${stopped[0].id}` : 'resume';
  return [
    { label: actions.crash, step: leader && `crash ${leader}` },
    { label: actions.restart, step: stopped.length > 0 ? restart : undefined },
    view.links.some(({ cut }) => cut)
      ? { label: actions.heal, step: 'heal' }
      : { label: actions.split, step: `partition ${sides.join(' | ')}` },
    { label: actions.wait, step: '' },
  ];
}

/**
 * A write with a key that the story has not used: `y=2`.
 *
 * @param {{ step: import('./captions.js').Step }[]} scenes
 */
export function offerWrite(scenes) {
  const used = scenes.flatMap(({ step }) => (step.verb === 'put' ? [step.arguments?.[1]] : []));
  return `${[...KEYS].find((key) => !used.includes(key)) ?? `k${used.length}`}=${used.length + 1}`;
}

/**
 * The step that writes a value, by a client that waits for nothing else if there is one.
 *
 * @param {string} typed `x=7`
 * @param {View} view
 * @param {{ client?: string, to?: string }} [target]
 * @returns {string | undefined} undefined if the text has another form
 */
export function writeStep(typed, view, { client, to = findLeader(view)?.id } = {}) {
  const [, key, value] = /^\s*(\w{1,8})\s*=\s*(\w{1,8})\s*$/.exec(typed) ?? [];
  const id = client ?? (view.clients.find(({ running }) => !running) ?? view.clients[0]).id;
  return key && `put ${id} ${key} ${value}${to ? ` to ${to}` : ''}`;
}

/**
 * The index in a condition changes with the scenes before it.
 *
 * @param {Question} question
 */
const kindOf = ({ condition, entry = '' }) => `${condition.replace(/committed \d+/, 'committed')} ${entry}`;

/**
 * @template {Question} T
 * @param {T[]} offers
 * @param {Question} [question] in any words
 */
export const findOffer = (offers, question) => question && offers.find((offer) => kindOf(offer) === kindOf(question));

/**
 * @param {View} view at the end of the scene
 * @param {Words} words
 * @returns {Offer[]}
 */
export function offerQuestions(view, { questions }) {
  const slots = view.nodes.flatMap(({ node }) => node.slots);
  const newest = slots.filter(({ index }) => index === view.last_slot);
  // The condition is about an index, so it fits the words only while no other entry competes for that index.
  const isAlone = newest.length > 0 && newest.every(({ digest }) => digest === newest[0].digest);
  const entry = isAlone ? contentText(newest[0]) : '';
  const candidates = view.nodes.filter(({ up, node }) => up && node.mark === 'seeking');
  const aboutNow = [
    { text: questions.electable, condition: 'now electable ?' },
    ...(entry ? [{ text: questions.isCommitted({ entry }), condition: `now committed ${view.last_slot}`, entry }] : []),
    ...(view.last_slot > 1 ? [{ text: questions.committed, condition: 'now committed ?' }] : []),
  ];
  const predictions = [
    { text: questions.willBeLeader, condition: 'leader' },
    { text: questions.willLead, condition: 'leader ?' },
    ...candidates.map(({ id }) => ({ text: questions.willVote({ node: id }), condition: `vote ? = ${id}` })),
    { text: questions.willCommit, condition: `committed ${view.committed + 1}` },
  ];
  return [
    ...aboutNow.map((question) => ({ ...question, isPrediction: false })),
    ...predictions.map((question) => ({ ...question, isPrediction: true })),
  ];
}
