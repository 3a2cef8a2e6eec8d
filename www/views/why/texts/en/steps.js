// The steps that an answer can quote, in the words of their buttons.

/**
 * Gets the worded arguments of a step. One that means all links or all servers is empty.
 *
 * @typedef {(...parts: string[]) => string} StepLabel
 */

export const texts = {
  link: (/** @type {string} */ from, /** @type {string} */ to, /** @type {boolean} */ isOneWay) =>
    isOneWay ? `from ${from} to ${to}` : `between ${from} and ${to}`,
  /** By the verb of the step. @type {Record<string, StepLabel>} */
  labels: {
    crash: (node) => `Crash ${node}`,
    tear: (node) => `Crash ${node} during a write`,
    restart: (node) => `Restart ${node}`,
    start: (node) => `Start a new server, ${node}`,
    pause: (node) => `Pause ${node}`,
    resume: (node) => `Resume ${node || 'all servers'}`,
    timeout: (node, timer) => `Fire ${timer} timer on ${node}`,
    align: () => 'Align the timers',
    spread: () => 'Spread the timers',
    drift: (node, drift) =>
      drift === '0%' ? `Reset clock speed of ${node}` : `Change clock speed of ${node} by ${drift}`,
    disk: (node, time) => `Set disk speed of ${node || 'all servers'} to ${time}`,
    flush: (node) => `Finish a write on ${node}`,
    backup: (node) => `Back up the disk of ${node}`,
    restore: (node) => `Restore the backup of ${node}`,
    wipe: (node) => `Wipe the disk of ${node}`,
    set: (option, value, node) => `Set ${option} to ${value}${node ? ` on ${node}` : ''}`,

    isolate: (node) => `Isolate ${node}`,
    partition: (...groups) => `Split the network into ${groups.join(' | ')}`,
    cut: (link) => (link ? `Cut link ${link}` : 'Cut all links'),
    heal: (link) => (link ? `Heal link ${link}` : 'Heal the network'),
    latency: (link, time) => `Set latency ${link || 'of all links'} to ${time}`,
    loss: (link, share) => `Lose ${share} of messages ${link || 'on all links'}`,
    duplication: (link, share) => `Duplicate ${share} of messages ${link || 'on all links'}`,
    reordering: (link, share) => `Reorder ${share} of messages ${link || 'on all links'}`,
    deliver: (link) => `Deliver message ${link}`,
    drop: (link) => `Drop message ${link}`,
    duplicate: (link) => `Duplicate message ${link}`,
    delay: (link, time) => `Delay message ${link} by ${time}`,

    request: (client) => `Send a request from ${client}`,
    traffic: (state) => `Random traffic ${state}`,
    until: (time) => `Run until ${time}`,

    'tell campaign': (node) => `Start an election on ${node}`,
    'tell transfer': (_, target) => `Transfer leadership to ${target}`,
    'tell forget': (node) => `Forget the leader on ${node}`,
    'tell compact': (node) => `Take a snapshot on ${node}`,
    'tell add': (_, target) => `Make ${target} a voter`,
    'tell learn': (_, target) => `Make ${target} a learner`,
    'tell remove': (_, target) => `Remove ${target}`,
    'tell members': (_, voters, learners) =>
      `Change the members to ${voters}${learners ? ` (learners: ${learners})` : ''}`,
    'tell leave': () => 'End the change',
    'tell cancel': () => 'Cancel the membership change',
    'tell force-new-cluster': (node) => `Force a new cluster on ${node}`,
  },
};
