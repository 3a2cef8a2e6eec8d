// The styles of panels, menus and dialogs as a text, for the shadow root of the element.

export { default } from './styles/element-lab.css?text';
