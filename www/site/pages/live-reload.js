// For `raft-playground serve` and `./build.sh dev`: starts the page again when a file has changed, or shows its errors.

/** In milliseconds. */
const POLL = 300;

const panel = Object.assign(document.createElement('section'), { className: 'failure', role: 'alert' });
const heading = document.createElement('h2');
const details = document.createElement('pre');
Object.assign(details.style, { overflow: 'auto', maxHeight: '60vh', whiteSpace: 'pre-wrap' });
panel.append(heading, details, 'The page still runs the version before. It reloads when you save a correction.');

/** What the server had when this page started. @type {{ version: string, query: string } | undefined} */
let running;

async function poll() {
  const { version, query, title, errors } = await (await fetch('./build.json')).json();
  if (errors !== details.textContent) {
    heading.textContent = title;
    details.textContent = errors;
    if (errors) document.body.append(panel);
    else panel.remove();
  }
  running ??= { version, query };
  if (version === running.version) return;
  running.version = version;
  // The development server has no file of a user, so the run may continue.
  if (query === undefined) return location.reload();
  // The query changes if the file has got its first scene, or has become a lecture.
  const url = new URL(query === running.query ? location.href : `?${query}`, location.href);
  // A plain reload would restore the old run, and not read the scenario again.
  url.searchParams.set('build', version);
  // An author sees the scene again that they work on.
  const scenes = /** @type {any} */ (window).raftPlayground?.stage?.scenes;
  if (url.searchParams.has('story') && scenes?.total) url.searchParams.set('scene', scenes.id);
  // With their old ID, the windows of a lecture would take the old lecture from each other.
  for (const name of ['projector', 'presenter']) {
    const id = url.searchParams.get(name);
    if (id) url.searchParams.set(name, `${id.split('.')[0]}.${version}`);
  }
  location.replace(url);
}

// The server may be stopped and started again.
const pollQuietly = () => poll().catch(() => {});
pollQuietly();
setInterval(pollQuietly, POLL);
