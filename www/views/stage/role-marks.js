// The protocol-independent roles of nodes. A view names them after how they are drawn, and recordings store those
// names.

/** The values of a node's `mark`, by the Raft role that each stands for. */
export const ROLE_MARK = /** @type {const} */ ({ leader: 'crown', candidate: 'seeking', follower: 'plain' });
