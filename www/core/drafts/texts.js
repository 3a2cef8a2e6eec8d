// The words that the lecture editor, the recorder and "Type logs" share.

import { defineMessages } from '#messages';

export const draftTexts = defineMessages('drafts', {
  undo: 'Undo',
  redo: 'Redo',
  others: 'Other drafts ({count})',
  delete: 'Delete',
  restore: 'Restore',
  /** Names a button for screen readers. */
  deleteNamed: 'Delete “{title}”',
  /** Names a button for screen readers. */
  restoreNamed: 'Restore “{title}”',
  /** Beside a draft that was deleted, or that didn't fit into the browser's storage. */
  notKept: 'No longer stored',
  notices: {
    notStored: 'This browser cannot store your changes. Save or copy your work before you leave the page.',
    otherTab: 'Another tab has changed this draft. Look for its version under “Other drafts”.',
    newer: 'A newer version of this app has stored drafts that this version cannot open. They stay as they are.',
  },
});
