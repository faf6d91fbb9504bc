import { join } from 'node:path';
import { freePorts, temporaryFolder, until } from '@quorate/test-kit';
import { onTestFinished, vi } from 'vitest';
import { embed, type Embedded, type EmbedOptions } from '../../index.js';
import type { OpenNode } from '../open-node.js';
import type { StartingNode } from '../../server/served-node.js';

const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
const machines = new WeakMap<object, OpenNode['machine']>();

/** Only a server gets the state machine of an embedded node. */
const server = {
  async start({ open }: StartingNode) {
    const { node, machine } = (await open()) as OpenNode;
    machines.set(node, machine);
    return { close: () => Promise.resolve() };
  },
};

export async function startReplicas(
  count: number,
  statesOf = (_n: number): EmbedOptions['states'] => ({}),
) {
  const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(count)];
  const members = Array.from({ length: count }, (_, n) => `n${n}=127.0.0.1:${port + n}`);
  const volumeOf = (n: number) => join(dir, `n${n}`);
  const open = async (n: number, states = statesOf(n)) => {
    const variables = {
      RAFT_NODE_ID: `n${n}`,
      RAFT_VOLUME_DIR: volumeOf(n),
      RAFT_INITIAL_MEMBERS: members.join(),
    };
    const app = await embed({ variables, logger, states, server });
    onTestFinished(() => app.close({ timeoutMs: 0 }));
    return app;
  };
  const start = async (n: number, states?: EmbedOptions['states']) => {
    const app = await open(n, states);
    await app.ready();
    await until('all connections', () => app.node.status.connections.every((one) => one.connected));
    return app;
  };
  const apps = await Promise.all(members.map((_, n) => start(n)));
  return { open, start, volumeOf, apps: apps as [Embedded, Embedded, Embedded, ...Embedded[]] };
}

export const storeOf = ({ node }: Embedded) => machines.get(node)!.store.store;
export const locksAt = (app: Embedded) =>
  Array.from(storeOf(app).locks.from(''), ([name]) => name).join();
