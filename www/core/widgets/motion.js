// Some people get dizzy or distracted when things move. They have told their system, and nothing plays by itself for
// them.

export const prefersStillness = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
