// The one place where a page of a room says that it has no connection.

/** @type {HTMLElement | undefined} */
let banner;

/** Screen readers announce only changes, so the element stays when it is empty. @param {string} [text] */
export function showBanner(text = '') {
  if (!banner) {
    banner = Object.assign(document.createElement('p'), { className: 'room-banner' });
    banner.setAttribute('role', 'alert');
    document.body.prepend(banner);
  }
  if (banner.textContent !== text) banner.textContent = text;
}
