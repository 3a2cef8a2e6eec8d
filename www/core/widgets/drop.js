// Accepts files and texts that are dropped on the page. During the drag an overlay says so.
//
// Things that are dragged within the page are ignored, and texts that are dragged into a field.

import { stageTexts } from '../texts/stage.js';

/** @typedef {{ files: File[], text: string }} Dropped */

/**
 * Some browsers do not tell when a drag leaves the page. Then the overlay disappears after this time, in milliseconds.
 */
const HIDE_AFTER = 1000;

/**
 * @param {(dropped: Dropped) => void} onDrop
 * @param {string} [invitation]
 */
export function listenToDrops(onDrop, invitation = stageTexts(document.documentElement.lang).drop) {
  const overlay = document.createElement('p');
  overlay.className = 'drop-overlay';
  overlay.textContent = invitation;
  // A popover is above open dialogs.
  overlay.popover = 'manual';
  overlay.hidden = true;
  document.body.append(overlay);

  /** What is dragged, if it belongs to this page. @type {EventTarget | null} */
  let source = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const hide = () => {
    clearTimeout(timer);
    if (overlay.hidden) return;
    overlay.hidePopover?.();
    overlay.hidden = true;
  };
  const show = () => {
    clearTimeout(timer);
    timer = setTimeout(hide, HIDE_AFTER);
    if (!overlay.hidden) return;
    overlay.hidden = false;
    overlay.showPopover?.();
  };
  const isForPage = (/** @type {DragEvent} */ { dataTransfer, target: over }) => {
    if (source instanceof Node && source.isConnected) return false;
    const types = dataTransfer?.types ?? [];
    const isField = over instanceof Element && over.closest('input, textarea, [contenteditable]');
    return types.includes('Files') || (types.includes('text/plain') && !isField);
  };
  const handleOver = (/** @type {DragEvent} */ event) => {
    if (!isForPage(event)) return hide();
    // Otherwise the browser opens the file itself.
    event.preventDefault();
    if (event.dataTransfer) event.dataTransfer.dropEffect = 'copy';
    show();
  };
  /** @type {{ [type: string]: (event: DragEvent) => void }} */
  const listeners = {
    dragstart: (event) => (source = event.target),
    dragend: () => (source = null),
    dragenter: handleOver,
    dragover: handleOver,
    dragleave: ({ relatedTarget }) => {
      const isStillOver = relatedTarget instanceof Node && document.contains(relatedTarget);
      if (!isStillOver) hide();
    },
    drop: (event) => {
      hide();
      if (!isForPage(event)) return;
      event.preventDefault();
      // The browser empties this after the event.
      const transfer = /** @type {DataTransfer} */ (event.dataTransfer);
      onDrop({ files: [...transfer.files], text: transfer.getData('text/plain') });
    },
  };
  for (const [type, listener] of Object.entries(listeners)) {
    document.addEventListener(type, /** @type {EventListener} */ (listener));
  }
}
