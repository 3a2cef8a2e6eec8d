// What the view needs for any live run, on the stage or in the Lab. The styles are for panels, menus and dialogs.

export { ClusterAttributes } from './attributes.js';
export { default as styles } from './styles/element-lab.css?text';
