// The names and words of the protocols in the full package, for menus and URLs. A first visit loads neither.

import { protocols } from '../pkg/recordings/protocols.js';
import { addProtocols } from './wasm.js';

/** Completes the list of a session, or of the packages. @param {import('./wasm.js').ProtocolCard[]} list */
export const listAllProtocols = (list) => addProtocols(list, /** @type {any} */ (protocols));
