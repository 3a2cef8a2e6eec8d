// The few words of the protocols that a picture shows: roles, epochs, the states of an entry and labels of messages.

import { defineExtracted } from '#messages';

export const protocolWordTexts = defineExtracted('protocol-words');
