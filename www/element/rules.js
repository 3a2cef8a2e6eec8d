// The rules beside the stage of an element, with their styles.

export { toggleRules } from '../rules/beside-stage.js';
export { default as styles } from '../rules/styles/rules.css?text';
