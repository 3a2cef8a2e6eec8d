// The translations of the guarantees, of their violations, and of the gaps in their checks.

import { defineExtracted } from '#messages';

export const violationTexts = defineExtracted('violations');
