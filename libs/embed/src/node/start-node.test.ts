import { expect, it } from 'vitest';
import { embed } from '../embed.js';
import type { Server } from '../options.js';
import type { StartingNode } from './start-node.js';

it('a node that stops while it starts reports why it has stopped', async () => {
  const server: Server<StartingNode> = {
    async start({ open }) {
      const { node } = await open();
      await node.barrier();
      const unknownVersion = Buffer.of(31);
      await Promise.allSettled([node.propose(unknownVersion), node.closed]);
      throw new Error('the node is stopped');
    },
  };
  const logger = { info: String, warn: String, error: String };
  await expect(embed({ inMemory: true, server, logger })).rejects.toThrow(
    /a command of version 31.*RAFT_SKIP_COMMANDS=/,
  );
});
