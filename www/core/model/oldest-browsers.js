// The oldest browsers in which the page works. The build rewrites scripts and styles for them, and
// test/oldest-browsers.test.js refuses features that they lack.

export const OLDEST = { chrome: 108, firefox: 108, safari: 16 };
