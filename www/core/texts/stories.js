// What the built-in stories and lectures say, by the English sentence.

import { defineExtracted } from '#messages';

export const storyTexts = defineExtracted('stories');
