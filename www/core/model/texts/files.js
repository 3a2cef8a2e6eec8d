// What can go wrong with links, files and the browser's storage.

import { defineMessages } from '#messages';

export const fileTexts = defineMessages('files', {
  newer: {
    link: 'This link was created by a newer version of this app, so update the app to open it.',
    lecture: 'A newer version of this page wrote this lecture, so update the page to open it.',
    preference: 'Your settings were saved by a newer version of this app, so this version will not use or change them.',
    session:
      'Your last session was saved by a newer version of this app, so this version will not open or overwrite it.',
  },
  link: {
    damaged: 'This link is damaged. Copy it again, or ask for the story as a file.',
    withoutRun: 'This link does not contain a run. Links to a run include “#v1.”.',
    tooLarge: 'This link is too large: the limit is 400 kB of text.',
    newer:
      'This link was created by a newer version of this app. Close the app’s other tabs and reload, or ask for the story as a file.',
    cannotRead:
      'This browser is too old to open this link. You need at least Safari 16.4 or Firefox 113. Ask for the story as a file.',
    cannotWrite:
      'This browser is too old to create a link. You need at least Safari 16.4 or Firefox 113. Save the story as a file instead.',
    tooLong: 'This run is too long for a link: the limit is 400 kB of text.',
  },
  file: {
    tooLarge: '{name} is too large: the limit for a story is {megabytes} MB.',
    /** The name of a pasted text, at the start of a sentence. */
    text: 'This text',
    notUtf8: '“{name}”, line {line}: this is not UTF-8 text. Save the file as UTF-8.',
    differs:
      'This run differs from the saved one. Either a bug was corrected after it was saved, or its text was edited.',
    older: 'This run was saved by an older version, so it may replay differently.',
    /** `error` is a sentence, or comes from the parser, in English: "story:3:1: …". */
    errorInFile: '“{file}”: {error}',
    nothingToRun:
      'There is nothing to run: the story has no script, and may be empty or cut off. Copy or download it again.',
    noScript: 'This story has no script. If it should have one, the file is cut off.',
    /** A file or a link has a story, and after it the rest of a session. */
    onlyStory: {
      damaged: 'Only the version that was on screen has opened, because the rest of the session is damaged or cut off.',
      newer: 'Only the run that was on screen has opened, because a newer version of this app saved the rest.',
      edited: 'This story was edited after it was saved, so it has opened without the other versions of its run.',
    },
  },
  /** These follow "Loading failed:". */
  fetch: {
    failed: 'the request for {name} failed (HTTP {status})',
    unknown: 'there is no story named “{name}”',
  },
  notice: {
    replaced: 'This run has replaced your previous one.',
    undo: 'Undo',
    close: 'Close this message',
  },
  storage: {
    full: 'Browser storage is full, so your changes will be lost when you close this page. Save the run as a file.',
    blocked:
      'Browser storage is blocked, so your changes will be lost when you close this page. Save the run as a file.',
    damaged: 'Your last session is damaged and was not opened. It is still in this browser’s storage, under “{key}”.',
    sessionRefused: 'Your last session could not be opened: {reason}',
    branchRefused: 'A version of your last run could not be opened: {reason}',
  },
});
