// Takes the place of core/widgets/styles.js in the bundle of the element: its styles come with the scripts, and it must
// not change the page around it.

const done = () => Promise.resolve();

export { done as loadBreakStyles, done as loadLabStyles, done as loadLateStyles, done as loadPlotStyles };
