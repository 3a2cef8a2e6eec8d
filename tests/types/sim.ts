// Programs for `raft-playground/sim` compile, including those written for a release. `tsc` checks it.
import { createCluster, type Cluster, type Settings } from 'raft-playground/sim';

const cluster = await createCluster({}, { wasmUrl: new URL('https://example.org/raft_bg.wasm') });
const { step, apply, view, why, free } = cluster;

export const released: Cluster = cluster;
export const wrapper: Cluster = { step, apply, view, why, free, tick: (micros) => micros * 2, submit: () => {} };
export const write = (): void => cluster.submit('c1', 'put', 'a', '1');
export const writeLater = async (): Promise<void> => cluster.submit('c1', 'put', 'a', '1');
export const positions: Parameters<typeof cluster.submit> = ['c1', 'get', 'a'];
export const createAll = (settings: Settings[]): Promise<Cluster>[] => settings.map(createCluster);

export const isDone: boolean = cluster.submit({ client: 'c1', operation: 'get', key: 'a' }).done;
export const value: string | undefined = cluster.submit({ client: 'c1', operation: 'get', key: 'a' }).value;
export const elapsed: number = cluster.runUntil(() => cluster.leader(), '2s');
// @ts-expect-error
cluster.submit({ client: 'c1', operation: 'get', key: 'a', node: 'n2' });
// @ts-expect-error
createCluster({}, { wasmURL: 'raft_bg.wasm' });
