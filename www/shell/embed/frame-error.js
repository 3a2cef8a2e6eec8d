// Says why a figure in a frame cannot load. Browsers refuse modules in a file from a disk, and in a sandbox if the
// server does not allow it. So this is a classic script.

import { explainStartErrors } from '../../core/widgets/start-errors.js';

explainStartErrors(
  'This figure could not load. In a sandboxed iframe, its server must send “Access-Control-Allow-Origin: *”.',
);
