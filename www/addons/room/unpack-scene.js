// Puts the views of a scene together. src/addons/room/picture.rs sends each node, entry, message and client once, in
// tables.

/** @typedef {import('./protocol.js').RoomScene} RoomScene */

/**
 * Views share the parts that are equal, so nobody may change them.
 *
 * @param {any} message from the room server
 * @returns {RoomScene}
 */
export function unpackScene({ tables, ...scene }) {
  const pick = (/** @type {any[]} */ table, /** @type {number[]} */ places) => places.map((place) => table[place]);
  const nodes = tables.nodes.map((/** @type {[any, number]} */ [card, log]) => ({
    ...card,
    node: { ...card.node, slots: pick(tables.slots, tables.logs[log]) },
  }));
  const carried = new Map(tables.carried_slots?.map((/** @type {any} */ slots) => [slots.message, slots]));
  const views = tables.views.map((/** @type {any} */ view) => ({
    ...view,
    nodes: pick(nodes, view.nodes),
    messages: pick(tables.messages, view.messages),
    carried_slots: pick(tables.messages, view.messages).flatMap(({ id }) => carried.get(id) ?? []),
    clients: pick(tables.clients, view.clients),
    links: tables.links[view.links],
  }));
  return { ...scene, views };
}
