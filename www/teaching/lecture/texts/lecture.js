// The words of a lecture on the projector, in the presenter's window and in its handout.

import { defineMessages } from '#messages';

export const lectureTexts = defineMessages('lecture', {
  learn: 'Go on with the lessons',
  start: 'Start',
  other: 'Other lecture: {title}',
  keys: 'The arrow keys or a remote control go from scene to scene, and ? lists the other keys.',
  /** A heading in the presenter's window, above what comes next. */
  next: 'Next',
  notes: 'Notes',
  noNotes: 'No notes for this scene.',
  part: 'Part {part} of {parts}',
  titledPart: 'Part {part} of {parts}: {title}',
  /** The reason begins in lower case. */
  missingStory: 'Part {part} uses the built-in story “{story}”, but {reason}',
  noSlideNotes: 'No notes for this slide.',
  panelWaits: 'This panel is hidden until the question of this scene is answered.',
  resetClock: 'Set the clock to zero',
  backToLecture: 'Back to the lecture',
  answerGoesOn: 'The next events of this run.',
  isBlack: 'The projector is black.',
  black: 'Black screen',
  pen: 'Spotlight, pen',
  openProjector: 'Open the projector window',
  openPresenter: 'Open the presenter’s window',
  /** The run on screen has left the prepared lecture. */
  isChanged: 'Outside the script',
  /** The title of the list of keyboard shortcuts. */
  allKeys: 'Keys of the lecture',
  goTo: 'Go to a part…',
  thisPart: 'This part',
  titlePage: 'Title page',
  lastPage: 'Last page',
  code: 'QR code',
  experiment: 'Experiment in a new tab',
  fullScreen: 'Full screen',
  blocked: 'The browser has blocked the new window. Allow pop-ups for this page.',
  needsStorage: 'For a second window, allow this site to store data in this browser.',
  noOtherWindow: 'No lecture is running in another window. Open a lecture first.',
  questions: {
    title: 'Questions from the audience',
    /** Whether this server would win an election. A reason follows. */
    wouldWin: '{node}: {wins, select, true {yes} other {no}}.',
    /** Further servers that would not vote for it. */
    alsoRefuse: '{nodes} {count, plural, one {refuses} other {refuse}}, too.',
    allCommitted: 'All entries are committed.',
    list: {
      oldLeader: 'What if the old leader comes back with an uncommitted entry?',
      oneWay: 'What if the network fails in one direction only?',
      fourNodes: 'What happens with four servers?',
      uncommitted: 'Why is this entry not committed?',
      elections: 'Which server would win an election now?',
    },
  },
  audience: {
    ask: 'Ask the audience',
    reveal: 'Show the answer',
    question: 'Question to the audience',
    pass: 'Go on without the question',
    entry: 'Entry {index}',
    right: 'Right answer: {choices}',
    /** Stands before the reason for some choices, such as "A, C". */
    aboutChoices: '{letters}:',
    commonMistake: 'Most common mistake',
    again: 'Discuss, and vote again',
    discuss: 'Discuss it with your neighbors, then vote again.',
    several: 'Several choices can be right.',
    /** Labels the bars of the votes before and after a discussion. */
    vote: '{vote, select, 1 {1st} other {2nd}}',
    hands: 'Show the counted hands',
    /** How many of those who answered were right. */
    share: '{right} of {answered}',
    wereRight: 'Right answers: {first}.',
    wereRightTwice: 'Right answers: {first}, and after the discussion {second}.',
    /** The answer if no choice is right. */
    none: 'None',
  },
  handout: {
    open: 'Print a handout…',
    title: 'Print a handout',
    about: 'The handout has every slide, scene and question. You can also save it as a PDF in the next step.',
    options: {
      hasAnswers: {
        label: 'Include the answers',
        hint: 'Without them, a story continues on a new page after each question.',
      },
      hasNotes: { label: 'Include the speaker notes', hint: 'Notes can give answers away.' },
    },
    print: 'Print',
    drawing: 'Drawing the scenes…',
    /** These stand below the title of a handout. */
    withAnswers: 'With answers',
    withNotes: 'With speaker notes',
    withAnswersAndNotes: 'With answers and speaker notes',
    part: 'Part {number}',
    continued: 'Part {number}, continued',
    continuesOnNextPage: 'Decide on your answer before you read the next page.',
    afterScene: 'Question after scene {scene}',
    answer: 'Answer',
    incomplete: 'Some scenes were still being drawn and are missing. Cancel, and print again in a few seconds.',
    shortened: 'The run continues beyond these scenes.',
  },
});
