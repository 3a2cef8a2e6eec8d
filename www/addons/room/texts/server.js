// The translations of what the room server says: its errors and warnings, and where a room is.

import { defineExtracted } from '#messages';

export const serverTexts = defineExtracted('room-server');
