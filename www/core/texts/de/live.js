// All that a story or a live cluster can say in German. The build joins the sentences of the files in stories/.

export { claims } from './claims.js';
export { faults } from './experiments.js';
export { kinds } from './kinds.js';
export { phrases } from './phrases.js';
