// The build puts a checksum into the name of view.js, but not into this one. See load-view.js.

export { ElementView } from './view.js';
