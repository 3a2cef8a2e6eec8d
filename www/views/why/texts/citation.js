// The link to a paper. The Lab and "Break it" show it without the rest of "Why?".

import { defineMessages } from '#messages';

export const citationTexts = defineMessages('citation', {
  opensPaper: 'Opens the paper in a new tab',
});
