// What results.js says about the progress and the exam.

import { defineMessages } from '#messages';

export const resultTexts = defineMessages('course-results', {
  startWith: 'Start with lesson {number}',
  continueWith: 'Continue with lesson {number}',
  /** In the list of lessons, as `solved` and `rightOf` are. */
  done: 'done',
  solved: 'task solved',
  rightOf: '{right} of {all} questions right',
  newerLink: 'This link was created by a newer version of this app, so update the app to open it.',
  unsaved: `Your answers last only until you leave this page, because the browser’s storage is full or blocked. Free \
some space, or allow this site to store data.`,
  undo: 'Undo',
  /** The progress as a file. `name` is the name of a file. */
  file: {
    about: `Your progress stays in this browser, and Safari deletes it after a week without a visit. Save it as a file \
to keep it, or to continue in another browser.`,
    save: 'Save progress',
    open: 'Open progress…',
    nothingToSave: 'There is no progress to save yet. Answer a question in a lesson first.',
    opened: `The progress in “{name}” was added to yours.{hasAttempts, select, true { The exam lists further answers \
under “Earlier attempts”.} other {}}`,
    undone: 'Your progress is as it was before you opened the file.',
    tooLate: 'Your progress has changed since you opened the file, so undoing that would erase newer answers.',
    notStored: `“{name}” was not opened, because the browser’s storage is full or blocked. Free some space, or allow \
this site to store data, and try again.`,
    problems: {
      unreadable: '“{name}” could not be read. Copy it to this device, and try again.',
      notUtf8: '“{name}”, line {line}: this is not UTF-8 text. If it is your progress file, save it as UTF-8.',
      empty: '“{name}” is empty. Save your progress again in the browser that has it.',
      other: '“{name}” is not a progress file. Choose one that “Save progress” made, such as raft-progress.json.',
      damaged: '“{name}” is cut off or damaged. Copy it again, or save your progress again in the browser that has it.',
      newer: '“{name}” was saved by a newer version of this app. Open it there, or update this app.',
    },
  },
  copying: {
    copy: 'Copy the link',
    copied: 'Copied.',
    /** The browser refused to copy the link. */
    selected: 'Selected: copy it now.',
  },
  exam: {
    title: 'Your result',
    about: 'The exam is about these rules:',
    rightOf: '{right} of {all} right',
    unanswered: '{count} unanswered',
    firstAnswers: 'Your first answer to each question and exercise counts. The task isn’t part of the result.',
    countsRight: 'Counted as right.',
    countsWrong: 'Counted as wrong, because only your first answer counts.',
    again: 'Start again',
    againNote: 'Your answers so far are kept as an earlier attempt.',
    startedAgain: 'You have started the exam again.',
    attempts: 'Earlier attempts',
    /** Makes an earlier attempt the current one. */
    restore: 'Restore',
    mastered: 'Rules mastered',
    toPractice: 'Rules to practice',
    address: 'Link to this result',
    shared: 'A shared result',
    unverified: 'This result comes from a link. It is not verified.',
    take: 'Take the exam yourself',
    invalid: 'This link does not contain a valid exam result.',
  },
});
