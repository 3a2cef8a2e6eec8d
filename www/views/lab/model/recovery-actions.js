// The menu "Backup and recovery": what operators do to a disk, and after too many nodes are lost.

/** @typedef {import('../../../core/model/thing-actions.js').Action} Action */
/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/types.js').Vocabulary} Vocabulary */

/**
 * @param {string} id
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @returns {Action[]} empty if the node does not exist
 */
export function recoveryActions(id, view, vocabulary) {
  const card = view.nodes.find((node) => node.id === id);
  if (!card) return [];
  const running = card.up ? `${id} is running, crash it first` : undefined;
  const crashed = card.up ? undefined : `${id} is crashed`;
  /** @type {Action[]} */
  const diskActions = [
    { label: 'Back up the disk', step: `backup ${id}`, hint: 'Replaces the last backup.' },
    {
      label: 'Restore the backup',
      step: `restore ${id}`,
      hint: 'Data written after the backup is lost.',
      disabledReason: running,
    },
    { label: 'Wipe the disk', step: `wipe ${id}`, hint: 'All data on this disk is lost.', disabledReason: running },
  ];
  const hasMembership = vocabulary.membership_labels.length > 0;
  if (!hasMembership) return diskActions;
  return [
    ...diskActions,
    {
      label: 'Cancel the membership change',
      step: `tell ${id} cancel`,
      hint: 'Works until the change is committed.',
      disabledReason: crashed,
      startsGroup: true,
    },
    {
      label: 'Force a new cluster',
      step: `tell ${id} force-new-cluster`,
      hint: 'This server becomes the only member. Data can be lost.',
      section: 'etcd: disaster recovery',
      disabledReason: crashed,
    },
  ];
}
