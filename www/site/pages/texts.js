// The words of the pages Stories and Teach and of the front page. Only the build reads them.

import { defineMessages } from '#messages';

export const siteTexts = defineMessages('site', {
  scenes: '{count} scenes',
  unnarrated: 'not narrated',
  /** A short title and one line for each story that has a picture. */
  cards: {
    election: { title: 'Leader election', line: 'Three votes of five make a leader.' },
    replication: { title: 'Log replication', line: 'One write, message by message.' },
    leader_crash: { title: 'Leader crash', line: 'A new leader, and no write is lost.' },
    partition: { title: 'Network partition', line: 'Two leaders, but only one can commit.' },
    split_vote: { title: 'Split vote', line: 'Random timeouts end a tie.' },
    no_quorum: { title: 'No majority', line: 'Three of five crash, so the client waits.' },
    log_repair: { title: 'Log repair', line: 'A leader replaces conflicting entries.' },
    figure_8_overwritten: { title: 'Figure 8', line: 'An entry on a majority is overwritten.' },
    any_log_wins: { title: 'Voting for any log', line: 'Without one rule, a write is lost.' },
    stale_read: { title: 'Stale read', line: 'An old leader holds an old value.' },
    install_snapshot: { title: 'Snapshot', line: 'A follower is too far behind for the log.' },
    joint_election: { title: 'Joint consensus', line: 'New members need two majorities.' },
  },
  /** The headings on the page Stories. */
  themes: {
    consensus: 'Why consensus',
    elections: 'Elections',
    replication: 'Replication',
    partitions: 'Partitions and availability',
    safety: 'Safety',
    clients: 'Clients and reads',
    disks: 'Disks and snapshots',
    members: 'Membership changes',
    paxos: 'Multi-Paxos',
    others: 'Other protocols',
    store: 'Key-value store',
  },
  record: 'Record a story',
  stories: {
    description:
      '{count} short runs of Raft and other protocols: elections, partitions, Figure 8, snapshots and changes of members.',
    resume: 'Resume your last run',
    open: 'Open a file',
    first: 'Start here',
    firstText: 'New to Raft? Watch these four in order.',
    next: 'Then go deeper',
    byTheme: '{count} more narrated stories',
    unnarrated: '{count} stories without narration',
    unnarratedText:
      'Special cases and options of real systems. Each opens with a description, and the simulator then captions what happens.',
    more: '{count} more',
  },
  /** What comes after a story. */
  offers: {
    label: 'What next?',
    nextStory: 'Next story',
    lesson: 'Lesson {number} · {minutes} min',
    firstLogs: 'The logs of Figure 7',
    history: 'How could this happen?',
    breakIt: 'Switch off one of Raft’s rules',
    allStories: 'Choose another one',
  },
  teach: {
    description:
      'Lectures for the projector, a recorder for your own stories, a live room for the class, quizzes for Moodle and Canvas, and a programming lab.',
    lectures: 'Give a lecture',
    presenting:
      'You press one key for each scene, while a second window shows your notes. If somebody asks “what if”, crash a server and see.',
    lecture: '{subtitle} ({count} stories).',
    start: 'Start the lecture',
    own: 'Your own lecture',
    ownText: 'Choose and order the stories, leave out scenes, and write your own sentences and notes.',
    prepare: 'Prepare a lecture',
    manual: 'How it works',
    recorder: 'Tell your own story',
    recorderText:
      'Each thing that you do to the cluster becomes a scene with a caption. Hand the story out as a link, or add it to a lecture.',
    room: 'Open a live room',
    roomText:
      'The class scans a code, answers your questions on their phones and plays the servers. The room runs on your own computer.',
    roomStart: 'Set up a room',
    install: 'Install the program',
    exercises: 'Hand out exercises',
    exercisesText:
      'There are {kinds} kinds on {levels} levels, with a reason for each answer. Exercises and lessons print with or without their answers.',
    exercisesStart: 'Choose and print',
    course: 'Teach with the lessons',
    coursework: 'Set coursework',
    courseworkText: 'Between lectures, students can read a lesson, take a graded quiz, or build a replicated store.',
    lessons: 'Lessons',
    lessonsText:
      'The {count} lessons ask students to predict what a figure does next. An exam lets them check what they’ve learned.',
    lessonsStart: 'See the lessons',
    quizzes: 'Quizzes for Moodle and Canvas',
    quizzesText: 'One command exports many variants of each exercise. Your course draws one per student and grades it.',
    quizzesStart: 'Export a quiz',
    lab: 'A programming lab',
    labText:
      'Students build a replicated store in Rust, in {parts} parts with tests. A failed test gives them a run to watch.',
    labStart: 'Hand out the lab',
  },
  front: {
    stories: 'Short runs, one sentence per scene. Step in at any moment.',
    all: 'All {count} stories',
    failed: 'The rest of this page could not be loaded. Reload it.',
    experimentsText: 'Or split a vote and build Figure 8 yourself, in the cluster above.',
    experiments: '16 experiments to try',
    learn: 'Learn Raft',
    learnText: '{count} lessons and an exam lead from one server to snapshots, changes of members and Paxos.',
    lesson: 'Lesson {number} · Raft paper, {section}',
    firstLesson: 'Start lesson 1',
    lessons: 'All lessons',
    teach: 'Teach it',
    teachText:
      'Show a ready lecture or record your own story, while the class scans a code and answers questions on their phones.',
    teachMore: 'More for teachers',
    test: 'Test your Raft',
    testText:
      'The tester runs your own Raft, in any language, and names the rule that it breaks. Or drop in a history from Jepsen or Porcupine, and see the requests that contradict each other.',
    notLinearizable: 'Not linearizable',
    conflict: 'No order of these {count} requests explains their answers, whatever the other requests did.',
    testGuide: 'Test your own Raft',
    check: 'Check a history',
    run: 'Run it yourself',
    runText: 'The same Rust code is this page, a library, and a program with a fuzzer and a model checker.',
    needs: 'These commands need Rust, Node and bash.',
    needsClone: 'Run these commands in a clone of the source code. They need Rust, Node and bash.',
    otherWays: 'Other ways to install it',
    copy: 'Copy',
    copied: 'Copied.',
    selected: 'Selected: copy it now.',
  },
  outdated:
    'The site has changed, so parts of this page may not load. To get the new version, close the site’s other tabs and reload.',
  footer: { source: 'Source code', or: 'or', changelog: 'Changelog', theme: 'Light or dark' },
});
