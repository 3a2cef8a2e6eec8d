// What the simulator has done up to a step, for the facts of a picture that no single view has.
//
// It follows the messages and their details, and ignores the fields that the view has only for the picture.

export const leads = ({ up, node }) => up && node.mark === 'crown';
export const cardOf = ({ nodes }, id) => nodes.find((card) => card.id === id);
export const peerOf = ({ node }, id) => node.peers.find((peer) => peer.node === id);
export const inFlight = ({ messages }) => messages.filter(({ lost }) => lost === undefined);

export class History {
  view;
  /** The fields of each message so far, by its ID. */
  details = new Map();
  /** The IDs of the positive replies to messages that are more than a heartbeat. */
  acknowledgments = new Set();
  /** For each node, the votes that have reached it in its latest candidacy. */
  elections = new Map();
  /** The log rejections that leaders have received, and not yet made up for. */
  rejections = [];
  /** For each client with a get, the nodes that have answered it. */
  readers = new Map();

  /** @param {History} [previous] one step earlier */
  constructor(core, previous) {
    if (previous) {
      // What is known about a message never changes, so all steps share it.
      const { elections, rejections, readers } = previous;
      Object.assign(this, previous, structuredClone({ elections, rejections, readers }));
    }
    this.#observe(core);
  }

  #observe(core) {
    const view = core.view();
    const before = this.view ?? view;
    this.view = view;

    const remaining = new Set(view.messages.map(({ id }) => id));
    const arrived = inFlight(before).filter(({ id }) => !remaining.has(id));
    for (const message of arrived) {
      this.#countVote(message);
      this.#noteRejection(message, before);
    }
    for (const { id, node } of view.nodes) {
      if (node.mark !== 'seeking' || !node.tally) continue;
      this.elections.set(id, { ...node.tally, granted: new Set(node.tally.granted) });
    }
    this.rejections = this.rejections.filter(({ leader, follower, lastSlot }) => {
      const card = cardOf(view, leader);
      const peer = leads(card) && peerOf(card, follower);
      return peer && (peer.matched < lastSlot || peer.next <= card.node.last_slot);
    });

    for (const message of inFlight(view).filter(({ id }) => !this.details.has(id))) {
      const fields = core.message(message.id).facts.map(({ name, value }) => [name, value]);
      this.details.set(message.id, Object.fromEntries(fields));
      if (arrived.some(({ shape, reply }) => shape !== 'dot' && !reply)) this.acknowledgments.add(message.id);
    }
    for (const client of view.clients) this.#followRead(client, arrived);
  }

  #countVote({ from, to, kind, sign, epoch }) {
    const isVote = ['RequestVoteReply', 'Promise'].includes(kind) && sign === 'plus';
    if (isVote && epoch.text === cardOf(this.view, to).node.epoch.text) this.elections.get(to)?.granted.add(from);
  }

  #noteRejection({ id, from, to, epoch }, before) {
    if (!this.details.get(id)['had no matching entry at']) return;
    const card = cardOf(this.view, to);
    if (epoch.text !== card.node.epoch.text) return;
    // A leader ignores a rejection that is out of date. A lower nextIndex proves that it has not.
    const isHandled = peerOf(card, from)?.next < peerOf(cardOf(before, to), from)?.next;
    this.rejections.push({ leader: to, follower: from, lastSlot: card.node.last_slot, isHandled });
  }

  #followRead({ id, running }, arrived) {
    if (running && running.seq !== this.readers.get(id)?.seq) {
      this.readers.set(id, { seq: running.seq, isGet: running.text.startsWith('get '), nodes: new Set() });
    }
    const read = this.readers.get(id);
    if (!read?.isGet || read.isOver) return;

    const answersRead = (message) => {
      const { answer, 'answers request': seq } = this.details.get(message.id);
      return message.to === id && Number(seq) === read.seq && /^"|^key not found/.test(answer);
    };
    // Of several answers, the client takes the first to arrive.
    read.isOver = !running;
    if (read.isOver) read.nodes.clear();
    for (const { from } of (running ? inFlight(this.view) : arrived).filter(answersRead)) read.nodes.add(from);
  }
}
