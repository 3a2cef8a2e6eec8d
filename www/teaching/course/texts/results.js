// What results.js says about the progress and the exam.

import { defineMessages } from '#messages';

export const resultTexts = defineMessages('course-results', {
  continueWith: 'Continue with lesson {number}',
  /** In the list of lessons, as `solved` and `rightOf` are. */
  done: 'done',
  solved: 'task solved',
  rightOf: '{right} of {all} questions right',
  newerLink: 'This link was created by a newer version of this app, so update the app to open it.',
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
    againNote: 'This erases your answers to the exam.',
    mastered: 'Rules mastered',
    toPractice: 'Rules to practice',
    address: 'Link to this result',
    shared: 'A shared result',
    unverified: 'This result comes from a link. It is not verified.',
    take: 'Take the exam yourself',
    invalid: 'This link does not contain a valid exam result.',
  },
});
