// What a scene shows, as a table for readers who do not see the figure: each node at the end, and what is new.
//
// It loads after the first scene is visible.

import { html, render } from 'lit-html';
import { findPartitions } from '../../core/model/partitions.js';
import { animate } from './animation.js';
import { withCountKinds } from './counts.js';
import { commitIndexOf, shownVote } from './knowledge.js';
import { findCopies, hasPointer } from './pointers.js';
import { ROLE_MARK } from './role-marks.js';
import { newPairs } from './store-changes.js';
import { pairText } from './store-shapes.js';
import { tableTexts } from './texts.js';
import { shareLeft } from './timers.js';
import { frameEvidence, hidesVerdicts } from './verdicts.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').Entry} Entry */
/** @typedef {import('./frame.js').Pair} Pair */
/** @typedef {import('../../core/texts/languages.js').Language} Language */
/** @typedef {import('./verdicts.js').Hidden} Hidden */

/** Nobody would listen to more pairs of a store. */
const MAX_PAIRS = 12;

/** Words the parts of a frame in the reader's language. */
class Describer {
  #epochWord;
  #translate;
  #commitWords;
  words;

  /**
   * @param {string} epochWord `term` in Raft
   * @param {Frame['commitWords']} commitWords
   * @param {Language} language
   */
  constructor(epochWord, commitWords, { tag, translate }) {
    this.#commitWords = commitWords;
    this.#epochWord = translate(epochWord);
    this.#translate = translate;
    this.words = tableTexts(tag);
  }

  /**
   * A node's state in words, such as `leader, term 2`.
   *
   * @param {FrameNode} node
   */
  stateOf({ role: name, isUp, isPaused, epoch, counts, mark, isOutside, configuration, vote, repair }) {
    const { words } = this;
    const role = this.#translate(name);
    const parts = [isUp ? role : words.crashed];
    if (isUp && isPaused) parts.push(words.paused);
    // The role of an absent node says already that it is no member.
    if (isOutside && mark !== 'absent') parts.push(words.outside);
    if (epoch) parts.push(`${this.#epochWord} ${epoch.text}`);
    if (vote) parts.push(words.voted(vote));
    if (repair) parts.push(words.nextIndex(repair.leader, repair.next));
    if (configuration?.length) parts.push(words.configuration(configuration));
    // Two counts get sentences of their own; see `#describeJointCounts`.
    if (counts.length === 1) parts.push(this.#describeCount(counts[0], mark));
    return parts.filter(Boolean).join(', ');
  }

  /**
   * A node's tally of votes or copies in words. A leader's is left out, because its entries say whether they are
   * committed, unless a question hides that and the threshold `needed`.
   *
   * @param {import('./frame.js').Count} count
   * @param {FrameNode['mark']} mark of the node that counts
   */
  #describeCount({ voters, granted, needed, isCopies }, mark) {
    const { words } = this;
    if (needed !== undefined) return mark === ROLE_MARK.candidate ? words.votes(granted.length, needed) : '';
    return (isCopies ? words.copiesOf : words.votesOf)(granted.length, voters.length);
  }

