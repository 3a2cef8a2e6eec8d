// The translations of the claims that answers and the reasons of questions consist of.

import { defineExtracted } from '#messages';

export const claimTexts = defineExtracted('claims');
