// The words of the dialog "Go to". Every visitor preloads it, so it has a catalog of its own.

import { defineMessages } from '#messages';

export const seekTexts = defineMessages('seek-dialog', {
  title: 'Go to',
  label: 'Time or event',
  go: 'Go',
  noMoment: 'Enter a time, such as 1.25 s or 850 ms, or an event, such as #312.',
  now: 'You are at {time}, event #{event}.',
  end: 'The run so far ends at {time}, event #{event}.',
});
