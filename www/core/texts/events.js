// The translations of the simulation's events, reasons and refusals, by the kinds of docs/kinds.md.

import { defineExtracted } from '#messages';

export const eventTexts = defineExtracted('events');
