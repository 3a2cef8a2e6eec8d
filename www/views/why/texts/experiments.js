// The translations of the claims about experiments, injected bugs and the rules that events follow. A phone in a room
// shows none of them, so they are apart from the other claims.

import { defineExtracted } from '#messages';

export const experimentTexts = defineExtracted('experiments');