  /**
   * A log entry in words, such as `1: x=7, term 1, committed`.
   *
   * @param {Entry} entry
   */
  entryText({ index, text, epoch, isCommitted, isRefused, retry }) {
    const { words } = this;
    const parts = [`${index}: ${text}`];
    if (epoch.text) parts.push(`${this.#epochWord} ${epoch.text}`);
    if (isCommitted !== undefined) parts.push(this.#commitWord(isCommitted ? 'committed' : 'uncommitted'));
    if (isRefused) parts.push(words.refused);
    if (retry) parts.push(this.#describeRetry(retry));
    return parts.filter(Boolean).join(', ');
  }

  /**
   * Empty if the protocol commits nothing.
   *
   * @param {keyof import('./frame.js').CommitWords} name
   */
  #commitWord(name) {
    return this.#commitWords ? this.#translate(this.#commitWords[name]) : '';
  }

  /** The heading of the column for `commitIndexText`. */
  get commitHeading() {
    return this.#commitWord('index');
  }

  /**
   * A node's commitIndex in words: `3`, or `0, although its log is committed up to entry 3`.
   *
   * @param {FrameNode} node
   */
  commitIndexText(node) {
    const index = commitIndexOf(node);
    if (!index) return this.words.none;
    const { known, committedInLog } = index;
    return known < committedInLog
      ? this.words.behind(known, committedInLog, this.#commitWord('committed'))
      : String(known);
  }

  /**
   * One sentence for each pointer (highlight) that the scene has when it ends.
   *
   * @param {Frame} end
   * @param {Frame[]} frames of the scene
   */
  describePointers({ pointers = [], nodes }, frames) {
    const { pointing } = this.words;
    const namesOf = (/** @type {string[]} */ ids) =>
      ids.map((id) => nodes.find((node) => node.id === id)?.name ?? id).join(', ');
    return pointers.flatMap((pointer) => {
      const { kind, first = 0, last = first, indexes = {} } = pointer;
      const names = namesOf(pointer.nodes);
      switch (kind) {
        case 'entries':
          return pointing.entries(first, last, names);
        case 'copies': {
          const origin = frames.find((frame) => hasPointer(frame, pointer)) ?? frames[0];
          const { holders, tally } = findCopies(pointer, origin, nodes);
          return holders.length > 0 ? pointing.copies(first, this.#translate(tally), namesOf(holders)) : [];
        }
        case 'servers':
          return pointing.servers(names);
        case 'stores':
          return pointing.stores(names);
        case 'commitIndex':
          return pointing.commitIndex(this.commitHeading, names);
        default:
          // nextIndex or matchIndex. There are none if the node has stopped leading since the scene pointed at it.
          return Object.keys(indexes).length > 0 ? pointing.indexes(kind, names, Object.entries(indexes)) : [];
      }
    });
  }

  /** @param {NonNullable<Entry['retry']>} retry */
  #describeRetry({ first, isSkipped }) {
    const { words } = this;
    if (isSkipped === undefined) return words.retry(first);
    return isSkipped ? words.skipped(first) : words.repeated(first);
  }

  /**
   * All that a node stores, from the oldest to the newest.
   *
   * @param {FrameNode} node
   */
  logOf(node) {
    const { snapshot, incoming, entries, first, last } = node;
    const { words } = this;
    const parts = [];
    if (snapshot) parts.push(`${words.snapshot(snapshot.text)}, ${this.#epochWord} ${snapshot.epoch.text}`);
    // A frame has only the newest entries of the cluster, and so none of a node that is far behind.
    const lastOmitted = entries.length > 0 ? entries[0].index - 1 : last;
    if (lastOmitted >= first) parts.push(words.earlier(lastOmitted));
    for (const entry of entries) parts.push(this.entryText(entry));
    if (incoming) parts.push(words.incoming(incoming.percent));
    return parts.join('; ') || words.empty;
  }

  /**
   * A node's store in words, such as `x=1, y=4`. Like the picture, it prefers the keys of the newest entries if the
   * store is long.
   *
   * @param {FrameNode} node
   */
  storeOf({ store, omittedKeys, entries }) {
    const { words } = this;
    if (!store) return words.none;
    const keys = entries.map(({ key }) => key);
    const newestFirst = [...store].sort((a, b) => keys.lastIndexOf(b.key) - keys.lastIndexOf(a.key));
    return this.#listPairs(store.length > MAX_PAIRS ? newestFirst : store, omittedKeys) || words.empty;
  }

  /**
   * Lists up to `MAX_PAIRS` pairs, and says how many more there are.
   *
   * @param {Pair[]} pairs
   * @param {number} [omitted] how many more there are
   */
  #listPairs(pairs, omitted = 0) {
    const texts = pairs.slice(0, MAX_PAIRS).map(pairText);
    const rest = pairs.length + omitted - texts.length;
    if (rest > 0) texts.push(this.words.more(rest));
    return texts.join(', ');
  }

  /**
   * The sentences below the table: all that is not about one node alone.
   *
   * @param {Frame} start
   * @param {Frame} end
   * @param {string[]} keptAnswers
   */
  sentencesOf(start, end, keptAnswers) {
    return [
      ...this.#describeNetwork(end),
      ...this.#describeJointCounts(end),
      ...this.#describeClients(start, end, keptAnswers),
      ...this.#describeTimers(end),
    ];
  }

  /**
   * The partitions, and the cut links that they do not explain.
   *
   * @param {Frame} frame
   */
  #describeNetwork({ nodes, cuts }) {
    const ids = nodes.map(({ id }) => id);
    const partitions = findPartitions(ids, new Set(cuts));
    const isSplit = partitions.length > 1;
    const groups = isSplit ? partitions : [ids];
    const sentences = isSplit ? [this.words.split(partitions)] : [];
    for (const cut of cuts) {
      const [from, to] = cut.split('->');
      const isInsideGroup = groups.some((group) => group.includes(from) && group.includes(to));
      if (isInsideGroup) sentences.push(this.words.cut(from, to));
    }
    return sentences;
  }

