// The translations of the guarantees and of their violations.

import { defineExtracted } from '#messages';

export const violationTexts = defineExtracted('violations');
