// An independent account of the classic outcomes in a cluster of five, for outcomes.test.js.
//
// The simulation recognizes outcomes from the roles, votes, quorums and commit marks in its views. This file uses none
// of those. It keeps its own books from the history of events, and reads only logs, links and messages from a view.

export const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const MAJORITY = 3;

const logOf = (view, id) => view.nodes.find((card) => card.id === id).node.slots;
const holds = (view, id, entry) => logOf(view, id)[entry.index - 1]?.epoch.number === entry.epoch.number;
const isCut = (view, from, to) => view.links.some((link) => link.cut && link.from === from && link.to === to);

export class Oracle {
  #down = new Set();
  /** The term of each node that has won an election, and has neither stepped down nor crashed since. */
  #leaders = new Map();
  /** For each term, whom each node has voted for. */
  #ballots = new Map();
  /** The highest index that any leader has committed. */
  #committed = 0;
  /** The commit index of each node, and that of each message's sender when it was sent. */
  #commitIndexes = new Map();

  /** @returns {string[]} the outcomes that have happened in this step, each as a kind and a subject */
  recordStep(before, after, events) {
    const committedBefore = this.#committed;
    for (const event of events) this.#recordEvent(event);
    for (const { id, from } of after.messages) {
      if (!this.#commitIndexes.has(id)) this.#commitIndexes.set(id, this.#commitIndexes.get(from) ?? 0);
    }

    const isGone = ({ id, lost }) => lost === undefined && !after.messages.some((other) => other.id === id);
    const arrived = before.messages.find(isGone);
    if (!NODES.includes(arrived?.to)) return [];
    const node = arrived.to;
    const outcomes = [];
    if (logOf(before, node).some((entry) => !holds(after, node, entry))) outcomes.push(`write-removed ${node}`);
    if (this.#isRepair(arrived, before, after)) outcomes.push(`log-repaired ${node}`);

    // The test never writes the same value twice, so equal commands are retries.
    const log = logOf(after, node);
    const isRetry = (entry) => entry.kind === 'command' && log.find(({ text }) => text === entry.text) !== entry;
    if (log.slice(committedBefore, this.#committed).some(isRetry)) outcomes.push(`retry-skipped ${node}`);
    return outcomes;
  }

  #recordEvent({ kind, who, values }) {
    if (kind === 'election-started' || kind === 'vote-granted') {
      this.#ballots.set(values.term, { ...this.#ballots.get(values.term), [who]: values.candidate ?? who });
    }
    if (kind === 'elected') this.#leaders.set(who, values.term);
    if (kind === 'stepped-down' || kind === 'crashed') this.#leaders.delete(who);
    if (kind === 'entries-committed' || kind === 'commit-learned') {
      this.#commitIndexes.set(who, values.last);
      this.#committed = Math.max(this.#committed, values.last);
    }
    if (kind === 'crashed') {
      this.#down.add(who);
      this.#commitIndexes.delete(who);
    }
    if (kind === 'restarted') this.#down.delete(who);
  }

  #isRepair({ id, kind, from, to, epoch }, before, after) {
    if (kind !== 'AppendEntries') return false;
    const isOverdue = (entry, commitIndex) => entry.index <= commitIndex || entry.epoch.number < epoch.number;
    const gained = logOf(after, to).filter((entry) => !holds(before, to, entry));
    const missing = logOf(after, from).slice(logOf(after, to).length);
    return (
      gained.some((entry) => isOverdue(entry, this.#commitIndexes.get(id))) &&
      !missing.some((entry) => isOverdue(entry, this.#commitIndexes.get(from)))
    );
  }

  /** @returns {string[]} the outcomes that hold after the last recorded step */
  statesIn(view) {
    const outcomes = [];
    const latestTerm = Math.max(...this.#leaders.values());
    for (const [leader, term] of this.#leaders) {
      const uncommitted = (entry) => entry.kind === 'command' && !this.#isCommitted(view, entry);
      const pending = logOf(view, leader).filter(uncommitted);
      const holders = (entry) => NODES.filter((id) => holds(view, id, entry));
      const isOldOnMajority = (entry) => entry.epoch.number < term && holders(entry).length >= MAJORITY;
      if (term === latestTerm && this.#leaders.size > 1) outcomes.push(`two-lead ${leader}`);
      if (term === latestTerm && pending.some(isOldOnMajority)) outcomes.push(`uncommitted-on-majority ${leader}`);

      const last = pending.at(-1);
      if (last && !this.#canCommit(view, leader, last)) outcomes.push(`cannot-commit ${leader}`);
    }
    return [...outcomes, ...this.#splitVotes(view)];
  }

  #canCommit(view, leader, entry) {
    const { peers } = view.nodes.find(({ id }) => id === leader).node;
    const supporters = NODES.filter((id) => {
      const hasAcknowledged = peers.some(({ node, matched }) => node === id && matched >= entry.index);
      if (hasAcknowledged) return true;
      if (isCut(view, id, leader)) return false;
      // A node that has crashed with the entry may have sent its acknowledgment just before.
      return !this.#down.has(id) || holds(view, id, entry);
    });
    return supporters.length >= MAJORITY;
  }

  /** The log with the latest last term has every committed entry. */
  #isCommitted(view, entry) {
    const endOf = (id) => logOf(view, id).at(-1) ?? { epoch: { number: 0 }, index: 0 };
    const byEnd = (a, b) => endOf(b).epoch.number - endOf(a).epoch.number || endOf(b).index - endOf(a).index;
    return entry.index <= this.#committed && holds(view, [...NODES].sort(byEnd)[0], entry);
  }

  #splitVotes(view) {
    const sideOf = (node) => NODES.filter((id) => !this.#down.has(id) && !isCut(view, node, id));
    const side = NODES.map(sideOf).find(({ length }) => length >= MAJORITY) ?? [];
    const term = Math.max(...view.nodes.filter(({ id }) => side.includes(id)).map(({ node }) => node.epoch.number));
    const ballot = this.#ballots.get(term) ?? {};
    const candidates = NODES.filter((id) => ballot[id] === id);
    const canWin = (candidate) => {
      const maySupport = (id) => (id in ballot ? ballot[id] === candidate : sideOf(candidate).includes(id));
      return NODES.filter(maySupport).length >= MAJORITY;
    };
    const isContested = candidates.filter((id) => side.includes(id)).length > 1;
    return isContested && !candidates.some(canWin) ? [`split-vote ${term}`] : [];
  }
}
