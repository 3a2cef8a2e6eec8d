// The sentences that the playground writes into scripts and polls, by their English template.

import { defineExtracted } from '#messages';

export const generatedTexts = defineExtracted('generated');
