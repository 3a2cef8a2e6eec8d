// For `cargo run -- serve` in the crate of a user: starts the page again after each build, or shows why the build failed.

/** In milliseconds. */
const POLL = 300;

const panel = Object.assign(document.createElement('section'), { className: 'failure', role: 'alert' });
const title = Object.assign(document.createElement('h2'), { textContent: 'Your code does not compile' });
const details = document.createElement('pre');
Object.assign(details.style, { overflow: 'auto', maxHeight: '60vh' });
panel.append(title, details, 'The page still runs the version before. It reloads when you save a correction.');

/** @type {string | undefined} */
let running;

async function poll() {
  const { version, errors } = await (await fetch('./build.json')).json();
  if (errors !== details.textContent) {
    details.textContent = errors;
    if (errors) document.body.append(panel);
    else panel.remove();
  }
  running ??= version;
  if (version === running) return;
  running = version;
  // A plain reload would restore the old run, and not read the scenario again.
  const url = new URL(location.href);
  url.searchParams.set('build', version);
  location.replace(url);
}

// The server may be stopped and started again.
const pollQuietly = () => poll().catch(() => {});
pollQuietly();
setInterval(pollQuietly, POLL);
