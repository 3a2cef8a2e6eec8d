// The words of the presenter's start page.

import { defineMessages } from '#messages';

export const steerTexts = defineMessages('room-steer', {
  title: 'Rooms · Raft Playground',
  heading: 'A live room for a class',
  drop: 'Drop lectures and stories to apply them',
  entrance: {
    heading: 'This page is for the presenter',
    how: 'On the room server’s computer, run {command}, and open the link that it prints.',
    enterKey: 'Or enter the presenter’s key',
    useKey: 'Use the key',
    /** The link says "Join a room with its code." */
    student: 'Are you a student? {link}',
    join: 'Join a room with its code.',
  },
  rooms: 'Rooms',
  search: 'Search',
  noMatch: 'Nothing matches.',
  /** Of a room, or of the rooms that run a file. */
  state: {
    pending: 'pending',
    running: 'running',
    stopped: 'stopped',
  },
  tree: {
    name: 'Rooms, clients and requests',
    requests: '{count, plural, one {# request} other {# requests}}',
    noAnswer: 'no answer',
    /** A request that is no longer among the latest. */
    earlier: 'earlier',
  },
  /** What a room can run. To apply a file is to hand it to the room server, where it becomes a definition. */
  programs: {
    heading: 'Start a room',
    codeHint: 'Each room gets a code, with which your students join on their phones.',
    aboutClass: 'no script: students write keys or play the servers',
    aboutLecture: 'a lecture',
    stories: '{count} shipped stories',
    start: 'Start',
    startNamed: 'Start {title}',
    definitions: 'Your definitions',
    noDefinitions: 'Apply your own lectures and stories to start them here.',
    kind: {
      scenario: 'story',
      lecture: 'lecture',
    },
    revision: '{name}, revision {revision}',
    revisions: '{count, plural, one {# revision} other {# revisions}}',
    showText: 'Show the text',
    remove: 'Remove…',
    removeNamed: 'Remove {name}…',
    confirmRemove: 'Remove {name} and all its revisions? Rooms that use it keep their own copy and stay open.',
    removed: '{name} is removed.',
    apply: 'Apply files…',
    orDrop: 'or drop them on this page',
    onlyFiles: 'Only files can be applied. Save the text as a .toml file first.',
    tooLarge: 'These files exceed 2 MB in total. Apply fewer at a time.',
    unreadable: 'Cannot read “{name}”, so nothing was applied.',
    applied: '{created} created, {updated} updated, {unchanged} unchanged',
  },
  details: 'Details',
  step: {
    label: 'Step for {code}',
    /** Keep both steps, which are script syntax. */
    example: 'put c1 x 1, or crash n3',
    inject: 'Inject',
    latest: 'The latest injected steps',
  },
  /** A heading: the code of a room, and its title or one of its clients. */
  titled: '{place}: {title}',
  leftRun:
    'This run is not on screen. It had {count, plural, one {# request} other {# requests}} when the room left it.',
  room: {
    joined: '{count} joined',
    projector: 'Open the projector',
    presenter: 'Presenter’s window',
    phone: 'Phone page',
    address: 'Students join at {address}',
    onlyHere:
      'Only this computer can open that address. For phones, start the room server again with {option}; the room will go on.',
    back: 'Back',
    next: 'Next',
    saveCounts: 'Save the counts',
    savedRuns: 'Saved runs…',
    runsOf: 'The runs of {code}',
    stop: 'Stop…',
    confirmStop: 'Stop {code} for everybody? A stopped room cannot be restarted.',
    remove: 'Remove…',
    confirmRemove: 'Remove {code} with its runs and its counts?',
    cluster: 'The cluster at {time}',
    /** The ID is a checksum. */
    runsRevision: 'Runs {name}, revision {revision}: {id}',
    runsShipped: 'Runs {name}, as shipped: {id}',
  },
  /** A table. "last" and "committed" head the indexes of entries, and "down" and "paused" replace a role. */
  servers: {
    name: 'Servers',
    server: 'server',
    role: 'role',
    epoch: 'epoch',
    last: 'last',
    committed: 'committed',
    down: 'down',
    paused: 'paused',
  },
  client: {
    counts: '{count, plural, one {# request} other {# requests}}, {answered} answered',
    durations: 'Duration in simulated time: mean {mean}, standard deviation {deviation}',
  },
  /** A table. */
  requests: {
    name: 'Requests',
    number: 'number',
    request: 'request',
    sentAt: 'sent at',
    duration: 'duration',
    answer: 'answer',
  },
  request: {
    heading: 'Request {number} of {client}: {command}',
    sent: 'Sent at {time}.',
    waits: 'Sent at {time}. No answer yet.',
    answered: 'Sent at {time}, and answered after {duration}: {answer}',
  },
  /** A table. The fate of a message is whether it has arrived. */
  messages: {
    name: 'Messages',
    sentAt: 'sent at',
    link: 'link',
    message: 'message',
    fate: 'fate',
  },
  /** A message in that table: its kind, and its fields or its command. */
  message: '{kind}{isDuplicate, select, true { (duplicate)} other {}}: {details}',
});
