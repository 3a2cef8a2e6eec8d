// Says in one sentence why a page cannot start. Classic scripts do most of this, since they run where modules do not.

import { OLDEST } from '../model/oldest-browsers.js';
import { showStartError } from './show-start-error.js';

const TOO_OLD = `This browser is too old. This page needs at least Safari ${OLDEST.safari}, Chrome ${OLDEST.chrome} or Firefox ${OLDEST.firefox}.`;
const NEEDS_SERVER =
  'This page needs a web server. Run “python3 -m http.server 8080” in its directory, and open http://127.0.0.1:8080/.';

/**
 * @param {string} url of a module that has not loaded
 * @param {string} otherwise
 */
async function findReason(url, otherwise) {
  if (location.protocol === 'file:') return NEEDS_SERVER;
  const response = await fetch(url, { method: 'HEAD' }).catch(() => undefined);
  const type = response?.ok && response.headers.get('content-type')?.split(';')[0];
  return type && !/(java|ecma)script/i.test(type)
    ? `This page cannot start because its server sends .js files as ${type} instead of text/javascript.`
    : otherwise;
}

/** @param {string} [otherwise] the sentence if a module does not load for an unknown reason */
export function explainStartErrors(otherwise = 'This page could not be loaded. Reload it.') {
  // The first came with Safari 16, the second with Chrome 108.
  if (!self.AbortSignal?.timeout || !CSS.supports('height', '1dvh')) return showStartError(TOO_OLD);
  addEventListener(
    'error',
    ({ target }) => {
      if (target instanceof HTMLScriptElement && target.type === 'module')
        findReason(target.src, otherwise).then(showStartError);
    },
    { capture: true },
  );
}
