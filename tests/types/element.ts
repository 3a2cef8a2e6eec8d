// The types of the npm package say what the element's own code does, and a script can use them. `tsc` checks it.
// tests/e2e/element-reference.spec.js compares the attributes and event details with a running element.
import type { RaftPlayground, Scene, Selected, View } from '../../tools/npm/raft-playground.js';
import type { Thing } from '../../www/core/model/labels.js';
import type { RaftPlayground as Real } from '../../www/shell/embed/raft-playground.js';

type Equal<A, B> = [A, B] extends [B, A] ? true : false;
type Holds<Claim extends true> = Claim;
// Methods with a symbol as their key are private to this site.
type Own<Element> = Exclude<keyof Element, keyof HTMLElement | `${string}Callback` | symbol>;

declare const real: Real;
// The code leaves open what the promise of `step` has.
export const declared: Pick<RaftPlayground, Exclude<Own<RaftPlayground>, 'step'>> = real;
export type Checks = [Holds<Equal<Own<RaftPlayground>, Own<Real>>>, Holds<Equal<Selected, Thing>>];

const figure = document.createElement('raft-playground');
figure.addEventListener('ready', async () => {
  await figure.session?.seekTime(1_000_000);
  figure.session?.view satisfies View | undefined;
  // @ts-expect-error A recording has no session.
  figure.session.apply('crash n1');
  // @ts-expect-error The store cannot append.
  figure.session?.submit({ client: 'c1', operation: 'append', key: 'a' });
});
figure.addEventListener('cluster-event', ({ detail }) => detail.kind satisfies string);
// @ts-expect-error Nothing may be selected.
figure.addEventListener('selected', ({ detail }) => detail.kind);
figure.removeEventListener('cluster-event', ({ detail }) => detail.weight === 'key');

// The element's own events don't get in the way of the DOM's types.
document.addEventListener('scene', ({ detail }) => detail satisfies Scene);
figure.addEventListener('click', ({ clientX }) => clientX);
figure.addEventListener('ready', (event: Event) => event.type);
figure.addEventListener('of-another-library', { handleEvent() {} });
document.body.append(figure satisfies HTMLElement);
