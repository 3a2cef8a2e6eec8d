// The texts of the dialog that prepares a lecture. It is in English, as all dialogs.

export const texts = {
  edit: 'Prepare a lecture',
  title: 'Title',
  subtitle: 'Subtitle',
  end: 'Last page',
  up: 'Move up',
  down: 'Move down',
  remove: 'Remove',
  scenesOf: (/** @type {number} */ shown, /** @type {number} */ all) =>
    shown === all ? `${all} scenes` : `${shown} of ${all} scenes`,
  show: 'Show this scene',
  sentence: 'Sentence',
  note: 'Note for you',
  addStory: 'Add a story',
  add: 'Add',
  addCurrent: 'Add the current run',
  start: 'Start',
  save: 'Save as a file',
  copyLink: 'Copy a link',
  locked: 'A newer version of this page stored your last lecture, so it stays as it is: save this one as a file.',
  startAgain: 'Start from the ten-minute lecture again',
};
