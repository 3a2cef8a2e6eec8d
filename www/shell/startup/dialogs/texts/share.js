// The words of the dialogs "Share and open", "QR code" and "Saved runs".

import { defineMessages } from '#messages';

export const shareTexts = defineMessages('share-dialogs', {
  title: 'Share and open',
  stopped: 'The simulation has stopped: there is nothing to share.',
  copy: 'Copy',
  link: {
    title: 'Link to this moment ({time})',
    field: 'Link',
    copy: 'Copy link',
    waiting: 'Making the link…',
    length: '{count, plural, one {# character} other {# characters}}.',
    tooLong: 'Some apps truncate links this long. Save a file instead.',
  },
  file: {
    title: 'Story file',
    field: 'The story’s text',
    copy: 'Copy text',
    save: 'Save as file',
    saved: 'Saved as {file}, with all versions of this run.',
    savedInPart: 'Saved as {file}, but only the version on screen, because the whole session is too large for a file.',
    embed: 'Embed…',
  },
  open: {
    title: 'Open',
    field: 'A story, or a link to a moment',
    placeholder: 'Paste a story or a link',
    submit: 'Open',
    browse: 'Open a file…',
    fileField: 'A story file',
    effect: 'This replaces the current run.',
    check: 'Check a history…',
    empty: 'Paste a story or a link first.',
    errorLine: 'The line with the error',
  },
  qrCode: {
    onlyHere: 'Phones cannot open this URL because it works only on this computer. Host the app on a web server first.',
    tooLong: 'This run is too long for a QR code. Copy its link with Share.',
  },
  sessions: {
    title: 'Saved runs',
    last: 'Resume your last run',
    earlier: 'Resume an earlier run',
    branches: '{count} versions: {names}',
    none: 'This browser has no saved run. It keeps each run that you change.',
  },
});
