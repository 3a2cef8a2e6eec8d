// The translations of the catalog of bugs, and of the limits of a search for them. They are long, so they load only
// with the parts that describe a bug.

import { defineExtracted } from '#messages';

export const bugTexts = defineExtracted('bugs');
