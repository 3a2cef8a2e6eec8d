// Draws nodes and moving messages with `raft-playground/sim` alone. docs/sim.md says how to run it.

import { createCluster } from 'raft-playground/sim';

/** Virtual microseconds for each real millisecond: 25 times slower than life. */
const SPEED = 40;
/** @type {Record<string, string>} */
const COLORS = { leader: '#8fd694', candidate: '#ffd166', follower: '#cfe3ff', down: '#ddd' };

const cluster = await createCluster({ num_nodes: 5, num_clients: 1 });
const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
let [isPlaying, writes, lastFrame] = [true, 0, performance.now()];

/** Nodes stand in a circle, and the client in its middle. @param {string} name such as `n2` or `c1` */
function place(name) {
  const angle = (2 * Math.PI * (Number(name.slice(1)) - 1)) / 5;
  return name.startsWith('n') ? [120 * Math.sin(angle), -120 * Math.cos(angle)] : [0, 0];
}

function draw() {
  const { now, nodes, messages } = cluster.view();
  const dots = messages.map(({ from, to, sent, arrives, reply }) => {
    const [[x0, y0], [x1, y1]] = [place(from), place(to)];
    const part = Math.min(1, (now - sent) / (arrives - sent || 1));
    const [x, y] = [x0 + (x1 - x0) * part, y0 + (y1 - y0) * part];
    return `<circle class="message" cx="${x}" cy="${y}" r="4" stroke="black" fill="${reply ? 'white' : 'black'}"/>`;
  });
  const circles = nodes.map(({ id, up, node }) => {
    const role = up ? node.role : 'down';
    return `<g class="${role}" transform="translate(${place(id)})"><circle r="34" fill="${COLORS[role]}"/>
      <text y="-9">${id}</text><text y="3">${role}</text><text y="15">${node.committed} committed</text></g>`;
  });
  find('svg').innerHTML = `${dots.join('')}${circles.join('')}<circle r="14" fill="#eee"/><text y="3">c1</text>`;
}

/** @param {boolean} playing */
function play(playing) {
  isPlaying = playing;
  find('#play').textContent = playing ? 'Pause' : 'Play';
}

find('#play').onclick = () => play(!isPlaying);
find('#step').onclick = () => {
  play(false);
  cluster.step();
};
find('#write').onclick = () => cluster.submit('c1', 'put', `key_${(writes += 1)}`, 'value');
find('#crash').onclick = () => {
  const leader = cluster.view().nodes.find(({ up, node }) => up && node.role === 'leader');
  if (leader) cluster.apply(`crash ${leader.id}`);
};
find('#why').onclick = () => {
  const when = `(Asked at ${Math.round(cluster.view().now / 1000)} ms.)`;
  find('#answer').textContent = [when, ...cluster.why('leader').reasons.map(({ text }) => text)].join(' ');
};
find('#restart').onclick = () => {
  for (const { id, up } of cluster.view().nodes) if (!up) cluster.apply(`restart ${id}`);
};

// Skips the wait for the first election timeout.
while (cluster.view().messages.length === 0) cluster.step();
requestAnimationFrame(function frame(time) {
  // A hidden tab gets no frames, so the time between two can be long.
  if (isPlaying) cluster.tick(SPEED * Math.min(100, Math.max(0, time - lastFrame)));
  lastFrame = time;
  draw();
  requestAnimationFrame(frame);
});
