import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, it } from 'vitest';
import { clientKinds } from './client-kinds.js';
import { mixAllCalls } from './mixed-calls.js';
import { seedsIn } from './simulation/simulator.js';

const { SEEDS = '1-1000' } = process.env;
const seeds = seedsIn(...(SEEDS.split('-').map(Number) as [number, number?]));
let url: string;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  ({ url } = await cluster.settled());
  return () => cluster[Symbol.asyncDispose]();
});

const kinds = clientKinds(() => [url]);

it.each(seeds.map((seed) => [seed, ...kinds[seed % kinds.length]!] as const))(
  'in seed %i, one client of %s that does everything at once applies each write once and in order',
  (seed, _, open) => mixAllCalls(open, seed),
);
