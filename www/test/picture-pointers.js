// Points at something in the state of the simulator, and checks that the picture frames just that.

import { cardOf, leads } from './picture-history.js';
import { shapesOf, textOf, textsOf } from './picture-reader.js';

export const POINTER_KINDS = ['entries', 'copies', 'servers', 'stores', 'commitIndex', 'nextIndex', 'matchIndex'];

/** A pointer whose target exists, or undefined. */
export function randomPointer({ nodes }, pick) {
  const kind = pick(POINTER_KINDS);
  if (kind.endsWith('Index') && kind !== 'commitIndex') {
    const leader = pick(nodes.filter((card) => leads(card) && card.node.peers.length > 0));
    return leader && { kind, nodes: [leader.id] };
  }

  const some = [...new Set([pick(nodes), pick(nodes), pick(nodes)])];
  const idsOf = (cards) => cards.map(({ id }) => id);
  if (kind !== 'entries' && kind !== 'copies') return { kind, nodes: idsOf(some) };

  const [owner] = some;
  const first = pick(owner.node.slots.slice(-3))?.index;
  if (first === undefined) return undefined;
  if (kind === 'copies') return { kind, nodes: [owner.id], first, last: first };
  const last = owner.node.slots.at(-1).index;
  return { kind, nodes: idsOf(some.filter(({ node }) => node.last_slot >= last)), first, last };
}

const range = (first, last) => Array.from({ length: last - first + 1 }, (_, at) => first + at);

/** All that lies inside the frames of a picture, as texts such as `n1 row 3` and `n2 store`. */
function findFramed(picture) {
  const frames = picture.all('frame').flatMap((mark) => shapesOf(mark, 'pointer-frame'));
  const isInside = (x, y) =>
    frames.some(({ left, right, top, bottom }) => left < x && x < right && top < y && y < bottom);
  return picture.all('node').flatMap(({ id, x, y }) => {
    const places = picture.all('row').map((row) => ({ name: `row ${row.id}`, y: row.y }));
    places.push({ name: 'servers', y });
    places.push({ name: 'stores', y: picture.find('store', id)?.shapes[0].y });
    places.push({ name: 'commitIndex', y: picture.find('commitIndex', id)?.y });
    return places.filter((place) => isInside(x, place.y)).map(({ name }) => `${id} ${name}`);
  });
}

/** The servers that hold an entry, in their log or in a snapshot. */
function holdersOf(view, { nodes: [owner], first }) {
  const slotOf = ({ node }) => node.slots.find(({ index }) => index === first);
  const { digest, committed } = slotOf(cardOf(view, owner));
  const isAcceptor = ({ node }) => node.role === 'acceptor';
  const peers = isAcceptor(cardOf(view, owner)) ? view.nodes.filter(isAcceptor) : view.nodes;
  return peers.filter((card) => slotOf(card)?.digest === digest || (committed && card.node.first_slot > first));
}

function expectedFrames({ picture, view }, pointer) {
  const { kind, nodes, first, last } = pointer;
  const rowsIn = (id, from, to) =>
    range(from, to)
      .filter((row) => picture.find('row', String(row)))
      .map((row) => `${id} row ${row}`);
  const { peers } = cardOf(view, nodes[0]).node;
  switch (kind) {
    case 'entries':
      return nodes.flatMap((id) => rowsIn(id, first, last));
    case 'copies':
      return holdersOf(view, pointer).flatMap(({ id }) => rowsIn(id, first, first));
    case 'nextIndex':
      return peers.flatMap(({ node, next }) => rowsIn(node, next, next));
    case 'matchIndex':
      return peers.flatMap(({ node, matched }) => rowsIn(node, 1, matched));
    case 'servers':
      return nodes.map((id) => `${id} servers`);
    default:
      return nodes.filter((id) => picture.find(kind === 'stores' ? 'store' : kind, id)).map((id) => `${id} ${kind}`);
  }
}

function checkIndexes({ picture, view, isRoomy, same }, { kind, nodes: [leader] }) {
  for (const { node: id, next, matched } of cardOf(view, leader).node.peers) {
    const card = cardOf(view, id);
    const isFollower = card?.up && !card.paused && card.node.mark === 'plain';
    if (!isFollower) continue;
    const text = textOf(picture.inColumn('status', id)[0], 'role');
    const index = kind === 'nextIndex' ? next : matched;
    if (isRoomy) same(`pointer at ${kind}`, id, text, `${kind} ${index}`);
    else if (text) same(`pointer at ${kind}`, id, Number(/\d+$/.exec(text)), index);
  }
}

export function checkPointer(moment, pointer) {
  const { picture, view, isRoomy, same } = moment;
  const { kind, first } = pointer;
  const framed = findFramed(picture).sort();
  same(`pointer at ${kind}`, JSON.stringify(pointer), framed, expectedFrames(moment, pointer).sort());
  if (kind === 'nextIndex' || kind === 'matchIndex') checkIndexes(moment, pointer);
  if (kind !== 'copies') return;

  const tag = picture.find('tag', 'copies');
  if (!tag && !(isRoomy && framed.length > 0)) return;
  const [, index = first, count] = /^(?:entry (\d+) is )?on (\d+) of \d+ \w+$/.exec(tag && textsOf(tag)[0]) ?? [];
  same('tag', 'the entry and its copies', [Number(index), Number(count)], [first, holdersOf(view, pointer).length]);
}
