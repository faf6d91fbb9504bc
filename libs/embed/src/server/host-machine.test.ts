import { inMemory, RaftNode } from '@quorate/raft';
import { until } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { attachServer } from './host-machine.js';
import type { StartingNode } from './served-node.js';

/** Opens a node, and gives it a server that listens only when the test says so. */
async function startSlowly(volume: Pick<ReturnType<typeof inMemory>, 'log'>, port: number) {
  const stateMachine = { apply: () => null };
  const node = await RaftNode.open({ ...inMemory(), log: volume.log, stateMachine });
  onTestFinished(() => node.close());
  const listening = Promise.withResolvers<{ close: () => Promise<void> }>();
  const server = { start: ({ open }: StartingNode) => open().then(() => listening.promise) };
  const attached = attachServer(node, server, { variables: { HTTP_SERVER_PORT: port } });
  const recorded = () => node.status.configuration.members[0]?.attributes ?? {};
  const listen = async () => {
    listening.resolve({ close: vi.fn(() => Promise.resolve()) });
    await attached;
    await until('the URL', () => recorded().quorateUrl === `http://127.0.0.1:${port}`);
    await node.barrier();
  };
  return { node, recorded, listen };
}

it('a new URL is published only when the server listens, and a former one is withdrawn before', async () => {
  const volume = inMemory();
  const first = await startSlowly(volume, 8001);
  await until('the kind', () => first.recorded().quorateKind);
  expect(first.recorded().quorateUrl).toBeUndefined();
  await first.listen();
  await first.node.close();

  const moved = await startSlowly(volume, 8002);
  await until('the withdrawal', () => moved.recorded().quorateUrl === undefined);
  await moved.listen();
});

it('a restart with the same URL changes no configuration, however long the server takes', async () => {
  const volume = inMemory();
  const first = await startSlowly(volume, 8001);
  await first.listen();
  const { index } = first.node.status.configuration;
  await first.node.close();

  const { node, listen } = await startSlowly(volume, 8001);
  // A change of the application's own shows what else the node announces meanwhile.
  node.internals.announce({ zone: 'a' });
  await until('the change', () => node.status.configuration.members[0]?.attributes.zone);
  await listen();
  expect(node.log.entries(index + 1).filter(({ configuration }) => configuration)).toHaveLength(1);
});

it.each([
  [{ logger: { log: vi.fn() } }, 'logger must be an object with the methods info, warn and error'],
  [{ variables: 'HTTP_HOST=::' }, 'variables must be an object'],
])('the invalid options %j start no server', async (options, message) => {
  await using node = await RaftNode.open({ ...inMemory(), stateMachine: { apply: () => null } });
  const server = { start: vi.fn() };
  await expect(attachServer(node, server, options as never)).rejects.toThrow(message);
  expect(server.start).not.toHaveBeenCalled();
});
