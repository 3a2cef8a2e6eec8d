// Which nodes can still reach each other, given the links that are cut.
//
// Two nodes are in one partition if messages get through between them, directly or through others, in at least one
// direction. So a one-way cut separates no nodes.

/** @typedef {import('./types.js').LinkCard} LinkCard */
/** @typedef {{ from: string, to: string, isBothWays: boolean }} Cut */

/**
 * The cut directions, as `n1->n3`.
 *
 * @param {readonly LinkCard[]} links
 * @returns {Set<string>}
 */
export function cutDirections(links) {
  return new Set(links.filter((link) => link.cut).map((link) => `${link.from}->${link.to}`));
}

/**
 * @param {readonly string[]} nodes
 * @param {Set<string>} cuts see `cutDirections`
 * @returns {string[][]} the nodes of each partition, in order; empty if all nodes are connected
 */
export function findPartitions(nodes, cuts) {
  /** @type {string[][]} */
  const partitions = [];
  const visited = new Set();
  for (const first of nodes) {
    if (visited.has(first)) continue;
    const members = [first];
    visited.add(first);
    // The list grows during the loop: each member adds the nodes that it can reach.
    for (const member of members) {
      for (const other of nodes) {
        const isCut = cuts.has(`${member}->${other}`) && cuts.has(`${other}->${member}`);
        if (visited.has(other) || isCut) continue;
        visited.add(other);
        members.push(other);
      }
    }
    partitions.push(nodes.filter((id) => members.includes(id)));
  }
  return partitions.length > 1 ? partitions : [];
}

/**
 * The step that splits the network into these groups, or heals it with only one.
 *
 * @param {string[][]} groups
 */
export const stepForGroups = (groups) =>
  groups.length > 1 ? `partition ${groups.map((ids) => ids.join(' ')).join(' | ')}` : 'heal';

/**
 * The pairs of nodes whose link is cut, in one direction or both.
 *
 * @param {readonly string[]} nodes
 * @param {Set<string>} cuts see `cutDirections`
 * @returns {Cut[]}
 */
export function listCuts(nodes, cuts) {
  /** @type {Cut[]} */
  const found = [];
  nodes.forEach((a, i) => {
    for (const b of nodes.slice(i + 1)) {
      const there = cuts.has(`${a}->${b}`);
      const back = cuts.has(`${b}->${a}`);
      if (there) found.push({ from: a, to: b, isBothWays: back });
      else if (back) found.push({ from: b, to: a, isBothWays: false });
    }
  });
  return found;
}
