import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { type Client, connect } from '@quorate/client';
import type { Express } from 'express';
import { beforeAll, onTestFinished } from 'vitest';
import { Cluster } from '../cluster.js';
import { HostedNode } from '../hosted-node.js';

/** Texts that cannot be part of a key as they are, or that resemble the name of one that cannot. */
export const oddKeys = [
  '',
  '\ud800',
  '\ud801',
  '#a',
  '../\0?%',
  'ü'.repeat(2000),
  `${'ü'.repeat(2000)}!`,
];

/** Starts a node for the tests of a file. Each call of the result gives another client, like that of a replica. */
export function oneNode(env: NodeJS.ProcessEnv = {}): () => Client {
  const clients: Client[] = [];
  let url: string;
  beforeAll(async () => {
    const cluster = await Cluster.start(HostedNode, 1, env);
    ({ url } = await cluster.settled());
    return async () => {
      await Promise.all(clients.map((client) => client.close()));
      await cluster[Symbol.asyncDispose]();
    };
  });
  return () => {
    const client = connect(url);
    clients.push(client);
    return client;
  };
}

/** Returns the URL. */
export async function listening(app: Express): Promise<string> {
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** How many of these simultaneous requests get each status. */
export async function statusCounts(urls: string[], each: number): Promise<Record<number, number>> {
  const counts: Record<number, number> = {};
  const requests = urls.flatMap((url) => Array.from({ length: each }, () => fetch(url)));
  for (const { status } of await Promise.all(requests)) counts[status] = (counts[status] ?? 0) + 1;
  return counts;
}