  /**
   * What a node has counted among the old and among the new voters, during a membership change.
   *
   * @param {Frame} frame
   */
  #describeJointCounts({ nodes }) {
    const sentences = [];
    for (const { name, counts } of nodes) {
      if (counts.length < 2) continue;
      for (const [i, count] of counts.entries()) {
        const isOld = i === 0;
        sentences.push(this.words.group(name, isOld, count));
      }
    }
    return sentences;
  }

  /**
   * What each client waits for, or the answer that it got in this scene.
   *
   * @param {Frame} start
   * @param {Frame} end
   * @param {string[]} keptAnswers the clients whose answers count as new
   */
  #describeClients(start, end, keptAnswers) {
    const { words } = this;
    const sentences = [];
    for (const [i, { id, request, wanted, answer, failure, read }] of end.clients.entries()) {
      const hasOldAnswer = answer !== undefined && answer === start.clients[i]?.answer && !keptAnswers.includes(id);
      if (request === undefined || hasOldAnswer) continue;
      const number = id.slice(1);
      if (wanted !== undefined) {
        sentences.push(words.reads(number, wanted));
      } else if (answer === undefined) {
        sentences.push(words.waits(number, request));
      } else {
        const translated = failure ? answer.replace(failure, this.#translate(failure)) : answer;
        sentences.push(words.answered(number, translated));
      }
      const source = end.nodes.find((node) => node.id === read?.node);
      if (source?.store) sentences.push(words.readFrom(source.name));
    }
    return sentences;
  }

  /**
   * How much is left of each election timer, unless they are all full.
   *
   * @param {Frame} frame
   */
  #describeTimers(frame) {
    const timers = Object.entries(frame.timers).map(([id, timer]) => {
      const percent = Math.round(100 * (shareLeft(timer, frame) ?? 0));
      return { id, percent };
    });
    if (timers.every(({ percent }) => percent === 100)) return [];
    return [this.words.timers(timers.map(({ id, percent }) => `${id} ${percent}%`).join(', '))];
  }

  /**
   * What has changed in a node.
   *
   * @param {FrameNode | undefined} before undefined if the node was added in this scene
   * @param {FrameNode} after
   */
  changesOf(before, after) {
    const { words } = this;
    if (!before) return words.newNode;
    const changes = [];
    const oldState = this.stateOf(before);
    if (oldState !== this.stateOf(after)) changes.push(words.was(oldState));
    const { snapshot } = after;
    if (snapshot && snapshot.text !== before.snapshot?.text) changes.push(words.snapshot(snapshot.text));

    const keyOf = (/** @type {Entry} */ { index, digest }) => `${index} ${digest}`;
    const oldEntries = new Map(before.entries.map((entry) => [keyOf(entry), entry]));
    const newKeys = new Set(after.entries.map(keyOf));
    for (const entry of before.entries) {
      const isInSnapshot = entry.index < after.first;
      if (!isInSnapshot && !newKeys.has(keyOf(entry))) changes.push(words.removed(entry.index, entry.text));
    }
    for (const entry of after.entries) {
      const old = oldEntries.get(keyOf(entry));
      if (!old) changes.push(words.added(entry.index, entry.text));
      else if (entry.isCommitted && !old.isCommitted)
        changes.push(words.nowCommitted(entry.index, entry.text, this.#commitWord('committed')));
    }
    if (after.isUp && before.store && after.store) changes.push(...this.#storeChanges(before.store, after.store));
    return changes.join('; ') || words.nothing;
  }

  /**
   * The pairs that were applied to a store or deleted from it, in words.
   *
   * @param {Pair[]} before
   * @param {Pair[]} after
   */
  #storeChanges(before, after) {
    const keys = new Set(after.map(({ key }) => key));
    const deleted = before.filter(({ key }) => !keys.has(key));
    const applied = newPairs(before, after);
    const changes = [];
    if (applied.length > 0) changes.push(this.words.applied(this.#listPairs(applied)));
    if (deleted.length > 0) changes.push(this.words.deleted(this.#listPairs(deleted)));
    return changes;
  }
}

/**
 * The state to describe after these frames: the last frame without what a question hides, and with the votes that the
 * picture shows. If anything is hidden, it also has the picture's counts, because a frame drops the tally of an
 * election's winner, which may be all that shows who has won.
 *
 * @param {Frame[]} frames
 * @param {Hidden} hidden
 * @returns {Frame}
 */
function shownAfter(frames, hidden) {
  const last = frames[frames.length - 1];
  const hidesAnything = hidden !== 'nothing';
  // Animating a busy scene is slow, and only an election leaves votes behind.
  const hasElection = frames.some(({ nodes }) => nodes.some(({ mark }) => mark === ROLE_MARK.candidate));
  const drawnNodes =
    hidesAnything || hasElection
      ? [...animate(frames).nodes.values()].map((track) => track[track.length - 1].value)
      : last.nodes.map(withCountKinds);
  const source = hidesAnything ? drawnNodes : last.nodes;
  const nodes = source.map((node) => ({ ...node, vote: shownVote(node, drawnNodes) }));
  return frameEvidence({ ...last, nodes }, hidden);
}

/**
 * A scene in words: the headings of a table, a row for each node, and the sentences below the table.
 *
 * @param {Frame[]} frames
 * @param {string} epochWord `term` in Raft
 * @param {Language} language
 * @param {{ hidden?: Hidden, keptAnswers?: string[] }} [options]
 */
export function describeScene(frames, epochWord, language, { hidden = 'nothing', keptAnswers = [] } = {}) {
  const describer = new Describer(epochWord, frames[frames.length - 1].commitWords, language);
  const start = shownAfter(frames.slice(0, 1), hidden);
  const end = shownAfter(frames, hidden);

  const { words } = describer;
  const hasStores = end.nodes.some(({ store }) => store);
  const hasCommitIndexes = end.commitWords && end.nodes.some(({ commitIndex }) => commitIndex !== undefined);
  const headings = [words.node, words.state, words.log, words.changes];
  if (hasCommitIndexes) headings.push(describer.commitHeading);
  if (hasStores) headings.push(words.store);
  const rows = end.nodes.map((node) => {
    const before = start.nodes.find(({ id }) => id === node.id);
    const cells = [node.name, describer.stateOf(node), describer.logOf(node), describer.changesOf(before, node)];
    if (hasCommitIndexes) cells.push(describer.commitIndexText(node));
    if (hasStores) cells.push(describer.storeOf(node));
    return cells;
  });

  const sentences = [...describer.describePointers(end, frames), ...describer.sentencesOf(start, end, keptAnswers)];
  if (hidesVerdicts(hidden)) sentences.unshift(hidden === 'verdicts' ? words.hidesVerdicts : words.hidesRoles);
  return { words, headings, rows, sentences };
}

/**
 * Puts the table into the element of the figure, in place of the last one.
 *
 * @param {HTMLElement} host
 * @param {{ frames: Frame[], epochWord: string, hidden: Hidden, keptAnswers?: string[] }} scene
 * @param {Language} language
 */
export function showSceneTable(host, { frames, epochWord, ...options }, language) {
  const { words, headings, rows, sentences } = describeScene(frames, epochWord, language, options);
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
            ${headings.map((name) => html`<th scope="col">${name}</th>`)}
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
