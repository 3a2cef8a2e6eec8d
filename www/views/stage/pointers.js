// Interprets the pointers of a scene, which highlight what its caption is about, for the picture and for the table. See
// `Pointer` in frame.js.

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').FramePointer} FramePointer */
/** @typedef {import('./frame.js').Entry} Entry */

/**
 * Whether two pointers highlight the same thing. Their indexes may differ, since those change from frame to frame.
 *
 * @param {FramePointer} a
 * @param {FramePointer} b
 */
const isSamePointer = (a, b) =>
  a.kind === b.kind && a.first === b.first && a.last === b.last && a.nodes.join() === b.nodes.join();

/**
 * @param {Frame} frame
 * @param {FramePointer} pointer
 */
export const hasPointer = ({ pointers = [] }, pointer) => pointers.some((each) => isSamePointer(each, pointer));

/**
 * The nodes that hold a copy of an entry, and how many could.
 *
 * @param {FramePointer} pointer of the kind `copies`
 * @param {Frame} origin the first frame with this pointer. It says which entry is meant, even if that is replaced
 *   later.
 * @param {FrameNode[]} nodes as they are now
 */
export function findCopies({ nodes: [owner], first: index = 0 }, origin, nodes) {
  const entryOf = (/** @type {FrameNode | undefined} */ node) => node?.entries.find((each) => each.index === index);
  const source = origin.nodes.find(({ id }) => id === owner);
  const entry = entryOf(source);
  const isCopy = (/** @type {Entry | undefined} */ other) => entry !== undefined && other?.digest === entry.digest;
  const isCommitted = entry?.isCommitted || nodes.map(entryOf).some((other) => isCopy(other) && other?.isCommitted);
  // A snapshot holds every committed entry that it has replaced.
  const holds = (/** @type {FrameNode} */ node) => isCopy(entryOf(node)) || (isCommitted && index < node.first);

  // In Paxos, only the copies of acceptors make a majority.
  const isAcceptor = (/** @type {FrameNode | undefined} */ node) => node?.role === 'acceptor';
  const peers = isAcceptor(source) ? nodes.filter(isAcceptor) : nodes;
  const candidates = peers.filter((node) => !node.isOutside || holds(node));
  const holders = candidates.filter(holds).map(({ id }) => id);
  /** @type {'acceptors' | 'servers'} */
  const among = isAcceptor(source) ? 'acceptors' : 'servers';
  return { holders, tally: { among, count: holders.length, total: candidates.length } };
}

/**
 * The index that a leader has noted for a node, if the scene points at it.
 *
 * @param {Frame} frame
 * @param {string} id of the follower
 */
export function pointedIndex({ pointers = [] }, id) {
  const pointer = pointers.find(({ indexes }) => indexes?.[id] !== undefined);
  if (!pointer?.indexes) return undefined;
  return { name: pointer.kind, leader: pointer.nodes[0], index: pointer.indexes[id] };
}

/**
 * The lowest row that a scene points at, or Infinity.
 *
 * @param {Frame[]} frames
 */
export function lowestPointedRow(frames) {
  const pointers = frames.flatMap((frame) => frame.pointers ?? []);
  const rows = pointers.flatMap(({ first, indexes = {} }) => first ?? Object.values(indexes));
  return Math.min(...rows.filter((row) => row > 0));
}
