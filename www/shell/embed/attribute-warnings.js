// The console warnings about attributes. They load only if a page needs one.

export const texts = {
  useScenario: () => 'The attribute “story” is ignored. Use “scenario” instead.',
  ignoredSrc: () => 'The attribute “src” is ignored, because “scenario” names a built-in story.',
  ignoredInline: (/** @type {string} */ name) => `The inline scenario is ignored, because “${name}” names another one.`,
  ignoredSetting: (/** @type {string} */ name) => `The attribute “${name}” does not apply to a scenario.`,
  unknownAttribute: (/** @type {string} */ name) =>
    `The attribute “${name}” is unknown and ignored. Protocol and network options belong in a scenario.`,
};
