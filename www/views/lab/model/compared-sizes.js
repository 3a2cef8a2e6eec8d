// How large a compared cluster must be to survive as many crashes as the first one, as far as its protocol can.

/** @typedef {import('../../../core/model/types.js').ProtocolCard} ProtocolCard */
/** @typedef {import('../../../core/model/types.js').Settings} Settings */

/** The processes of which a protocol needs a majority, or all. */
const VOTERS = ['num_nodes', 'num_acceptors'];
/** A single server says nothing about the size of a cluster. */
const USUAL_VOTERS = 5;

/**
 * @param {ProtocolCard} protocol
 * @param {Settings} settings
 */
function countVoters({ counts }, settings) {
  const voters = counts.find(({ name }) => VOTERS.includes(name));
  return voters ? Number(settings[voters.name] ?? voters.value) : USUAL_VOTERS;
}

/**
 * Of `2f + 1` voters, `f` may crash. Where leaders are processes of their own, one must be left after `f` crashes.
 *
 * @param {number} voters
 */
const leadersFor = (voters) => Math.ceil(voters / 2);

/**
 * The sizes of a cluster that runs beside another one.
 *
 * @param {ProtocolCard} protocol of the new cluster
 * @param {{ vocabulary: ProtocolCard, settings: Settings }} first
 * @returns {Settings}
 */
export function sizesBeside({ counts }, { vocabulary, settings }) {
  const voters = countVoters(vocabulary, settings);
  /**
   * The leaders of Multi-Paxos keep the store and answer the clients, so replicas would only fill the ring.
   *
   * @type {Record<string, number>}
   */
  const wanted = { num_nodes: voters, num_acceptors: voters, num_leaders: leadersFor(voters), num_replicas: 0 };
  const sizes = counts.filter(({ name }) => name in wanted).map(({ name, max }) => [name, Math.min(max, wanted[name])]);
  return Object.fromEntries(sizes);
}

/**
 * What the first cluster of a comparison must change in its own settings, so that it has enough leaders.
 *
 * @param {{ vocabulary: ProtocolCard, settings: Settings }} first
 * @returns {Settings}
 */
export function spareLeaders(first) {
  const { num_leaders: needed } = sizesBeside(first.vocabulary, first);
  if (needed === undefined) return {};
  return { num_leaders: Math.max(Number(needed), Number(first.settings.num_leaders ?? 0)) };
}
