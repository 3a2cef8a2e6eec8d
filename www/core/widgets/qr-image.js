// An address as a QR code, for phones.

import { renderSVG } from 'uqr';

/** Names by which a computer means itself. */
const LOCAL = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|(.*\.)?localhost)$/;

/**
 * Whether an address works only on the computer that shows it.
 *
 * @param {string} url
 */
export const isLocal = (url) => LOCAL.test(new URL(url).hostname);

/**
 * The source of an `img`.
 *
 * @param {string} url
 */
export const qrImage = (url) => `data:image/svg+xml,${encodeURIComponent(renderSVG(url, { border: 2 }))}`;
