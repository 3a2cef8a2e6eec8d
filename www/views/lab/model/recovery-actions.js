// The menu "Backup and recovery": what operators do to a disk, and after too many nodes are lost.

import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../../core/model/thing-actions.js').Action} Action */
/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/types.js').Vocabulary} Vocabulary */

/**
 * @param {string} id
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {string} tag
 * @returns {Action[]} empty if the node does not exist
 */
export function recoveryActions(id, view, vocabulary, tag) {
  const card = view.nodes.find((node) => node.id === id);
  if (!card) return [];
  const texts = labTexts(tag).recovery;
  const running = card.up ? texts.running({ id }) : undefined;
  const crashed = card.up ? undefined : texts.crashed({ id });
  /** @type {Action[]} */
  const diskActions = [
    { label: texts.backup, step: `backup ${id}`, hint: texts.backupHint },
    {
      label: texts.restore,
      step: `restore ${id}`,
      hint: texts.restoreHint,
      disabledReason: running,
    },
    { label: texts.wipe, step: `wipe ${id}`, hint: texts.wipeHint, disabledReason: running },
  ];
  const hasMembership = vocabulary.membership_labels.length > 0;
  if (!hasMembership) return diskActions;
  return [
    ...diskActions,
    {
      label: texts.cancel,
      step: `tell ${id} cancel`,
      hint: texts.cancelHint,
      disabledReason: crashed,
      startsGroup: true,
    },
    {
      label: texts.force,
      step: `tell ${id} force-new-cluster`,
      hint: texts.forceHint,
      section: 'etcd: disaster recovery',
      disabledReason: crashed,
    },
  ];
}
