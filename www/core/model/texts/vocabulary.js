// What the protocols say about themselves in menus and in the Lab.

import { defineExtracted } from '#messages';

export const vocabularyTexts = defineExtracted('vocabulary');
