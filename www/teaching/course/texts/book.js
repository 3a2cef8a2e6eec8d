// The sentences that all pages of the lessons share.

import { defineMessages } from '#messages';

export const bookTexts = defineMessages('course', {
  book: 'Learn Raft',
  placeOf: 'Lesson {number} of {total}',
  /** How to change the cluster in a figure. `button` is the label of a button. */
  hint: `First press “{button}”. Then click or tap a server to open its menu. With the keyboard, go to a server with \
Tab, and press Enter. The right arrow shows what happens next.`,
  lesson: 'Lesson {number}',
  titledLesson: 'Lesson {number}: {title}',
  minutes: 'about {minutes} minutes',
  figure: 'Figure {number} of {total}',
  /** What a screen reader calls the figure beside a lesson’s title. */
  opener: 'The beginning of a story from this lesson',
  closeFigure: 'Close the figure',
  /** `section` is a part of the paper, such as §5.2. */
  paper: 'Raft paper, {section}',
  next: 'Next lesson',
  /** Labels the link that follows the last lesson. */
  end: 'The end',
  allLessons: 'All lessons',
  question: 'How can several servers agree on the same data, while some of them crash and the network loses messages?',
  introduction: `This course develops the Raft consensus algorithm from that question. Again and again we try the \
obvious solution, watch it fail in a simulated cluster, and arrive at the rule that Raft uses instead. The terms are \
those of the Raft paper, so that you can read it afterwards. You should know what a server is; no course on \
distributed systems is assumed.`,
  howToRead: `The first lesson takes about {minutes} minutes, and each builds on the one before. Point at or tap a \
colored name in the text to find that server or entry in the figure; with the keyboard, Tab stops at the first name \
of a section, and the left and right arrows go to the others.`,
  wholeCourse: 'With all tasks and exercises, the course takes an estimated {hours} hours.',
  /** The parts of the course. */
  parts: {
    elections: {
      title: 'Elections',
      about: 'Why copies need a leader, and how a majority chooses one.',
    },
    log: {
      title: 'The log',
      about: 'How a write reaches the other servers, when it is final, and how logs that differ are repaired.',
    },
    safety: {
      title: 'Safety',
      about: 'Why a committed write survives every change of leader, and what it takes to read it correctly.',
    },
    practice: {
      title: 'In practice',
      about: 'What a real system needs beyond the core algorithm, and where Raft stands among the alternatives.',
    },
    exam: {
      title: 'Exam',
      about: 'Questions on the whole course, with a result that you can share.',
    },
  },
  task: 'Task: {goal}',
  terms: 'Terms',
  allTerms: 'All terms and their meanings',
  right: 'Right. {reason}',
  wrong: 'Not quite. {reason}',
  fold: {
    notice: 'The text continues once you answer.',
    skip: 'Skip the question',
  },
  /** In the text, for a question of a figure. */
  card: {
    ask: 'Answer in the figure',
  },
  /** At a question or an exercise that the reader has answered, and at a task. */
  marks: {
    right: 'You got it right.',
    wrong: 'Answered, but not quite right.',
    solved: 'You have solved this task.',
  },
  newerProgress: 'Your progress was saved by a newer version of this app, so this version will not show or change it.',
  breaking: {
    title: 'Break it',
    about: 'Each link switches a rule off, and the page searches for a run that fails without it.',
    /** `command` is a link to `raft-playground test`. */
    ownRaft: 'Where a test is named, {command} looks for that mistake in a Raft of your own.',
    /** `name` is one of the tests of that command. */
    test: 'test {name}',
  },
  print: {
    lesson: 'Print this lesson',
    withAnswers: 'Print with answers',
    ending: 'How the figure goes on:',
    forClass: 'Print exercises for a class',
    count: 'Number of exercises',
    answerSheet: 'With an answer sheet',
    print: 'Print',
    /** Where a student writes their name. */
    name: 'Name:',
    answers: 'Answers',
  },
  practice: {
    title: 'Practice',
    link: 'Practice with exercises',
    /** Labels the menu with the kinds of exercises. */
    kind: 'Question',
    level: 'Level',
    needsScript: 'The exercises need JavaScript.',
    unknown: 'The linked exercise was not found. Choose one above.',
    exercises: 'Exercises',
    address: 'Link to this exercise',
    notLoaded: 'The exercise could not be loaded. Reload the page to try again.',
    exercise: 'Exercise {number}',
    several: 'Choose all that are right',
    one: 'Choose one',
    check: 'Check',
    next: 'Next exercise',
    right: 'Right.',
    wrong: 'Not quite. Read the reasons.',
    yes: 'Yes',
    no: 'No',
    logs: 'The term of each entry',
    index: 'Index',
    /** Follows the name of a server, as `leads` and `inTerm` do. */
    isDown: 'is down',
    leads: 'leads term {term}',
    inTerm: 'in term {term}',
    /** Below a choice, as `isWrong` is, once the reader has checked the answer. */
    isRight: 'Yes. {reason}',
    isWrong: 'No. {reason}',
    request: '{client} sends “{command}” at time {start}, and gets its answer at time {end}.',
    answeredRequest: '{client} sends “{command}” at time {start}, and gets “{answer}” at time {end}.',
  },
  /** What each kind of exercise asks. docs/exercises/reference.md has more about them. */
  kinds: {
    availability: 'Which clients have to wait?',
    'split-vote': 'Which server wins, or does none?',
    'legal-log': 'Which logs can a server have?',
    'who-can-win': 'Which servers can win?',
    'make-it-happen': 'Which faults make this happen?',
    'commit-index': 'How far can the leader commit?',
    'what-next': 'What does a follower do with this message?',
    coexist: 'Which logs can exist at the same time?',
    'order-steps': 'In which order did this happen?',
    'safe-to-apply': 'Which entries can no later leader lack?',
    'broken-rule': 'Which rule does this server break?',
    linearizable: 'Which answers can a client get?',
    'safe-read': 'May this read be answered now?',
    retry: 'What does a retried request do?',
    snapshot: 'What does a snapshot replace?',
    quorum: 'Which groups can decide?',
    protocols: 'Which protocols still answer?',
  },
  /** Only a translated course shows these. */
  translation: {
    /** `link` is the next message. If people made your translation, say that instead. */
    origin: 'Language models made this translation, and {link}.',
    link: 'you can help to correct it',
    missing: 'This lesson has no current translation yet, so you see it in English.',
  },
});
