// What a scene shows, as a table for readers who do not see the figure: each node at the end, and what is new.
//
// It loads after the first scene is visible.

import { html, render } from 'lit-html';
import { findPartitions } from '../model/partitions.js';
import { tableTexts } from './texts.js';
import { leftOf } from './timers.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').Entry} Entry */
/** @typedef {import('../texts/languages.js').Language} Language */

class Describer {
  #epochWord;
  #translate;
  words;

  /**
   * @param {string} epochWord `term` in Raft
   * @param {Language} language
   */
  constructor(epochWord, { tag, translate }) {
    this.#epochWord = translate(epochWord);
    this.#translate = translate;
    this.words = tableTexts(tag);
  }

  /**
   * `leader, term 2`
   *
   * @param {FrameNode} node
   */
  stateOf({ role: name, isUp, isPaused, epoch, counts, mark, isOutside }) {
    const { words } = this;
    const role = this.#translate(name);
    const state = !isUp ? words.crashed : isPaused ? `${role}, ${words.paused}` : role;
    const votes = mark === 'seeking' ? counts.map(({ granted, needed }) => words.votes(granted.length, needed)) : [];
    const outside = isOutside && mark !== 'absent' ? [words.outside] : [];
    return [
      state,
      ...outside,
      ...(epoch ? [`${this.#epochWord} ${epoch.text}`] : []),
      ...(counts.length > 1 ? [] : votes),
    ].join(', ');
  }

  /**
   * `1: x=7, term 1, committed`
   *
   * @param {Entry} entry
   */
  entryText({ index, text, epoch, isCommitted, isRefused, retry }) {
    const { committed, notCommitted, refused, skipped, repeated } = this.words;
    const state = isRefused ? refused : isCommitted ? committed : notCommitted;
    const again = retry ? `, ${(retry.isSkipped ? skipped : repeated)(retry.first)}` : '';
    return `${index}: ${text}, ${this.#epochWord} ${epoch.text}, ${state}${again}`;
  }

  /** @param {FrameNode} node */
  logOf({ snapshot, incoming, entries, first, last }) {
    const { words } = this;
    // A frame has only the newest entries of the cluster, and so none of a node that is far behind.
    const lastUnknown = entries[0] ? entries[0].index - 1 : last;
    const parts = [
      ...(snapshot ? [`${words.snapshot(snapshot.text)}, ${this.#epochWord} ${snapshot.epoch.text}`] : []),
      ...(lastUnknown >= first ? [words.earlier(lastUnknown)] : []),
      ...entries.map((entry) => this.entryText(entry)),
      ...(incoming ? [words.incoming(incoming.percent)] : []),
    ];
    return parts.join('; ') || words.empty;
  }

  /**
   * What is not about one node alone.
   *
   * @param {Frame} start
   * @param {Frame} end
   */
  sentencesOf(start, end) {
    const { words } = this;
    const ids = end.nodes.map(({ id }) => id);
    const groups = findPartitions(ids, new Set(end.cuts));
    const cuts = end.cuts.map((cut) => cut.split('->'));
    const isInside = (/** @type {string[]} */ ends) =>
      (groups.length > 1 ? groups : [ids]).some((group) => ends.every((id) => group.includes(id)));
    const timers = Object.entries(end.timers).map(([id, timer]) => ({
      id,
      left: Math.round(100 * (leftOf(timer, end) ?? 0)),
    }));
    const timerList = timers.map(({ id, left }) => `${id} ${left}%`).join(', ');
    return [
      ...(groups.length > 1 ? [words.split(groups)] : []),
      ...cuts.filter(isInside).map(([from, to]) => words.cut(from, to)),
      ...end.nodes.flatMap(({ name, counts }) =>
        counts.length > 1 ? counts.map((count, i) => words.group(name, i === 0, count)) : [],
      ),
      ...end.clients.flatMap(({ id, request, wanted, answer, failure = '' }, i) => {
        if (request === undefined || (answer !== undefined && answer === start.clients[i]?.answer)) return [];
        const number = id.slice(1);
        if (wanted !== undefined) return words.reads(number, wanted);
        return answer === undefined
          ? words.waits(number, request)
          : words.answered(number, failure ? answer.replace(failure, this.#translate(failure)) : answer);
      }),
      ...(timers.some(({ left }) => left !== 100) ? [words.timers(timerList)] : []),
    ];
  }

  /**
   * What is new in a node.
   *
   * @param {FrameNode | undefined} before
   * @param {FrameNode} after
   */
  changesOf(before, after) {
    const { words } = this;
    if (!before) return words.newNode;
    const keyOf = (/** @type {Entry} */ { index, digest }) => `${index} ${digest}`;
    const old = new Map(before.entries.map((entry) => [keyOf(entry), entry]));
    const kept = new Set(after.entries.map(keyOf));
    const state = this.stateOf(before);
    const removed = before.entries.filter((entry) => entry.index >= after.first && !kept.has(keyOf(entry)));
    const changes = [
      ...(state === this.stateOf(after) ? [] : [words.was(state)]),
      ...(after.snapshot && after.snapshot.text !== before.snapshot?.text ? [words.snapshot(after.snapshot.text)] : []),
      ...removed.map(({ index, text }) => words.removed(index, text)),
      ...after.entries.flatMap((entry) => {
        const { index, text, isCommitted } = entry;
        const known = old.get(keyOf(entry));
        if (!known) return [words.added(index, text)];
        return isCommitted && !known.isCommitted ? [words.nowCommitted(index, text)] : [];
      }),
    ];
    return changes.join('; ') || words.nothing;
  }
}

/**
 * A scene in words.
 *
 * @param {Frame[]} frames
 * @param {string} epochWord `term` in Raft
 * @param {Language} language
 */
export function describeScene(frames, epochWord, language) {
  const describer = new Describer(epochWord, language);
  const start = frames[0];
  const end = frames[frames.length - 1];
  const rows = end.nodes.map((node) => {
    const before = start.nodes.find(({ id }) => id === node.id);
    return [node.name, describer.stateOf(node), describer.logOf(node), describer.changesOf(before, node)];
  });
  return { words: describer.words, rows, sentences: describer.sentencesOf(start, end) };
}

/**
 * Puts the table into the element of the figure, in place of the last one.
 *
 * @param {HTMLElement} host
 * @param {Frame[]} frames of the scene
 * @param {string} epochWord `term` in Raft
 * @param {Language} language
 */
export function showSceneTable(host, frames, epochWord, language) {
  const { words, rows, sentences } = describeScene(frames, epochWord, language);
  const rowOf = (/** @type {string[]} */ [name, ...cells]) =>
    html`<tr>
      <th scope="row">${name}</th>
      ${cells.map((cell) => html`<td>${cell}</td>`)}
    </tr>`;
  let place = /** @type {HTMLElement | null} */ (host.querySelector('.in-words'));
  if (!place) {
    place = document.createElement('div');
    place.className = 'in-words';
    host.append(place);
  }
  render(
    html`<table>
        <caption>
          ${words.title}
        </caption>
        <thead>
          <tr>
            ${[words.node, words.state, words.log, words.changes].map((name) => html`<th scope="col">${name}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${rows.map(rowOf)}
        </tbody>
      </table>
      ${sentences.map((sentence) => html`<p>${sentence}</p>`)}`,
    place,
  );
}
