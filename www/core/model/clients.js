// Which client sends the next request, and the steps that disconnect a client.

/** @typedef {import('./types.js').View} View */

/**
 * @param {View} view
 * @param {string} client
 */
export const isDisconnected = (view, client) => view.disconnected_clients?.includes(client) ?? false;

/**
 * The first connected client that can send a request right away, or else the one with the shortest queue.
 *
 * @param {View} view
 */
export function findFreeClient(view) {
  const load = (/** @type {import('./types.js').ClientCard} */ { running, queued }) => queued + (running ? 1 : 0);
  const connected = view.clients.filter(({ id }) => !isDisconnected(view, id));
  return connected.sort((a, b) => load(a) - load(b))[0]?.id ?? 'c1';
}

/**
 * The steps that set the loss on all links of a client. Unlike a cut, a loss outlasts `heal` and spares the messages
 * that are in flight. src/scenario/undo_groups.rs relies on their order to undo them together.
 *
 * @param {View} view
 * @param {string} client
 * @param {string} loss such as `100%`
 */
export const lossSteps = ({ nodes }, client, loss) => nodes.map(({ id }) => `loss ${client}--${id} ${loss}`);

/**
 * A new node gets working links, so this follows each `start` with steps that keep disconnected clients away from it.
 *
 * @param {View} view
 * @param {string[]} steps
 */
export function keepClientsDisconnected({ disconnected_clients: clients = [] }, steps) {
  return steps.flatMap((step) => {
    const [verb, node] = step.split(' ');
    if (verb !== 'start') return [step];
    const losses = clients.map((client) => `loss ${client}--${node} 100%`);
    return [step, ...losses.filter((loss) => !steps.includes(loss))];
  });
}
