// The translations of the catalog of bugs. They are long, so they load only with the parts that describe a bug.

import { defineExtracted } from '#messages';

export const bugTexts = defineExtracted('bugs');
