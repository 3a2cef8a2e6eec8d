// What a scene shows, as a table for readers who do not see the figure: each node at the end, and what is new.
//
// It loads after the first scene is visible.

import { html, render } from 'lit-html';
import { localName } from '../../core/model/names.js';
import { findPartitions } from '../../core/model/partitions.js';
import { joinItems, joinNames } from '../../core/model/punctuation.js';
import { commitWord, roleName } from '../../core/model/protocol-words.js';
import { animate } from './animation.js';
import { withCountKinds } from './counts.js';
import { commitIndexOf, shownVote } from './knowledge.js';
import { findCopies, hasPointer } from './pointers.js';
import { ROLE_MARK } from './role-marks.js';
import { newPairs } from './store-changes.js';
import { pairText } from './store-shapes.js';
import { tableTexts } from './texts/table.js';
import { shareLeft } from './timers.js';
import { frameEvidence, hidesVerdicts } from './verdicts.js';
import { answerText, epochTexts, localWords, requestText, textsOf } from './words.js';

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
  #pen;
  #commitWords;
  words;

  /**
   * @param {string} epochWord `term` in Raft
   * @param {Frame['commitWords']} commitWords
   * @param {Language} language
   */
  constructor(epochWord, commitWords, { tag }) {
    this.#commitWords = commitWords;
    this.#pen = { epochWord, tag };
    this.words = tableTexts(tag);
  }

  /** @param {string[]} items of which the empty ones are left out */
  #joinItems(items) {
    return joinItems(items.filter(Boolean), this.#pen.tag);
  }

  /** @param {string[]} names */
  #joinNames(names) {
    return joinNames(names, this.#pen.tag);
  }

  /** @param {string[]} clauses */
  #joinClauses(clauses) {
    return clauses.length === 0 ? '' : clauses.reduce((first, second) => this.words.clauses({ first, second }));
  }

  /** @param {string} name of a node */
  nameOf(name) {
    return localName(name, this.#pen.tag);
  }

  /** @param {FrameNode['epoch']} epoch */
  #epochText(epoch) {
    return epochTexts(epoch, this.#pen)[0] ?? '';
  }

  /**
   * A node's state in words, such as `leader, term 2`.
   *
   * @param {FrameNode} node
   */
  stateOf({ role, isUp, isPaused, epoch, counts, mark, isOutside, configuration, vote, repair }) {
    const { words } = this;
    const parts = [isUp ? roleName(role, this.#pen.tag) : words.crashed];
    if (isUp && isPaused) parts.push(words.paused);
    // The role of an absent node says already that it is no member.
    if (isOutside && mark !== 'absent') parts.push(words.outside);
    parts.push(this.#epochText(epoch));
    if (vote) parts.push(words.voted({ candidate: vote }));
    if (repair) parts.push(words.nextIndex({ leader: repair.leader, index: repair.next }));
    if (configuration?.length) parts.push(this.#describeConfiguration(configuration));
    // Two counts get sentences of their own; see `#describeJointCounts`.
    if (counts.length === 1) parts.push(this.#describeCount(counts[0], mark));
    return this.#joinItems(parts);
  }

  /** @param {import('./frame.js').Configuration} configuration */
  #describeConfiguration(configuration) {
    const groups = configuration.map(({ voters, needed }) =>
      needed ? this.words.quorum({ voters: voters.join(' '), needed }) : voters.join(' '),
    );
    return this.words.configuration({ groups: groups.join(' → ') });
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
    const numbers = { granted: granted.length, voters: voters.length, needed };
    if (needed !== undefined) return mark === ROLE_MARK.candidate ? words.votes(numbers) : '';
    return (isCopies ? words.copiesOf : words.votesOf)(numbers);
  }

  /**
   * A log entry in words, such as `1: x=7, term 1, committed`.
   *
   * @param {Entry} entry
   */
  entryText(entry) {
    const { index, epoch, isCommitted, isRefused, retry } = entry;
    const { words } = this;
    const parts = [`${index}: ${localWords(entry, this.#pen).text}`, this.#epochText(epoch)];
    if (isCommitted !== undefined) parts.push(this.#commitWord(isCommitted ? 'committed' : 'uncommitted'));
    if (isRefused) parts.push(words.refused);
    if (retry) parts.push(this.#describeRetry(retry));
    return this.#joinItems(parts);
  }

  /**
   * Empty if the protocol commits nothing.
   *
   * @param {keyof import('./frame.js').CommitWords} name
   */
  #commitWord(name) {
    return this.#commitWords ? commitWord(this.#commitWords[name], this.#pen.tag) : '';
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
      ? this.words.behind({ known, held: committedInLog, committed: this.#commitWord('committed') })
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
      this.#joinNames(ids.map((id) => this.nameOf(nodes.find((node) => node.id === id)?.name ?? id)));
    return pointers.flatMap((pointer) => {
      const { kind, first = 0, last = first, indexes = {} } = pointer;
      const names = namesOf(pointer.nodes);
      switch (kind) {
        case 'entries':
          return (first === last ? pointing.entry : pointing.entries)({ first, last, names });
        case 'copies': {
          const origin = frames.find((frame) => hasPointer(frame, pointer)) ?? frames[0];
          const { holders, tally } = findCopies(pointer, origin, nodes);
          if (holders.length === 0) return [];
          const tallyText = textsOf(this.#pen).holders[tally.among](tally);
          return pointing.copies({ index: first, tally: tallyText, names: namesOf(holders) });
        }
        case 'servers':
          return pointing.servers({ names });
        case 'stores':
          return pointing.stores({ names });
        case 'commitIndex':
          return pointing.commitIndex({ word: this.commitHeading, names });
        default: {
          // nextIndex or matchIndex. There are none if the node has stopped leading since the scene pointed at it.
          const items = Object.entries(indexes).map(([follower, index]) => pointing.index({ follower, index }));
          if (items.length === 0) return [];
          return pointing.indexes({ word: kind, leader: names, indexes: this.#joinItems(items) });
        }
      }
    });
  }

  /** @param {NonNullable<Entry['retry']>} retry */
  #describeRetry({ first, isSkipped }) {
    const { words } = this;
    if (isSkipped === undefined) return words.retry({ first });
    return isSkipped ? words.skipped({ first }) : words.repeated({ first });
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
    if (snapshot)
      parts.push(this.#joinItems([words.snapshot({ range: snapshot.text }), this.#epochText(snapshot.epoch)]));
    // A frame has only the newest entries of the cluster, and so none of a node that is far behind.
    const lastOmitted = entries.length > 0 ? entries[0].index - 1 : last;
    if (lastOmitted >= first) parts.push(words.earlier({ index: lastOmitted }));
    for (const entry of entries) parts.push(this.entryText(entry));
    if (incoming) parts.push(words.incoming({ percent: incoming.percent }));
    return this.#joinClauses(parts) || words.empty;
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
    if (rest > 0) texts.push(this.words.more({ count: rest }));
    return this.#joinItems(texts);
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
    const sentences = isSplit
      ? [this.words.split({ groups: groups.map((group) => this.#joinNames(group)).join(' | ') })]
      : [];
    for (const cut of cuts) {
      const [from, to] = cut.split('->');
      const isInsideGroup = groups.some((group) => group.includes(from) && group.includes(to));
      if (isInsideGroup) sentences.push(this.words.cut({ from, to }));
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
      for (const [i, { voters, granted, needed }] of counts.entries()) {
        const message = needed === undefined ? this.words.group : this.words.groupWithQuorum;
        const group = { isOld: i === 0, voters: voters.join(' '), granted: granted.length, needed };
        sentences.push(message({ ...group, name: this.nameOf(name) }));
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
    for (const [i, state] of end.clients.entries()) {
      const { id, request, wanted, answer, read } = state;
      const hasOldAnswer = answer !== undefined && answer === start.clients[i]?.answer && !keptAnswers.includes(id);
      if (request === undefined || hasOldAnswer) continue;
      const client = id.slice(1);
      if (wanted !== undefined) {
        sentences.push(words.reads({ client, key: wanted }));
      } else if (answer === undefined) {
        sentences.push(words.waits({ client, request: requestText(state, this.#pen) }));
      } else {
        sentences.push(words.answered({ client, answer: answerText(state, this.#pen) }));
      }
      const source = end.nodes.find((node) => node.id === read?.node);
      if (source?.store) sentences.push(words.readFrom({ name: this.nameOf(source.name) }));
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
    return [this.words.timers({ timers: this.#joinItems(timers.map(({ id, percent }) => `${id} ${percent}%`)) })];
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
    if (oldState !== this.stateOf(after)) changes.push(words.was({ state: oldState }));
    const { snapshot } = after;
    if (snapshot && snapshot.text !== before.snapshot?.text) changes.push(words.snapshot({ range: snapshot.text }));

    const keyOf = (/** @type {Entry} */ { index, digest }) => `${index} ${digest}`;
    const valuesOf = (/** @type {Entry} */ entry) => ({ index: entry.index, text: localWords(entry, this.#pen).text });
    const oldEntries = new Map(before.entries.map((entry) => [keyOf(entry), entry]));
    const newKeys = new Set(after.entries.map(keyOf));
    for (const entry of before.entries) {
      const isInSnapshot = entry.index < after.first;
      if (!isInSnapshot && !newKeys.has(keyOf(entry))) changes.push(words.removed(valuesOf(entry)));
    }
    for (const entry of after.entries) {
      const old = oldEntries.get(keyOf(entry));
      if (!old) changes.push(words.added(valuesOf(entry)));
      else if (entry.isCommitted && !old.isCommitted)
        changes.push(words.nowCommitted({ ...valuesOf(entry), committed: this.#commitWord('committed') }));
    }
    if (after.isUp && before.store && after.store) changes.push(...this.#storeChanges(before.store, after.store));
    return this.#joinClauses(changes) || words.nothing;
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
    if (applied.length > 0) changes.push(this.words.applied({ pairs: this.#listPairs(applied) }));
    if (deleted.length > 0) changes.push(this.words.deleted({ pairs: this.#listPairs(deleted) }));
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
    const cells = [
      describer.nameOf(node.name),
      describer.stateOf(node),
      describer.logOf(node),
      describer.changesOf(before, node),
    ];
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
