// The translations of the values of fields, and of why a guarantee is not checked.

import { defineExtracted } from '#messages';

export const factTexts = defineExtracted('lab-facts');
